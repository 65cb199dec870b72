package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.NodeListener;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.internal.follow.WatchReads;
import io.omnipaxos.node.internal.log.ForgetfulTrim;
import io.omnipaxos.node.internal.log.Outbound;
import io.omnipaxos.node.internal.log.Pulse;
import io.omnipaxos.node.internal.log.RegularSnapshots;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaEvents;
import io.omnipaxos.node.internal.log.ReplicaStops;
import io.omnipaxos.node.internal.log.Retention;
import io.omnipaxos.node.internal.log.SnapshotRule;
import io.omnipaxos.node.internal.log.SnapshotSource;
import io.omnipaxos.node.internal.members.FirstPromise;
import io.omnipaxos.node.internal.members.MemberChanges;
import io.omnipaxos.node.internal.members.OwnVote;
import io.omnipaxos.node.internal.members.PeerStorages;
import io.omnipaxos.node.internal.members.TransportPeers;
import io.omnipaxos.node.internal.members.VoterRules;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.LevelKeeper;
import io.omnipaxos.node.internal.release.PeerReleases;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the parts of a node in their order, and passes them incoming messages.
 */
public final class NodeRuntime implements TransportHandler {

	private static final Logger logger = LoggerFactory.getLogger(NodeRuntime.class);

	/**
	 * How long to wait for the logs' threads and storages: as long as a storage waits for
	 * a database, and not longer than a process usually has for its shutdown.
	 */
	private static final Duration STOP_PATIENCE = Duration.ofSeconds(10);

	private final String clusterName;

	/** Its members may become known only when the node is started. */
	private volatile OmniPaxosConfig config;

	private final Collection<DefaultReplicatedLog<?>> logs;

	private final StorageFactory storage;

	private final Transport transport;

	private final TickSource ticks;

	private final LongSupplier peerClock;

	private final List<NodeListener> listeners;

	private final StateRules stateRules;

	private final long keepForListeners;

	private final @Nullable VoterRules voters;

	private final @Nullable String fixedVoters;

	/** Complete before another thread sees it. */
	private volatile Map<String, Replica> replicas = Map.of();

	/** Takes the snapshots of all logs, one at a time. */
	private final OccasionalThread snapshots = new OccasionalThread("omnipaxos-snapshots");

	private final ReplicaStops stops = new ReplicaStops(STOP_PATIENCE);

	private final MessageExchange exchange;

	private final OwnVote vote = new OwnVote(() -> this.replicas);

	private final Arrivals arrivals;

	private final PeerStorages peerStorages;

	private final FormatLevel formatLevel = new FormatLevel();

	private final PeerReleases releases;

	private volatile @Nullable ClusterMaintenance maintenance;

	private volatile @Nullable TransportPeers transportPeers;

	private volatile @Nullable MemberChanges changes;

	/** A node on a shared storage has none. */
	private @Nullable LevelKeeper levelKeeper;

	private State state = State.NEW;

	/**
	 * Creates the runtime of a node.
	 * @param clusterName name of the cluster
	 * @param config settings of the node
	 * @param logs its logs, to which more may be added until the start
	 * @param storage storage of the logs
	 * @param transport transport of the node
	 * @param ticks source of the ticks
	 * @param peerClock returns nanoseconds, by which the absence of a peer is measured
	 * @param listeners listeners for events of the logs
	 * @param snapshotRule when the logs are folded
	 * @param keepForListeners most entries that are kept for a listener
	 * @param voters how the cluster chooses its voters, or {@code null} if it does not
	 * @param fixedVoters why the voters never change, or {@code null} if they may
	 */
	public NodeRuntime(String clusterName, OmniPaxosConfig config, Collection<DefaultReplicatedLog<?>> logs,
			StorageFactory storage, Transport transport, TickSource ticks, LongSupplier peerClock,
			List<NodeListener> listeners, SnapshotRule snapshotRule, long keepForListeners, @Nullable VoterRules voters,
			@Nullable String fixedVoters) {
		this.clusterName = clusterName;
		this.config = config;
		this.logs = logs;
		this.storage = storage;
		this.transport = transport;
		this.ticks = ticks;
		this.peerClock = peerClock;
		this.listeners = List.copyOf(listeners);
		this.stateRules = new StateRules(snapshotRule);
		logs.forEach((log) -> log.shares(this.stateRules.room(), this.formatLevel));
		WatchReads reads = new WatchReads();
		logs.forEach((log) -> log.followers().share(reads));
		this.keepForListeners = keepForListeners;
		this.voters = voters;
		this.fixedVoters = fixedVoters;
		this.peerStorages = new PeerStorages(storage, this::memberships,
				() -> this.replicas.values().stream().allMatch((log) -> log.view().indexes().accepted() == 0));
		this.exchange = new MessageExchange(config.server().pid(), () -> configuration().configurationId(),
				logs.stream().findFirst().map(DefaultReplicatedLog::name).orElse("none"), transport);
		this.arrivals = new Arrivals(this.exchange, this.vote, transport, () -> this.replicas);
		this.releases = new PeerReleases(this.exchange, () -> Objects.requireNonNull(this.transportPeers).peers(),
				transport::connections, ticks.interval().multipliedBy(config.server().resendMessageTickTimeout()));
	}

	public StateRules stateRules() {
		return this.stateRules;
	}

	public FormatLevel formatLevel() {
		return this.formatLevel;
	}

	/** Returns the settings of the node. */
	public OmniPaxosConfig config() {
		return this.config;
	}

	/** Returns the object that asks the other nodes, and answers them. */
	public MessageExchange exchange() {
		return this.exchange;
	}

	/**
	 * Returns the maintenance for operators.
	 * @throws IllegalStateException if the node has not been started
	 */
	public ClusterMaintenance maintenance() {
		ClusterMaintenance running = this.maintenance;
		if (running == null) {
			throw new IllegalStateException("This node has not been started");
		}
		return running;
	}

	/**
	 * Returns the object that changes the members.
	 * @throws IllegalStateException if the node has not been started
	 */
	public MemberChanges changes() {
		MemberChanges running = this.changes;
		if (running == null) {
			throw new IllegalStateException("This node has not been started");
		}
		return running;
	}

	/** Ends the configuration like {@link MemberChanges#end}. */
	public CompletableFuture<Void> end(ClusterConfig next, Duration patience) {
		MemberChanges running = this.changes;
		return (running != null) ? running.end(next, patience)
				: CompletableFuture.failedFuture(new ReplicaStoppedException("This node has not been started"));
	}

	/** Returns whether the logs end with this process. */
	public boolean isInMemory() {
		return this.storage.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX);
	}

	public boolean hasFixedVoters() {
		return this.fixedVoters != null;
	}

	/** Returns whether there are {@link #changes()}. */
	public boolean hasStarted() {
		return this.changes != null;
	}

	/** Returns the current configuration of the log that leads the changes. */
	public ClusterConfig configuration() {
		Collection<Replica> running = this.replicas.values();
		return running.isEmpty() ? this.config.cluster()
				: MemberChanges.leading(running).view().status().configuration();
	}

	/** Returns whether a log is to begin once every member has it. */
	public boolean isAwaited(String log) {
		Replica replica = this.replicas.get(log);
		return replica != null && hasStarted() && changes().isAwaited(replica);
	}

	/** Returns the configurations of the logs, the earliest first. */
	private List<Membership> memberships() {
		Map<Integer, Membership> memberships = new TreeMap<>();
		for (Replica replica : this.replicas.values()) {
			ClusterConfig configuration = replica.view().status().configuration();
			Membership named = replica.view().membership();
			memberships.put(configuration.configurationId(),
					(named != null) ? named : new Membership(configuration, Map.of()));
		}
		return memberships.isEmpty() ? List.of(new Membership(this.config.cluster(), Map.of()))
				: List.copyOf(memberships.values());
	}

	/**
	 * Runs an action that is only possible before the start of the node.
	 * @throws IllegalStateException if it was
	 */
	public synchronized void prepare(Runnable change) {
		if (this.state != State.NEW) {
			throw new IllegalStateException("This node was already started, so no logs can be added");
		}
		change.run();
		this.logs.forEach((log) -> log.shares(this.stateRules.room(), this.formatLevel));
	}

	public void start() {
		start(this.config.cluster(), Map.of());
	}

	/** Starts the node in a cluster whose nodes can be reached at these addresses. */
	public synchronized void start(ClusterConfig cluster, Map<NodeId, String> addresses) {
		if (this.state != State.NEW) {
			throw new IllegalStateException("A node can only be started once, and this one is " + this.state);
		}
		this.state = State.STOPPED;
		this.config = new OmniPaxosConfig(cluster, this.config.server());
		Map<String, Replica> opened = new LinkedHashMap<>();
		try {
			open(opened);
			this.replicas = opened;
			if (opened.values().stream().anyMatch((replica) -> replica.view().status().begun())) {
				this.peerStorages.begin();
			}
			connect(opened.values(), addresses);
		}
		catch (RuntimeException | Error ex) {
			this.replicas = Map.of();
			this.transportPeers = null;
			this.stops.stop(opened);
			this.logs.forEach(DefaultReplicatedLog::abandoned);
			throw ex;
		}
		this.state = State.RUNNING;
		try {
			run(opened);
		}
		// The system may be unable to start a thread, also for stopping the replicas.
		catch (RuntimeException | Error ex) {
			this.logs.forEach(DefaultReplicatedLog::abandoned);
			stop(Duration.ZERO);
			throw ex;
		}
	}

	/** Starts the transport, once the node can tell its peers the format level. */
	private void connect(Collection<Replica> opened, Map<NodeId, String> addresses) {
		TransportPeers others = new TransportPeers(this.config, opened, this.transport, addresses, this.peerClock);
		this.transportPeers = others;
		// The transport of a shared storage finds the level there.
		if (this.logs.stream().noneMatch((log) -> log.participants().shareStorage())) {
			this.levelKeeper = OwnLevel.start(this.formatLevel, this.storage, this.releases, opened, hasFixedVoters());
		}
		ClusterConfig reached = others.peers().configuration();
		this.transport.start(new Transport.LocalNode(this.clusterName, this.config.server().pid(),
				reached.configurationId(), this.storage.storageId(), this.peerStorages,
				new OmniPaxosConfig(reached, this.config.server()), others.peers()), this);
	}

	private void run(Map<String, Replica> opened) {
		Set<String> dropped = TypeCheck.warnOfUnnamed(this.storage, opened.keySet());
		// First, as a listener that is told of a replica may use its log immediately.
		this.logs.forEach((log) -> log.starting(Objects.requireNonNull(opened.get(log.name())), this.releases));
		this.vote.check(this.config.server().pid(), this.storage.storageId());
		if (this.voters != null || this.fixedVoters != null) {
			opened.values().forEach((log) -> log.compactions().refuseTrims("each node that joins needs all of it"));
		}
		List<Runnable> snapshots = regularSnapshots();
		Maintenance upkeep = new Maintenance(this.config.server(), opened);
		TransportPeers others = Objects.requireNonNull(this.transportPeers);
		this.maintenance = new ClusterMaintenance(upkeep, () -> others.peers().addresses().keySet(), this.exchange,
				this::log);
		new WritePauses(this.logs, this.transport, this.exchange).answerPeers();
		MemberChanges memberChanges = new MemberChanges(this.config, this.storage, opened, dropped, this.transport,
				this.exchange, others, this.peerStorages, this.voters, this.fixedVoters);
		opened.values().forEach(Replica::start);
		this.changes = memberChanges;
		List<Runnable> steps = new ArrayList<>();
		// The first snapshot would have to wait until the needs of listeners are known.
		this.logs.forEach((log) -> steps.add(() -> log.tick(this.keepForListeners)));
		steps.addAll(snapshots);
		steps.addAll(List.of(this.stateRules.room()::tick, upkeep::tick, others::tick, memberChanges::tick));
		LevelKeeper keeper = this.levelKeeper;
		if (keeper != null) {
			steps.add(() -> keeper.tick(System.nanoTime()));
			steps.add(() -> this.releases.tick(others.idle(), System.nanoTime()));
			steps.add(new PeerRooms(this.exchange, this.stateRules.room(), others::peers)::tick);
		}
		this.ticks.start(new NodeTicks(this.config.server(), opened.values(), this.transport, steps,
				() -> upkeep.isAtWork() || memberChanges.isAtWork())::pass);
	}

	private @Nullable ReplicatedLog<?> log(String name) {
		return this.logs.stream().filter((log) -> log.name().equals(name)).findFirst().orElse(null);
	}

	private List<Runnable> regularSnapshots() {
		List<Runnable> snapshots = new ArrayList<>();
		for (DefaultReplicatedLog<?> log : this.logs) {
			List<Runnable> steps = this.stateRules.stepsOf(log, RegularSnapshots.room(this.storage, this.logs.size()),
					isInMemory());
			snapshots.addAll(steps);
			if (steps.isEmpty() && ((this.voters != null && isInMemory()) || log.participants().shareStorage())) {
				RegularSnapshots.warnOfGrowth(log.type());
			}
		}
		return snapshots;
	}

	/** The stored state of one log may determine how another begins. */
	private void open(Map<String, Replica> opened) {
		Map<DefaultReplicatedLog<?>, Storage> storages = new LinkedHashMap<>();
		this.storage.prepare(this.logs.stream().map(DefaultReplicatedLog::name).toList());
		try {
			for (DefaultReplicatedLog<?> log : this.logs) {
				storages.put(log,
						new FirstPromise(FirstSession.of(this.stateRules.open(log, this.storage, this.logs.size())),
								this.peerStorages::begin));
			}
			Map<DefaultReplicatedLog<?>, StoredState> stored = new LinkedHashMap<>();
			storages.forEach((log, storage) -> stored.put(log, storage.load()));
			LogBeginnings beginnings = new LogBeginnings(stored.values());
			for (DefaultReplicatedLog<?> log : this.logs) {
				Storage storage = Objects.requireNonNull(storages.get(log));
				OmniPaxosConfig settings = new OmniPaxosConfig(this.config.cluster(),
						CacheShare.limit(log.config().server(), this.logs.size(), Runtime.getRuntime().maxMemory()));
				OmniPaxosConfig config = beginnings.configOf(settings, Objects.requireNonNull(stored.get(log)));
				opened.put(log.name(), LogBeginnings.opening(stored, () -> open(log, config, storage)));
				// From now on, the replica closes it.
				storages.remove(log);
			}
		}
		catch (RuntimeException | Error ex) {
			storages.values().forEach(Storage::close);
			throw ex;
		}
	}

	private Replica open(DefaultReplicatedLog<?> log, OmniPaxosConfig config, Storage opened) {
		EntryType<?> type = log.type();
		Retention retention = log.retention();
		TypeCheck.check(type, opened, config.cluster().peersOf(config.server().pid()).isEmpty());
		ReplicaEvents events = new ReplicaEvents(type.name(), this.listeners,
				new ForgetfulTrim(this.storage.storageId(), config.cluster().nodes().size()), this.transport::names);
		if (this.fixedVoters != null && config.cluster().nodes().size() == 1) {
			events.hideElections();
		}
		return new Replica(config, opened, this.storage.storageId(),
				(retention != null) ? retention.snapshots(log::holdsExpiry) : SnapshotSource.of(type), this.snapshots,
				new Outbound(type.name(), this.transport), events, new Pulse(tolerance()));
	}

	public void stop(Duration handOverTimeout) {
		Optional<Replica> caller = this.replicas.values().stream().filter(Replica::isCaller).findAny();
		if (caller.isPresent()) {
			// It can't wait for itself, and its target may be gone when this method
			// returns.
			caller.get().endSoon();
			DaemonThread.of(() -> stopOnce(handOverTimeout), "omnipaxos-stopping").start();
		}
		else {
			stopOnce(handOverTimeout);
		}
	}

	/** Returns whether the caller is the thread of a replica. */
	public boolean isCaller() {
		return this.replicas.values().stream().anyMatch(Replica::isCaller);
	}

	/** How long a log may be blocked. */
	public Duration tolerance() {
		return Pulse.tolerance(this.config, this.ticks.interval());
	}

	private synchronized void stopOnce(Duration handOverTimeout) {
		State before = this.state;
		this.state = State.STOPPED;
		if (before == State.NEW) {
			this.logs.forEach(DefaultReplicatedLog::abandoned);
		}
		else if (before == State.RUNNING) {
			end(handOverTimeout);
		}
	}

	private void end(Duration handOverTimeout) {
		MemberChanges running = this.changes;
		if (running != null) {
			running.stop();
		}
		Departure.await(this.config.server().pid(), this.replicas.values(), this.logs, handOverTimeout);
		if (!handOverTimeout.isZero()) {
			LastSnapshots.take(this.logs, handOverTimeout, isInMemory());
		}
		this.ticks.stop();
		this.exchange.stop();
		closeTransport();
		this.stops.stop(this.replicas);
		this.snapshots.stop();
	}

	/** A failure to close one part must not keep the others open. */
	private void closeTransport() {
		try {
			this.transport.close();
		}
		catch (RuntimeException ex) {
			logger.warn("The transport was not closed properly", ex);
		}
	}

	@Override
	public void received(String log, List<Envelope> messages) {
		this.arrivals.bring(log, messages);
	}

	@Override
	public Runnable take(String log, List<Envelope> messages) {
		return this.arrivals.bringAndAnswer(log, messages);
	}

	@Override
	public Collection<ReplicatedLog<?>> logs() {
		return Collections.unmodifiableCollection(this.logs);
	}

	@Override
	public void connected(NodeId peer) {
		this.releases.connected(peer);
		this.replicas.values().forEach((replica) -> replica.command((core) -> core.reconnected(peer)));
	}

	@Override
	public void disconnected(NodeId peer) {
		this.replicas.values().forEach((replica) -> replica.command((core) -> core.disconnected(peer)));
	}

	@Override
	public void met(NodeId node, String address) {
		TransportPeers others = this.transportPeers;
		if (others != null) {
			others.met(node, address);
		}
	}

	@Override
	public void continued(ClusterConfig later) {
		this.replicas.values().forEach((replica) -> replica.command((core) -> core.askAlso(later)));
	}

	@Override
	public void replaced(NodeId peer, int configurationId) {
		this.vote.replaced(peer, configurationId);
	}

	private enum State {

		NEW, RUNNING, STOPPED

	}

}
