package io.omnipaxos.autoconfigure.internal;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for an OmniPaxos node.
 *
 * @param configFile Configuration file of the Rust library, in TOML. Replaces the
 * properties for the initial nodes, quorums, server, timeouts and batches.
 * @param cluster Cluster that this node belongs to.
 * @param server Server that this node is.
 * @param peers Address of the web server of each peer, by node ID. With the context path,
 * if there is one.
 * @param tickInterval Interval of the protocol's clock. Timeouts are rounded up to
 * multiples of it.
 * @param electionTimeout Interval of the heartbeats between nodes. A leader that is
 * killed is replaced after one or two of them, and one that falls silent after about
 * three. Set it to at least three round trips between nodes.
 * @param resendTimeout Time after which a message without a response is sent again. Set
 * it to twice the election timeout.
 * @param flushTimeout Maximum time that a leader waits for a batch to fill up.
 * @param batchSize Number of entries that a leader collects before it sends them to the
 * others.
 * @param bufferSize Maximum number of messages that wait for one peer.
 * @param limits Bounds of everything that could grow.
 * @param storage Where the logs are kept.
 * @param shutdown How the node stops.
 * @param peerAddress Address pattern for peers that omnipaxos.peers does not list. {pid}
 * is replaced by the node's ID.
 * @param retain Least number of its last entries that a log keeps, by the name of the
 * log. Older entries become a snapshot, or are deleted if the log has no snapshotter.
 * Zero means no retention.
 */
@ConfigurationProperties("omnipaxos")
public record OmniPaxosProperties(@Nullable Path configFile, @DefaultValue Cluster cluster, @DefaultValue Server server,
		@DefaultValue Map<Long, URI> peers, @DefaultValue("10ms") Duration tickInterval,
		@DefaultValue("500ms") Duration electionTimeout, @DefaultValue("1s") Duration resendTimeout,
		@DefaultValue("10ms") Duration flushTimeout, @DefaultValue("1") int batchSize,
		@DefaultValue("100000") int bufferSize, @DefaultValue Limits limits, @DefaultValue Storage storage,
		@DefaultValue Shutdown shutdown, @Nullable String peerAddress, @DefaultValue Map<String, Long> retain) {

	static final Duration LONGEST_TIME = Duration.ofHours(1);

	public OmniPaxosProperties {
		peers = Map.copyOf(peers);
		checkTime("tick-interval", tickInterval, Duration.ofMillis(1), "be at least one millisecond");
		checkTime("election-timeout", electionTimeout, tickInterval, "span at least one tick of " + tickInterval);
		checkTime("resend-timeout", resendTimeout, tickInterval, "span at least one tick of " + tickInterval);
		checkTime("flush-timeout", flushTimeout, Duration.ofNanos(1), "be positive");
		check(batchSize > 0, "batch-size", batchSize, "must be at least 1, which turns batching off");
		check(bufferSize > 0, "buffer-size", bufferSize, "must be at least 1");
		LongestMessage.check(limits);
		if (configFile == null && server.pid() != null) {
			checkMembership(cluster, server.pid());
		}
		for (Map.Entry<Long, URI> peer : peers.entrySet()) {
			PeerAddresses.check(peer.getKey(), peer.getValue());
		}
		if (peerAddress != null) {
			PeerAddresses.checkPattern(peerAddress);
		}
	}

	/**
	 * Returns the address of a node's web server, or {@code null} if it is not known.
	 * @param pid pid of the node
	 */
	public @Nullable URI addressOf(long pid) {
		URI address = this.peers.get(pid);
		return (address == null && this.peerAddress != null) ? PeerAddresses.of(this.peerAddress, pid) : address;
	}

	private static void checkMembership(Cluster cluster, long pid) {
		check(!cluster.nodes().isEmpty(), "cluster.nodes", cluster.nodes(),
				("must list the pids of all nodes of the cluster, such as 1,2,3, or only %s for a cluster of"
						+ " one node")
					.formatted(pid));
	}

	private static void checkTime(String property, Duration time, Duration shortest, String rule) {
		check(time.compareTo(shortest) >= 0 && time.compareTo(LONGEST_TIME) <= 0, property, time,
				"must %s and not exceed %sh".formatted(rule, LONGEST_TIME.toHours()));
	}

	private static void check(boolean holds, String property, @Nullable Object value, String rule) {
		if (!holds) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos." + property, value, rule);
		}
	}

	/**
	 * Cluster that a node belongs to.
	 *
	 * @param name Name of the cluster, the same on every node. Nodes refuse connections
	 * from another cluster. Without a node ID, the default is spring.application.name if
	 * that is set.
	 * @param configurationId Number of the configuration, the same on every node.
	 * Increase it only when you end a configuration.
	 * @param nodes IDs of the initial nodes, such as 1,2,3, and not how many there are.
	 * Other nodes have no vote until you add them.
	 * @param flexibleQuorum Sizes of the quorums where majorities are not wanted.
	 * @param begunIn Configuration in which a log started, by name of the log. Needed
	 * only for logs that are added after a configuration was ended.
	 * @param join Whether a new node becomes a member automatically. By default, it has
	 * no vote until you add it.
	 * @param discovery How instances without a node ID find each other: database for
	 * tables in the database of the application, dns:shop-peers for all addresses of a
	 * host name, service:shop for a registry of Spring Cloud, a list of addresses such as
	 * kv-1:8080,kv-2:8080, or directory for those on one machine. By default, directory,
	 * except in containers.
	 * @param founders Number of instances that start a new cluster together. By default,
	 * the number of voters. Set it to the number of replicas.
	 * @param voters Number of instances that vote. Three voters tolerate one failure, and
	 * five tolerate two.
	 * @param replaceAfter How long a voter may be away before another instance votes
	 * instead.
	 * @param machine Machine or zone of this instance. The votes are spread over as many
	 * as possible. By default, each instance counts as a separate machine.
	 * @param formatLevel Format level that the cluster should have: 8 or 11. An existing
	 * cluster keeps its level until this raises it, which ends the possibility of a
	 * rollback. A new cluster begins at 11 by default.
	 */
	public record Cluster(@DefaultValue("omnipaxos") String name, @DefaultValue("1") int configurationId,
			@DefaultValue List<Long> nodes, @Nullable FlexibleQuorum flexibleQuorum,
			@DefaultValue Map<String, Integer> begunIn, @DefaultValue("false") boolean join, @Nullable String discovery,
			@Nullable Integer founders, @DefaultValue("3") int voters, @DefaultValue("10s") Duration replaceAfter,
			@Nullable String machine, @Nullable Integer formatLevel) {

		public Cluster {
			// An empty element between or after commas is bound as null.
			check(nodes.stream().allMatch(Objects::nonNull), "cluster.nodes", nodes,
					"must have a pid before, between and after its commas, such as 1,2,3");
			nodes = List.copyOf(nodes);
			check(name.matches("[A-Za-z0-9._-]{1,64}"), "cluster.name", name,
					"must be 1 to 64 letters (A-Z and a-z), digits, dots, underscores and hyphens");
			check(configurationId > 0, "cluster.configuration-id", configurationId, "must be positive");
			check(nodes.stream().allMatch((pid) -> pid > 0), "cluster.nodes", nodes, "must be positive numbers");
			discovery = (discovery != null) ? discovery.strip() : null;
			begunIn = Map.copyOf(begunIn);
			begunIn.forEach((log, id) -> check(id > 0, "cluster.begun-in." + log, id, "must be positive"));
			check(founders == null || founders > 0, "cluster.founders", founders, "must be positive");
			check(voters > 0, "cluster.voters", voters, "must be positive");
			check(replaceAfter.compareTo(Duration.ofSeconds(1)) >= 0, "cluster.replace-after", replaceAfter,
					"must be at least one second");
			if (!nodes.isEmpty()) {
				NodeConfigFactory.cluster(configurationId, nodes, flexibleQuorum);
			}
		}

		/** Returns the number of instances that start a new cluster together. */
		public int foundersOrVoters() {
			return (this.founders != null) ? this.founders : this.voters;
		}

		/**
		 * Sizes of the quorums where majorities are not wanted.
		 *
		 * @param readQuorumSize Number of nodes that have to accept a new leader. A
		 * majority, unless both sizes are set.
		 * @param writeQuorumSize Number of nodes that have to store an entry before it is
		 * decided. A majority, unless both sizes are set.
		 */
		public record FlexibleQuorum(Integer readQuorumSize, Integer writeQuorumSize) {

			public FlexibleQuorum {
				checkSet("cluster.flexible-quorum.read-quorum-size", readQuorumSize, "write-quorum-size");
				checkSet("cluster.flexible-quorum.write-quorum-size", writeQuorumSize, "read-quorum-size");
			}

			private static void checkSet(String property, @Nullable Integer size, String other) {
				check(size != null, property, size, "must be set together with '%s', or neither".formatted(other));
			}

		}

	}

	/**
	 * Server that a node is.
	 *
	 * @param pid ID of this node in a cluster with fixed members. Never reuse it for
	 * another node. May be a host or pod name that ends with the ID, such as kv-1.
	 * @param leaderPriority Priority of this node in elections. A higher one is
	 * preferred.
	 */
	public record Server(@Nullable Long pid, @DefaultValue("0") int leaderPriority) {

		public Server {
			check(pid == null || pid > 0, "server.pid", String.valueOf(pid), "must be a positive number");
			check(leaderPriority >= 0, "server.leader-priority", leaderPriority, "must not be negative");
		}

		/** Reads the pid, which may be the end of a name. */
		@ConstructorBinding
		Server(@DefaultValue("0") int leaderPriority, @Nullable String pid) {
			this(PidText.read(pid), leaderPriority);
		}

	}

	/**
	 * Bounds of everything that could grow.
	 *
	 * @param maxEntrySize Maximum size of an entry, as its codec writes it. Must be the
	 * same on every node. If the limit of the leader is lower, a larger entry is not
	 * accepted, and blocks later appends from the same node.
	 * @param maxPending Maximum size of undecided entries that were appended on this
	 * node. More appends are refused.
	 * @param maxUndecided Maximum size of undecided entries of a leader. More entries
	 * wait. The same on every node: one with a lower limit may be unable to lead.
	 * @param maxPiece Maximum size of entries or snapshot data in one message.
	 * @param window Maximum size of entries that a follower has not confirmed yet.
	 * @param cache Maximum size of decided entries in memory for followers that are
	 * slightly behind, at most 8,192 entries. With the default, all logs together take at
	 * most an eighth of the heap.
	 */
	public record Limits(@DefaultValue("1MB") DataSize maxEntrySize, @DefaultValue("16MB") DataSize maxPending,
			@DefaultValue("16MB") DataSize maxUndecided, @DefaultValue("512KB") DataSize maxPiece,
			@DefaultValue("8MB") DataSize window, @DefaultValue("16MB") DataSize cache) {

		private static final DataSize LARGEST = DataSize.ofGigabytes(1);

		public Limits {
			checkSize("max-entry-size", maxEntrySize);
			checkSize("max-pending", maxPending);
			checkSize("max-undecided", maxUndecided);
			checkSize("max-piece", maxPiece);
			checkSize("window", window);
			check(!cache.isNegative(), "limits.cache", cache, "must not be negative");
		}

		private static void checkSize(String property, DataSize size) {
			check(size.toBytes() > 0 && size.compareTo(LARGEST) <= 0, "limits." + property, size,
					"must be positive and not exceed " + LARGEST.toGigabytes() + "GB");
		}

	}

	/**
	 * Where the logs are kept.
	 *
	 * @param type Type of storage: file, jdbc, rocksdb or memory. With a node ID, the
	 * default is jdbc if the application has a single or primary data source, or one for
	 * the logs. Outside of tests, a node only keeps its data in memory if this says so.
	 * @param snapshotEvery Number of entries between two snapshots of a log that has a
	 * snapshotter, and of every replicated state. By default, only states take snapshots,
	 * depending on their size.
	 * @param memory Logs in memory.
	 * @param givenUp IDs of old storages, and names of old logs, whose data the
	 * application does not need. Without an entry here, nothing starts empty next to
	 * them.
	 * @param snapshotBySize Whether a log that has a snapshotter takes a snapshot
	 * whenever its new entries are as large as the previous one. A small snapshot waits
	 * for 10,000 entries, or for the number in snapshot-every.
	 * @param repair Whether this node scrubs its storage, sets a damaged one aside, gets
	 * its vote back, rebuilds tables that differ from the majority's, and hands over the
	 * lead if its disk is slow.
	 * @param scrubInterval Time between two scrubs, if repair is on. The first one
	 * follows the start.
	 * @param scrubRate Bytes that a scrub reads in a second at most.
	 */
	public record Storage(@Nullable Type type, @Nullable Long snapshotEvery, @DefaultValue Memory memory,
			@DefaultValue List<String> givenUp, @DefaultValue("false") boolean snapshotBySize,
			@DefaultValue("false") boolean repair, @DefaultValue("1d") Duration scrubInterval,
			@DefaultValue("16MB") DataSize scrubRate) {

		public Storage {
			givenUp = List.copyOf(givenUp);
			check(snapshotEvery == null || snapshotEvery > 0, "storage.snapshot-every", String.valueOf(snapshotEvery),
					"must be at least 1");
			check(scrubInterval.toSeconds() >= 1 && scrubInterval.toDays() <= 366, "storage.scrub-interval",
					scrubInterval, "must be between a second and a year, with its unit, such as 6h");
			check(scrubRate.toKilobytes() >= 64, "storage.scrub-rate", scrubRate,
					"must be at least 64KB, with its unit, such as 16MB");
		}

		/** Kinds of storage. */
		public enum Type {

			/** Lost when the process ends: for tests and for trying out. */
			MEMORY,

			/** A relational database, through the application's data source. */
			JDBC,

			/** A directory of files, with RocksDB. */
			ROCKSDB,

			/** A directory of files, with nothing else to install. */
			FILE

		}

		/**
		 * Logs in memory.
		 *
		 * @param maxSize Maximum size of all logs in memory. When the leader reaches it,
		 * writes wait for a snapshot or trim. Other nodes may exceed it. By default, a
		 * third of the heap.
		 */
		public record Memory(@Nullable DataSize maxSize) {

			public Memory {
				check(maxSize == null || maxSize.toBytes() > 0, "storage.memory.max-size", String.valueOf(maxSize),
						"must be positive");
			}

			/** Returns {@link #maxSize} in bytes. */
			public long maxBytes() {
				return (this.maxSize != null) ? this.maxSize.toBytes() : MemoryStorageFactory.defaultMaxBytes();
			}

		}

	}

	/**
	 * How the node stops.
	 *
	 * @param handOverTimeout Maximum time to hand over the leadership when this node
	 * stops.
	 * @param voteTimeout Maximum time to wait for another instance to vote when this one
	 * stops. Only for instances that find each other over the network.
	 */
	public record Shutdown(@DefaultValue("2s") Duration handOverTimeout, @DefaultValue("20s") Duration voteTimeout) {

		public Shutdown {
			checkTime("shutdown.vote-timeout", voteTimeout, Duration.ZERO, "not be negative");
			checkTime("shutdown.hand-over-timeout", handOverTimeout, Duration.ZERO, "not be negative");
		}

	}

}
