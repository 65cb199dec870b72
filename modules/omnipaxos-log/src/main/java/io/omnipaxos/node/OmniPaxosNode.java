package io.omnipaxos.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.log.SnapshotRule;
import io.omnipaxos.node.internal.members.VoterRules;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.internal.server.NoTransport;
import io.omnipaxos.node.internal.server.NodeRuntime;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.internal.server.StoredConfiguration;
import io.omnipaxos.node.internal.server.TickSource;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;

/**
 * One server of a cluster, which runs its logs. Thread-safe.
 * <p>
 * The logs of a node are independent of each other: each has its own leader, its own
 * thread and its own storage, and if one fails, the others keep running. A node is
 * started once and stopped once. {@link ManagedNode} has the methods for operators.
 */
public final class OmniPaxosNode extends ManagedNode implements AutoCloseable {

	private static final Duration DEFAULT_HAND_OVER_TIMEOUT = Duration.ofSeconds(2);

	private final String clusterName;

	private final Transport transport;

	private final Builder builder;

	private final StorageFactory storage;

	private OmniPaxosNode(Builder builder, StorageFactory storage, List<DefaultReplicatedLog<?>> logs) {
		super(builder.runtimeOf(logs, storage), logs);
		this.builder = builder;
		this.clusterName = builder.clusterName;
		this.transport = builder.transport;
		this.storage = storage;
		if (builder.neighbour != null) {
			this.runtime.exchange().answerAs(builder.neighbour.runtime.exchange());
			logs.forEach(builder.neighbour::pairWith);
			this.runtime.stateRules().eraseLike(builder.neighbour.runtime.stateRules());
			this.runtime.formatLevel().requestLike(builder.neighbour.runtime.formatLevel());
		}
	}

	private void pairWith(DefaultReplicatedLog<?> other) {
		this.logs.stream().filter((log) -> log.name().equals(other.name())).forEach((log) -> log.pairWith(other));
	}

	/**
	 * Starts to configure a node. Timeouts that are left at the defaults of the core
	 * become 500 ms for elections, one second for resending, and 10 ms for flushing a
	 * batch.
	 */
	public static Builder builder(OmniPaxosConfig config) {
		return new Builder(config);
	}

	/**
	 * Opens the storages, starts the transport, and then a replica for each log.
	 * @throws IllegalStateException if the node was started before, or its cluster has
	 * several nodes and it has no transport
	 * @throws io.omnipaxos.core.storage.StorageException if a storage can't be opened, or
	 * was used in another configuration; nothing is left running then
	 */
	public void start() {
		this.runtime.start();
	}

	/**
	 * Starts this node as {@link #start()} does, in a cluster that was found only now.
	 * Its nodes replace those that the {@linkplain #builder builder} was given. If this
	 * node is not one of them, it follows the logs without a vote.
	 * @param cluster present configuration of the cluster, or any that it has had
	 * @param addresses where nodes of the cluster can be reached, as
	 * {@link Transport.Peers#addresses()} has them; none for those that the transport
	 * finds itself
	 */
	public void start(ClusterConfig cluster, Map<NodeId, String> addresses) {
		this.runtime.start(cluster, addresses);
	}

	/**
	 * Reads the latest configuration in which the storage of this node has promised or
	 * accepted anything. The node has to {@linkplain #start(ClusterConfig, Map) start} in
	 * that cluster. Only to be called before the start.
	 * @return that configuration; empty if the node may start in any cluster
	 * @throws io.omnipaxos.core.storage.StorageException if the storage can't be read
	 */
	public Optional<ClusterConfig> storedConfiguration() {
		return (isInMemory() && this.storage.usedLogs().isEmpty()) ? Optional.empty()
				: StoredConfiguration.of(this.storage, this.logs.stream().map(DefaultReplicatedLog::name).toList());
	}

	/** Returns whether the logs of this node end with its process. */
	public boolean isInMemory() {
		return this.runtime.isInMemory();
	}

	/**
	 * Begins to describe another server of the same cluster, which runs next to this one:
	 * in place of one whose process has ended, with the storage that is left. It has the
	 * same logs, and answers for the same states. While it leads a log, so does this one.
	 * It needs its own storage and transport.
	 * @param config settings of that server
	 */
	public Builder another(OmniPaxosConfig config) {
		return this.builder.copyFor(config, this);
	}

	/**
	 * Adds a log that was not passed to the builder, because the application requests it
	 * later.
	 * @throws IllegalArgumentException if there is a log with that name
	 * @throws IllegalStateException if the node was started before
	 */
	public void add(EntryType<?> type) {
		this.runtime.prepare(() -> {
			this.builder.log(type);
			this.logs.add(this.builder.logOf(type));
		});
	}

	/** Returns the configuration of this node. */
	public OmniPaxosConfig config() {
		return this.runtime.config();
	}

	/**
	 * Returns a node as users know it: its number in the settings, or the name of its
	 * host if it was found automatically.
	 */
	public String nameOf(NodeId node) {
		String name = this.transport.names().get(node);
		if (name == null && this.runtime.hasStarted()) {
			return this.runtime.changes().lastNameOf(node);
		}
		return (name != null) ? name : Long.toString(node.value());
	}

	/** Returns the name of the cluster, the same on all of its nodes. */
	public String clusterName() {
		return this.clusterName;
	}

	/**
	 * Returns a log. It can be requested and followed before the node is started; appends
	 * and reads are refused until then.
	 * @param type type that was passed to the builder; identified by its name
	 * @param <T> type of the entries
	 * @return log
	 * @throws IllegalArgumentException if this node has no such log
	 */
	@SuppressWarnings("unchecked")
	public <T> ReplicatedLog<T> log(EntryType<T> type) {
		return (ReplicatedLog<T>) find(type.name());
	}

	/** Returns all logs, in the order in which the builder was given them. */
	public Collection<ReplicatedLog<?>> logs() {
		return Collections.unmodifiableCollection(this.logs);
	}

	/** Returns the exchange of small requests with the other nodes. */
	public PeerExchange exchange() {
		return this.runtime.exchange();
	}

	/** Returns the transport. */
	public Transport transport() {
		return this.transport;
	}

	/**
	 * Stops this node gracefully: refuses new appends and read barriers, hands over the
	 * leadership, completes pending requests and passes them to the subscriptions, then
	 * stops the transport and the replicas and closes the storages. The storage factory
	 * and a scheduler that were passed to the builder stay open. A node that has not been
	 * started can't be started afterwards, and its subscriptions end. A second call has
	 * no effect.
	 * <p>
	 * A log's own thread, on which a {@link NodeListener} or a callback of an append is
	 * called, can't wait for itself: if it calls this method, it returns at once, the
	 * node stops on another thread, and hands over the leadership of its other logs only.
	 * <p>
	 * After the hand-over, a replicated state takes a snapshot if that shortens its next
	 * start. This has the same timeout, or five times that for a state above 8 MB.
	 * @param handOverTimeout how long to wait for the others; after that, this node stops
	 * in any case, as soon as its storages have completed their current operations. If a
	 * log has not ended ten seconds later, because its storage does not answer or a
	 * callback does not return, this method returns without it. The log stays on its
	 * daemon threads, and its storage is closed if it ends
	 */
	public void stop(Duration handOverTimeout) {
		this.runtime.stop(handOverTimeout);
	}

	/**
	 * Returns whether the caller runs on the thread of one of the logs, which completes
	 * appends and calls a {@link NodeListener}. Code on this thread must not wait for the
	 * node.
	 */
	public boolean isOwnThread() {
		return this.runtime.isCaller();
	}

	/**
	 * Stops this node. Waits up to two seconds for the others, or as set with
	 * {@linkplain Builder#handOverTimeout the builder}.
	 */
	@Override
	public void close() {
		stop(this.builder.handOverTimeout);
	}

	/** Configures a node. Not thread-safe. */
	public static final class Builder {

		private final OmniPaxosConfig config;

		private final Map<String, EntryType<?>> types = new LinkedHashMap<>();

		private final Map<String, Integer> firstConfigurations = new HashMap<>();

		private final Map<String, Long> retentions = new HashMap<>();

		private final List<NodeListener> listeners = new ArrayList<>();

		private String clusterName = "omnipaxos";

		private @Nullable Duration tickInterval;

		private Duration handOverTimeout = DEFAULT_HAND_OVER_TIMEOUT;

		private Transport transport = new NoTransport();

		private LongSupplier peerClock = System::nanoTime;

		private @Nullable StorageFactory storage;

		private @Nullable ScheduledExecutorService scheduler;

		private SnapshotRule snapshots = new SnapshotRule(null, false);

		private @Nullable OmniPaxosNode neighbour;

		private long keepForListeners = 100_000;

		private boolean refusingWithoutQuorum;

		private @Nullable VoterRules voters;

		private @Nullable String machine;

		private boolean deferringVote;

		private @Nullable String fixedVoters;

		private Participants.Source participants = Participants.Voters::new;

		private Builder(OmniPaxosConfig config) {
			this.config = config;
		}

		private Builder copyFor(OmniPaxosConfig server, OmniPaxosNode node) {
			Builder copy = new Builder(server).clusterName(this.clusterName)
				.handOverTimeout(this.handOverTimeout)
				.keepForListeners(this.keepForListeners);
			copy.tickInterval = this.tickInterval;
			copy.types.putAll(this.types);
			copy.firstConfigurations.putAll(this.firstConfigurations);
			copy.retentions.putAll(this.retentions);
			copy.snapshots = this.snapshots;
			copy.fixedVoters = this.fixedVoters;
			copy.participants = this.participants;
			copy.neighbour = node;
			return copy;
		}

		/** Sets the name of the cluster. The default is {@code omnipaxos}. */
		public Builder clusterName(String name) {
			this.clusterName = name;
			return this;
		}

		/** Sets the storage of the logs. Required. */
		public Builder storage(StorageFactory factory) {
			this.storage = factory;
			return this;
		}

		/** Sets how nodes exchange messages. Required for a cluster of several nodes. */
		public Builder transport(Transport carrier) {
			this.transport = carrier;
			// The participants stay if an application wraps that transport.
			this.participants = (carrier instanceof Participants.Source source) ? source : this.participants;
			return this;
		}

		/**
		 * Sets the length of a tick, in which all timeouts of the configuration are
		 * measured. The default is ten milliseconds. If you also set a timeout, or a tick
		 * of at least 50 ms, all timeouts keep their number of ticks.
		 */
		public Builder tickInterval(Duration interval) {
			if (interval.isNegative() || interval.isZero()) {
				throw new IllegalArgumentException("The tick interval must be positive, not " + interval);
			}
			this.tickInterval = interval;
			return this;
		}

		/**
		 * Sets how long {@link OmniPaxosNode#close()} waits for the others. The default
		 * is two seconds.
		 */
		public Builder handOverTimeout(Duration timeout) {
			this.handOverTimeout = timeout;
			return this;
		}

		/** Sets the scheduler of the ticks. By default, the node has its own thread. */
		public Builder scheduler(ScheduledExecutorService executor) {
			this.scheduler = executor;
			return this;
		}

		/** Sets the source of nanoseconds by which the absence of a peer is measured. */
		Builder peerClock(LongSupplier clock) {
			this.peerClock = clock;
			return this;
		}

		/**
		 * Takes a snapshot of each log that has a snapshotter whenever this node has
		 * decided the given number of entries. By default, snapshots are only taken on
		 * request.
		 */
		public Builder snapshotEvery(long entries) {
			if (entries < 1) {
				throw new IllegalArgumentException("Snapshots need at least one entry, not " + entries);
			}
			this.snapshots = new SnapshotRule(entries, this.snapshots.bySize());
			return this;
		}

		/**
		 * Takes a snapshot of each plain log that has a snapshotter whenever its new
		 * entries are as large as its previous snapshot. So snapshots write about as much
		 * as the entries do, however large the data are. A small snapshot waits for
		 * 10,000 entries, or for those of {@link #snapshotEvery}.
		 */
		public Builder snapshotBySize() {
			this.snapshots = new SnapshotRule(this.snapshots.every(), true);
			return this;
		}

		/**
		 * Sets the maximum number of entries that a log keeps for a listener with
		 * {@link FollowOptions#keepingEntries()} that is behind. The default is 100,000.
		 */
		public Builder keepForListeners(long entries) {
			if (entries < 0) {
				throw new IllegalArgumentException("Can't keep %s entries".formatted(entries));
			}
			this.keepForListeners = entries;
			return this;
		}

		/**
		 * Makes appends, commands and linearizable reads fail immediately, with
		 * {@link NoQuorumException}, while this node has neither a leader nor a quorum.
		 * By default, they wait until it has.
		 */
		public Builder refuseWithoutQuorum() {
			this.refusingWithoutQuorum = true;
			return this;
		}

		/**
		 * Has the cluster choose which of its nodes vote, for nodes that come and go
		 * without an operator. The other nodes follow the logs. If a voter
		 * {@linkplain OmniPaxosNode#handOverVote() stops} or is lost, a node that has the
		 * logs votes instead. If not called, the members change only by
		 * {@link OmniPaxosNode#changeMembers}. To be called on all nodes of a cluster,
		 * with the same values: one without this gets no vote automatically. Give each
		 * node an ID that no other node ever had, and a new node ID if it has lost its
		 * storage.
		 * @param count how many nodes vote, if there are so many
		 * @param replaceAfter how long a majority of the voters must have missed another
		 * one before it is replaced
		 */
		public Builder voters(int count, Duration replaceAfter) {
			this.voters = new VoterRules(count, replaceAfter, null, false);
			return this;
		}

		/**
		 * Names the machine or zone of this node. A cluster that {@linkplain #voters
		 * chooses its voters} spreads them over as many as it can. By default, each node
		 * counts as a separate machine.
		 */
		public Builder machine(String name) {
			this.machine = name;
			return this;
		}

		/**
		 * Keeps a cluster that {@linkplain #voters chooses its voters} from giving this
		 * node a vote before {@link OmniPaxosNode#acceptVote()}, for an application whose
		 * start may still fail. The node votes before that only if it is one of the first
		 * voters, or if the logs would otherwise end with the voters that stop.
		 */
		public Builder deferVote() {
			this.deferringVote = true;
			return this;
		}

		/**
		 * Declares that the voters never change, and that the other nodes follow the logs
		 * without needing a vote. Requests to add a node or to end the configuration
		 * fail, and logs are only compacted by snapshots, so that new nodes can follow.
		 * @param reason message with which these requests fail
		 */
		public Builder fixedVoters(String reason) {
			this.fixedVoters = reason;
			return this;
		}

		/** Adds a log. */
		public Builder log(EntryType<?> type) {
			if (this.types.putIfAbsent(type.name(), type) != null) {
				throw new IllegalArgumentException("There are two logs with the name " + type.name());
			}
			return this;
		}

		/**
		 * Has a log keep at least its last entries, and compact the older ones
		 * automatically. With a snapshotter, these become a snapshot. <b>Without one,
		 * they are deleted,</b> and a listener that wants them receives a
		 * {@link io.omnipaxos.core.LogEntry.Trimmed}. Either way, new nodes can join. A
		 * listener can {@linkplain FollowOptions#keepingHistory() prevent the deletion}.
		 * Releases without this method can't read a log whose entries have expired.
		 * @param log name of a plain log. If there is none, {@link #build()} fails
		 * @param entries least number of entries to keep
		 * @throws IllegalArgumentException if the number is not positive
		 */
		public Builder retain(String log, long entries) {
			if (entries < 1) {
				throw new IllegalArgumentException(
						"Log %s must retain at least one entry, not %s".formatted(log, entries));
			}
			this.retentions.put(log, entries);
			return this;
		}

		/**
		 * Sets the configuration in which a log has started. By default, this is the
		 * first one. Required for a log that was added to the cluster after a
		 * configuration had been ended. No node leads a log of an earlier configuration
		 * before it knows what was decided there.
		 */
		public Builder begunIn(String log, int configurationId) {
			this.firstConfigurations.put(log, configurationId);
			return this;
		}

		/** Adds a listener for events of the logs. */
		public Builder listener(NodeListener listener) {
			this.listeners.add(listener);
			return this;
		}

		/** Creates the node, which has to be started. */
		public OmniPaxosNode build() {
			StorageFactory factory = Objects.requireNonNull(this.storage,
					"A node needs a storage: pass one to the builder");
			if (!this.types.keySet().containsAll(this.retentions.keySet())) {
				throw new IllegalArgumentException("%s should retain entries, but the logs are %s"
					.formatted(this.retentions.keySet(), this.types.keySet()));
			}
			List<DefaultReplicatedLog<?>> logs = new CopyOnWriteArrayList<>();
			this.types.values().forEach((type) -> logs.add(logOf(type)));
			return new OmniPaxosNode(this, factory, logs);
		}

		private <T> DefaultReplicatedLog<T> logOf(EntryType<T> type) {
			int first = this.firstConfigurations.getOrDefault(type.name(), 1);
			OmniPaxosConfig timed = NodeTimeouts.applyTo(this.config, this.tickInterval);
			DefaultReplicatedLog<T> log = new DefaultReplicatedLog<>(this.clusterName, type,
					new OmniPaxosConfig(timed.cluster(), timed.server().withFirstConfigurationId(first)),
					new EntryMapper<>(type)::map, this.refusingWithoutQuorum, this.participants,
					(task) -> DaemonThread.of(task, "omnipaxos-follow"));
			Optional.ofNullable(this.retentions.get(type.name())).ifPresent(log::retain);
			return log;
		}

		private NodeRuntime runtimeOf(List<DefaultReplicatedLog<?>> logs, StorageFactory factory) {
			VoterRules rules = (this.voters != null)
					? new VoterRules(this.voters.voters(), this.voters.replaceAfter(), this.machine, this.deferringVote)
					: null;
			// A transport that objects even to no address lets no node be added.
			String fixed = (this.fixedVoters != null) ? this.fixedVoters : this.transport.objectionTo("");
			Duration tick = Objects.requireNonNullElse(this.tickInterval, NodeTimeouts.DEFAULT_TICK);
			return new NodeRuntime(this.clusterName, NodeTimeouts.applyTo(this.config, this.tickInterval), logs,
					factory, this.transport, new TickSource(tick, this.scheduler), this.peerClock, this.listeners,
					this.snapshots, this.keepForListeners, rules, fixed);
		}

	}

}
