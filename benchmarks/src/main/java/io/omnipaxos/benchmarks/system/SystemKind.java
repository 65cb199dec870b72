package io.omnipaxos.benchmarks.system;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.omnipaxos.test.internal.DatabaseServer;

/** The systems and their configurations. */
public enum SystemKind {

	/** OmniPaxos in memory. */
	OMNIPAXOS_MEMORY("OmniPaxos, memory", false, OmniPaxosSystem::inMemory),

	/** OmniPaxos with its own files. */
	OMNIPAXOS_FILE("OmniPaxos, files", true, OmniPaxosSystem::inFiles),

	/** OmniPaxos with RocksDB. */
	OMNIPAXOS_ROCKSDB("OmniPaxos, RocksDB", true, OmniPaxosSystem::inRocksDb),

	/** OmniPaxos with a file of H2. */
	OMNIPAXOS_H2("OmniPaxos, H2", true, (node) -> OmniPaxosSystem.inH2(node, false)),

	/** The same with a write-ahead journal. */
	OMNIPAXOS_H2_JOURNAL("OmniPaxos, H2 with a journal", true, (node) -> OmniPaxosSystem.inH2(node, true)),

	/** OmniPaxos with a separate PostgreSQL server for each node. */
	OMNIPAXOS_POSTGRESQL("OmniPaxos, PostgreSQL", true, OmniPaxosSystem::inPostgreSql),

	/** OmniPaxos with a separate MariaDB server for each node. */
	OMNIPAXOS_MARIADB("OmniPaxos, MariaDB", true, OmniPaxosSystem::inMariaDb),

	/** OmniPaxos in memory, with records as entries. */
	OMNIPAXOS_RECORDS_MEMORY("OmniPaxos, records, memory", false, OmniPaxosSystem::recordsInMemory),

	/** OmniPaxos in files, with records as entries. */
	OMNIPAXOS_RECORDS_FILE("OmniPaxos, records, files", true, OmniPaxosSystem::recordsInFiles),

	/** OmniPaxos in memory, with the same records as commands that return a result. */
	OMNIPAXOS_STATE_MEMORY("OmniPaxos, state, memory", false, OmniPaxosSystem::stateInMemory),

	/** OmniPaxos in files, with the same records as commands that return a result. */
	OMNIPAXOS_STATE_FILE("OmniPaxos, state, files", true, OmniPaxosSystem::stateInFiles),

	/** The same, with peer streams through Tomcat instead of a separate port. */
	OMNIPAXOS_STATE_TOMCAT("OmniPaxos, state, files, Tomcat", true, OmniPaxosSystem::stateThroughTomcat),

	/** OmniPaxos with commands, in instances that share a PostgreSQL server. */
	OMNIPAXOS_DATABASE("OmniPaxos, shared database", true, OmniPaxosSystem::inSharedDatabase),

	/** One insert and commit for each request, on the same server. */
	PLAIN_INSERTS("plain inserts", true, (node) -> new PlainInserts(NodeSettings.sharedDatabase())),

	/** SOFAJRaft, synced. */
	JRAFT("SOFAJRaft", true, (node) -> new JRaftSystem(node, true)),

	/** SOFAJRaft without syncs. */
	JRAFT_NO_SYNC("SOFAJRaft, no sync", false, (node) -> new JRaftSystem(node, false)),

	/** JGroups-RAFT with its log in a file, synced. */
	JGROUPS_RAFT("JGroups-RAFT, file", true, (node) -> new JGroupsRaftSystem(node, true, false)),

	/** JGroups-RAFT with its log in memory. */
	JGROUPS_RAFT_MEMORY("JGroups-RAFT, memory", false, (node) -> new JGroupsRaftSystem(node, false, false)),

	/** JGroups-RAFT with its log in a file, synced, and a state that returns results. */
	JGROUPS_RAFT_STATE("JGroups-RAFT, state, file", true, (node) -> new JGroupsRaftSystem(node, true, true)),

	/** JGroups-RAFT with its log in memory, and a state that returns results. */
	JGROUPS_RAFT_STATE_MEMORY("JGroups-RAFT, state, memory", false, (node) -> new JGroupsRaftSystem(node, false, true)),

	/** Aeron Cluster, synced. */
	AERON("Aeron Cluster", true, (node) -> new AeronClusterSystem(node, 1)),

	/** Aeron Cluster without syncs. */
	AERON_NO_SYNC("Aeron Cluster, no sync", false, (node) -> new AeronClusterSystem(node, 0)),

	/** Apache Ratis, synced. */
	RATIS("Ratis", true, (node) -> new RatisSystem(node, true, false)),

	/** Apache Ratis with its log in memory. */
	RATIS_MEMORY("Ratis, memory", false, (node) -> new RatisSystem(node, false, false)),

	/** Apache Ratis, synced, with a state that returns results. */
	RATIS_STATE("Ratis, state", true, (node) -> new RatisSystem(node, true, true)),

	/** Apache Ratis with its log in memory, and a state that returns results. */
	RATIS_STATE_MEMORY("Ratis, state, memory", false, (node) -> new RatisSystem(node, false, true)),

	/** etcd, synced. */
	ETCD("etcd", true, EtcdSystem::onDisk),

	/** etcd with its files in shared memory. */
	ETCD_MEMORY("etcd, tmpfs", false, EtcdSystem::inSharedMemory);

	/** JVM options that some of the systems require. */
	public static final List<String> JVM_OPTIONS = List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
			"--add-opens=java.base/sun.nio.ch=ALL-UNNAMED", "--add-opens=java.base/java.util.zip=ALL-UNNAMED");

	private final String title;

	private final boolean durable;

	private final Launcher launcher;

	SystemKind(String title, boolean durable, Launcher launcher) {
		this.title = title;
		this.durable = durable;
		this.launcher = launcher;
	}

	/** Returns the kind for an option such as {@code omnipaxos-memory}. */
	public static SystemKind of(String option) {
		return Arrays.stream(values())
			.filter((kind) -> kind.option().equals(option))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("Unknown system %s. Use one of %s".formatted(option,
					Arrays.stream(values()).map(SystemKind::option).toList())));
	}

	/** Returns the name of the option. */
	public String option() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Returns the name in tables. */
	public String title() {
		return this.title;
	}

	/** Returns whether entries are on the disks of a majority before they are decided. */
	public boolean isDurable() {
		return this.durable;
	}

	/**
	 * Returns whether a new node has to be added before it is started for the first time.
	 */
	public boolean addsBeforeStart() {
		return this == JGROUPS_RAFT || this == JGROUPS_RAFT_MEMORY;
	}

	/** Returns whether all nodes use one database server, which the benchmark starts. */
	public boolean sharesDatabase() {
		return this == OMNIPAXOS_DATABASE || this == PLAIN_INSERTS;
	}

	/**
	 * Returns whether the system is set up for requests at all nodes, and for delays
	 * between them.
	 */
	public boolean servesAtAllNodes() {
		return !sharesDatabase() && Stream.of("OMNIPAXOS", "JGROUPS", "ETCD").anyMatch(name()::startsWith);
	}

	/** Returns whether the system is set up for linearizable reads. */
	public boolean reads() {
		return servesAtAllNodes() && Stream.of("STATE", "ETCD").anyMatch(name()::contains);
	}

	/** Returns whether the system can be run on this machine. */
	public boolean isAvailable() {
		return switch (this) {
			case ETCD, ETCD_MEMORY -> EtcdSystem.isInstalled();
			case OMNIPAXOS_MARIADB -> DatabaseServer.hasMariaDb();
			case OMNIPAXOS_POSTGRESQL, OMNIPAXOS_DATABASE, PLAIN_INSERTS -> DatabaseServer.hasPostgreSql();
			default -> true;
		};
	}

	/** Starts a node, and returns when it can receive messages. */
	public ReplicatedSystem launch(NodeSettings node) throws Exception {
		return this.launcher.launch(node);
	}

	@FunctionalInterface
	private interface Launcher {

		ReplicatedSystem launch(NodeSettings node) throws Exception;

	}

}
