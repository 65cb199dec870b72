-- The node and cluster that own the data: one row
create table if not exists omnipaxos_identity (
	id smallint not null primary key,
	cluster_name varchar(255) not null,
	pid bigint not null,
	storage_id varchar(255) not null
);

-- The storage that each peer had in a configuration
create table if not exists omnipaxos_peer (
	configuration_id integer not null,
	pid bigint not null,
	storage_id varchar(255) not null,
	primary key (configuration_id, pid)
);

-- The session that has a log open, and in the header its configuration, promise and indexes
create table if not exists omnipaxos_log (
	log_id integer not null primary key,
	log_name varchar(255) not null unique,
	owner varchar(100),
	write_count bigint not null,
	header varbinary(1048576) not null
);

-- The entries of one write, at most 256 KiB in a row
create table if not exists omnipaxos_entries (
	log_id integer not null,
	first_index bigint not null,
	part integer not null,
	parts integer not null,
	data varbinary(1048576) not null,
	primary key (log_id, first_index, part)
);

-- Pieces of a snapshot, at most 256 KiB each
create table if not exists omnipaxos_snapshot (
	log_id integer not null,
	snapshot_number bigint not null,
	byte_offset bigint not null,
	data varbinary(1048576) not null,
	primary key (log_id, snapshot_number, byte_offset)
);
