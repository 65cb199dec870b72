-- The logs of each cluster, with the snapshot at which a new instance begins
create table if not exists omnipaxos_shared_log (
	cluster_name varchar(255) not null,
	log_name varchar(255) not null,
	log_id bigint not null unique,
	format_version integer not null,
	snapshot_id bigint,
	snapshot_first bigint,
	snapshot_position bigint,
	snapshot_header longblob,
	moved varchar(255),
	primary key (cluster_name, log_name)
) engine = innodb character set utf8mb4 collate utf8mb4_bin;

-- The entries of one append. Rows are inserted and deleted, but never updated
create table if not exists omnipaxos_shared_batch (
	log_id bigint not null,
	batch_position bigint not null,
	previous_position bigint not null,
	mark bigint not null,
	data longblob not null,
	primary key (log_id, batch_position)
) engine = innodb character set utf8mb4 collate utf8mb4_bin;

-- Pieces of snapshots, 256 KiB each
create table if not exists omnipaxos_shared_snapshot (
	log_id bigint not null,
	snapshot_id bigint not null,
	byte_offset bigint not null,
	batch_position bigint not null,
	data longblob not null,
	primary key (log_id, snapshot_id, byte_offset)
) engine = innodb character set utf8mb4 collate utf8mb4_bin;

-- The running instances. Times are milliseconds of the epoch, by the clock of the database
create table if not exists omnipaxos_shared_instance (
	cluster_name varchar(255) not null,
	node_id bigint not null,
	instance_name varchar(255) not null,
	started_at bigint not null,
	renewed_at bigint not null,
	facts longblob not null,
	primary key (cluster_name, node_id)
) engine = innodb character set utf8mb4 collate utf8mb4_bin;
