package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.EntryType.SnapshotType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.Watcher;
import io.omnipaxos.node.internal.follow.FollowedLog;
import io.omnipaxos.node.internal.follow.History;
import io.omnipaxos.node.internal.follow.LogSubscription;
import io.omnipaxos.node.internal.follow.Subscriptions;
import io.omnipaxos.node.internal.follow.Watch;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.log.PendingAppend;
import io.omnipaxos.node.internal.log.RegularSnapshots;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.log.Retention;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import org.jspecify.annotations.Nullable;

/**
 * A log as its users see it: converts between objects and the bytes of a {@link Replica}.
 * Exists before the replica does, and after it.
 *
 * @param <T> type of the entries
 */
public final class DefaultReplicatedLog<T> implements ProjectedLog<T>, Release.Source, FormatLevel.Source, Room.Source {

	private final String clusterName;

	private final EntryType<T> type;

	private final OmniPaxosConfig config;

	private final Function<LogEntry<Payload>, LogEntry<T>> mapper;

	private final ThreadFactory threads;

	private final Subscriptions<T> subscriptions;

	private final AtomicLong keptFrom = new AtomicLong(Long.MAX_VALUE);

	private final LogLife life = new LogLife();

	private volatile BiPredicate<String, Boolean> sharedPauses = (name, paused) -> false;

	private final RequestGate gate;

	private final Participants participants;

	/**
	 * Creates a log.
	 * @param clusterName name of the cluster
	 * @param type type of its entries
	 * @param config settings of the node, and of this log alone
	 * @param mapper converts entries to objects
	 * @param refusing whether callers get an error while there is no quorum, instead of
	 * waiting
	 * @param source knows who runs the log
	 * @param threads creates the threads of subscriptions
	 */
	public DefaultReplicatedLog(String clusterName, EntryType<T> type, OmniPaxosConfig config,
			Function<LogEntry<Payload>, LogEntry<T>> mapper, boolean refusing, Participants.Source source,
			ThreadFactory threads) {
		this.clusterName = clusterName;
		this.gate = new RequestGate(type.name(), config.server().electionTickTimeout(), refusing);
		this.type = type;
		this.config = config;
		this.mapper = mapper.compose(Retention::expiredAsTrimmed);
		this.threads = threads;
		this.subscriptions = new Subscriptions<>(type.name());
		this.participants = source.participantsOf(this);
	}

	/** Returns the type from the node's builder. */
	public EntryType<T> type() {
		return this.type;
	}

	/** Returns the settings of the node, and of this log alone. */
	public OmniPaxosConfig config() {
		return this.config;
	}

	/** Sets how many of its last entries the log keeps, before the node starts. */
	public void retain(long entries) {
		Retention retention = new Retention(this.type, entries);
		this.life.retention = retention;
		this.life.expiry = (this.type.snapshots() == null) ? new ExpiryGuard(retention, this.subscriptions) : null;
	}

	/** Returns how the retention conflicts with a listener, if it does. */
	public Optional<String> retentionWarning() {
		return expiry().map(ExpiryGuard::warning);
	}

	private Optional<ExpiryGuard> expiry() {
		return Optional.ofNullable(this.life.expiry);
	}

	boolean holdsExpiry() {
		return expiry().filter(ExpiryGuard::holds).isPresent();
	}

	/** Returns the retention of the log, if it has one. */
	public @Nullable Retention retention() {
		return this.life.retention;
	}

	void takes(RegularSnapshots snapshots) {
		this.life.snapshots = snapshots;
	}

	/** Returns why the log grows although it takes regular snapshots, or {@code null}. */
	public @Nullable String snapshotProblem() {
		RegularSnapshots snapshots = this.life.snapshots;
		return (snapshots != null) ? snapshots.problem() : null;
	}

	public @Nullable Replica replica() {
		return this.life.replica;
	}

	@Override
	public int lowestRelease() {
		return this.life.releases.lowestRelease();
	}

	/** Takes the vote in the first configuration, without the report of a peer. */
	public void startWithoutVote() {
		this.life.emptied = true;
	}

	void starting(Replica starting, Release.Source peers) {
		if (this.life.emptied) {
			starting.becomeLearner(starting.view().status().configuration().configurationId());
		}
		this.life.releases = (this.participants instanceof Release.Source own) ? own : peers;
		this.gate.starting(starting);
		Retention retention = retention();
		if (retention != null) {
			starting.compactions()
				.limitSnapshots(
						(decided) -> holdsExpiry() ? 0 : Math.min(decided - retention.entries(), this.keptFrom.get()));
		}
		synchronized (this.life) {
			this.life.replica = starting;
			this.subscriptions.forEach((subscription) -> start(subscription, starting));
		}
	}

	/** There will be no replica: ends the subscriptions that wait for it. */
	void abandoned() {
		synchronized (this.life) {
			this.life.abandoned = true;
			this.life.replica = null;
			this.subscriptions.forEach((subscription) -> subscription.abandoned(notStarted()));
		}
	}

	private void start(LogSubscription<T> subscription, Replica running) {
		if (!subscription.isClosed()) {
			if (subscription.isOneOfMany()) {
				running.events().addWatch(subscription);
			}
			else {
				running.events().add(subscription);
			}
			this.subscriptions.start(subscription, running.view());
		}
	}

	@Override
	public String name() {
		return this.type.name();
	}

	@Override
	public String clusterName() {
		return this.clusterName;
	}

	@Override
	public CompletableFuture<Appended> append(T entry) {
		Payload payload = encode(entry);
		return ask(refusal(), (running) -> running.appends().append(payload));
	}

	@Override
	public CompletableFuture<List<Appended>> appendAll(List<T> entries) {
		List<Payload> payloads = entries.stream().map(this::encode).toList();
		return ask(refusal(), (running) -> running.appends().appendAll(payloads));
	}

	/** Appends an entry for a caller that is told itself what becomes of it. */
	public void append(Payload entry, PendingAppend caller) {
		AppendRefusedException refusal = refusal();
		Replica running = replica();
		if (refusal == null && running != null) {
			running.appends().append(entry, caller);
		}
		else {
			caller.failed((refusal != null) ? refusal : notStarted());
		}
	}

	/**
	 * Calls an action that may append repeatedly, and puts all these entries into one
	 * batch. The action must not wait for an append. For one thread at a time.
	 */
	public void gather(Runnable action) {
		Replica running = replica();
		if (running != null) {
			running.gather(action);
		}
		else {
			action.run();
		}
	}

	/**
	 * Returns an entry as it is stored.
	 * @throws IllegalArgumentException if it is too long
	 */
	public Payload encode(T entry) {
		byte[] bytes = this.type.codec().encode(entry);
		this.participants.entryLimit().check(bytes.length);
		int limit = this.config.server().limits().maxEntryBytes();
		if (bytes.length > limit) {
			throw new IllegalArgumentException(
					"The entry has %s bytes, and the limit is %s".formatted(bytes.length, limit));
		}
		return Payload.of(bytes);
	}

	@Override
	public CompletableFuture<Appended> reconfigure(ClusterConfig next, byte[] metadata) {
		Optional<String> objection = this.participants.objectionToVotes();
		if (objection.isPresent()) {
			return CompletableFuture.failedFuture(new IllegalStateException(objection.get()));
		}
		Membership members = new Membership(next, Map.of());
		return ask((running) -> running.appends().end(Payload.of(metadata.clone()), members));
	}

	@Override
	public Optional<LogEntry<T>> read(long index) {
		return view().reader().read(index).map(this.mapper);
	}

	@Override
	public Optional<List<LogEntry<T>>> read(long from, long to) {
		return view().reader().read(from, to).map(this::map);
	}

	@Override
	public Optional<List<LogEntry<T>>> read(long from, long to, long maxBytes) {
		return view().reader().read(from, to, maxBytes).map(this::map);
	}

	@Override
	public Optional<List<LogEntry<T>>> readDecidedSuffix(long from) {
		return view().reader().readDecidedSuffix(from).map(this::map);
	}

	private List<LogEntry<T>> map(List<LogEntry<Payload>> entries) {
		return entries.stream().map(this.mapper).toList();
	}

	public ReplicaView view() {
		Replica running = replica();
		if (running == null) {
			throw notStarted();
		}
		return running.view();
	}

	@Override
	public LogIndexes indexes() {
		Replica running = replica();
		return (running != null) ? running.view().indexes() : new LogIndexes(-1, 0, 0, 0, 0);
	}

	@Override
	public LogPlace place(long index) {
		return view().place(index);
	}

	@Override
	public CompletableFuture<Long> readBarrier() {
		return ask((replica() != null) ? this.gate.refusal() : null, (running) -> running.reads().readBarrier());
	}

	@Override
	public CompletableFuture<Long> awaitDecided(long length) {
		return ask((running) -> running.reads().awaitDecided(length));
	}

	@Override
	public Subscription follow(long from, LogListener<T> listener) {
		return follow(from, listener, FollowOptions.DEFAULT);
	}

	@Override
	public Subscription follow(long from, LogListener<T> listener, FollowOptions options) {
		if (from < 0) {
			throw new IllegalArgumentException("An index must not be negative: " + from);
		}
		FollowedLog<T> log = new FollowedLog<>(name(), this.mapper, this::readBarrier, this::ended, this.threads);
		synchronized (this.life) {
			if (options.isKeepingHistory() && replica() != null && this.subscriptions.keepingHistory() == null) {
				throw new IllegalStateException(
						("Log %s has already started, so entries could expire at each start before a listener with keepingHistory() is added."
								+ " Follow in the constructor of a bean. If that bean is lazy, give it @Lazy(false)."
								+ " Without Spring Boot, follow before you start the node")
							.formatted(name()));
			}
			LogSubscription<T> subscription = this.subscriptions.add(log, from, listener, options);
			begin(subscription);
			expiry().ifPresent(ExpiryGuard::warnOnce);
			return subscription;
		}
	}

	@Override
	public Subscription watch(@Nullable String position, Watcher<T> watcher, FollowOptions options) {
		Watch<T> watch = new Watch<>(position, watcher);
		return follow(watch.from(), watch,
				Subscriptions.named(options.isState() ? options : options.inBackground(), watcher));
	}

	@Override
	public String position(long index) {
		return new History(view()).position(index);
	}

	private void begin(LogSubscription<T> subscription) {
		Replica running = replica();
		if (running != null) {
			try {
				start(subscription, running);
			}
			// The system may be unable to start a thread. The caller has no subscription
			// then.
			catch (RuntimeException | Error ex) {
				ended(subscription);
				throw ex;
			}
		}
		else if (this.life.abandoned) {
			subscription.abandoned(notStarted());
		}
	}

	private void ended(LogSubscription<T> subscription) {
		this.subscriptions.ended(subscription);
		Replica running = replica();
		if (running != null) {
			running.events().remove(subscription);
		}
	}

	/**
	 * Checks the log at every tick: keeps entries for listeners that need them, as long
	 * as there is room.
	 * @param limit most entries that are kept
	 */
	void tick(long limit) {
		Replica running = replica();
		if (running == null) {
			return;
		}
		ReplicaStatus now = running.view().status();
		this.gate.tick(now);
		if (now.connectivity().leader()) {
			this.subscriptions.checkLength(this::readBarrier);
		}
		long from = now.full() ? Long.MAX_VALUE : this.subscriptions.keptFrom(now.indexes().decided(), limit);
		if (this.keptFrom.getAndSet(from) != from) {
			running.command((core) -> core.keepFrom(from));
		}
	}

	/** Returns those who follow this log. */
	public Subscriptions<T> followers() {
		return this.subscriptions;
	}

	@Override
	public List<SubscriptionStatus> subscriptions() {
		return this.subscriptions.statuses(indexes().decided());
	}

	@Override
	public boolean pause(String subscription) {
		return this.subscriptions.pause(subscription, true) | this.sharedPauses.test(subscription, true);
	}

	@Override
	public boolean resume(String subscription) {
		return this.subscriptions.pause(subscription, false) | this.sharedPauses.test(subscription, false);
	}

	/** Sets what pauses and resumes listeners on all nodes together, by their name. */
	public void sharePauses(BiPredicate<String, Boolean> shared) {
		this.sharedPauses = shared;
	}

	@Override
	public Room room() {
		return this.life.room;
	}

	@Override
	public FormatLevel formatLevel() {
		return this.life.formatLevel;
	}

	void shares(Room room, FormatLevel formatLevel) {
		this.life.room = room;
		this.life.formatLevel = formatLevel;
	}

	@Override
	public Optional<Object> fold(List<T> entries) {
		SnapshotType<T, ?> snapshots = this.type.snapshots();
		if (snapshots == null) {
			return Optional.empty();
		}
		// Called by one thread at a time.
		synchronized (snapshots.snapshotter()) {
			return Optional.of(snapshots.snapshotter().create(entries));
		}
	}

	@Override
	public CompletableFuture<Void> trim(long index) {
		return ask((running) -> running.compactions().trim(index));
	}

	@Override
	public CompletableFuture<Void> trim() {
		return ask((running) -> running.compactions().trim(null));
	}

	@Override
	public CompletableFuture<Void> snapshot(long index, boolean localOnly) {
		return ask((running) -> running.compactions().snapshot(index, localOnly));
	}

	@Override
	public CompletableFuture<Void> snapshot(boolean localOnly) {
		return ask((running) -> running.compactions().snapshot(null, localOnly));
	}

	/** Returns what refuses requests to this log. */
	public RequestGate gate() {
		return this.gate;
	}

	/** Returns whether the replica has been told to compact nothing. */
	public boolean keepsAllEntries() {
		return this.keptFrom.get() == 0;
	}

	/** Returns why callers that write are refused, or {@code null}. */
	public @Nullable AppendRefusedException refusal() {
		return (replica() != null) ? this.gate.refusalOfWrites() : null;
	}

	/**
	 * Replaces this node's snapshot of the log with that of another node.
	 * @return future of whether that node has sent one
	 */
	public CompletableFuture<Boolean> renew(NodeId from) {
		return ask((running) -> running.compactions().renew(from));
	}

	/** Returns whether entries have expired, or will. */
	public boolean expires() {
		return this.type.snapshots() == null && (retention() != null || Retention.mayHaveExpired(indexes()));
	}

	/** Opens the snapshot that the log begins with, if it does. */
	public Optional<SnapshotInput> openSnapshot() {
		return view().reader().openSnapshot(0);
	}

	private <R> CompletableFuture<R> ask(@Nullable AppendRefusedException refusal,
			Function<Replica, CompletableFuture<R>> question) {
		return (refusal == null) ? ask(question) : CompletableFuture.failedFuture(refusal);
	}

	private <R> CompletableFuture<R> ask(Function<Replica, CompletableFuture<R>> question) {
		Replica running = replica();
		return (running != null) ? question.apply(running) : CompletableFuture.failedFuture(notStarted());
	}

	private ReplicaStoppedException notStarted() {
		String advice = this.life.abandoned ? "The node has failed to start, or was stopped before its start"
				: "Spring Boot starts it after all beans are created, so use it in an ApplicationRunner, and not in a"
						+ " constructor or a @PostConstruct method. Without Spring Boot, start the node first";
		return new ReplicaStoppedException("Log %s has not been started on this node. %s".formatted(name(), advice));
	}

	public Participants participants() {
		return this.participants;
	}

	@Override
	public Optional<NodeId> leader() {
		return this.participants.leader();
	}

	/** Another server in this process may lead, and has no users itself. */
	@Override
	public boolean isLeader() {
		ReplicatedLog<?> other = this.life.neighbour;
		return this.participants.leads() || (other != null && other.isLeader());
	}

	/**
	 * Considers this log the leader while the same log of another server is. That server
	 * has no listeners, so it keeps the history for those of this log.
	 */
	public void pairWith(DefaultReplicatedLog<?> other) {
		other.life.expiry = this.life.expiry;
		this.life.neighbour = other;
	}

	@Override
	public void tryBecomeLeader() {
		tell(OmniPaxos::tryBecomeLeader);
	}

	@Override
	public void setPriority(int priority) {
		if (priority < 0) {
			throw new IllegalArgumentException("The priority must not be negative: " + priority);
		}
		tell((core) -> core.setPriority(priority));
	}

	@Override
	public void reconnected(NodeId peer) {
		tell((core) -> core.reconnected(peer));
	}

	private void tell(Consumer<OmniPaxos> command) {
		Replica running = replica();
		if (running != null) {
			running.command(command);
		}
	}

	@Override
	public ReplicaStatus status() {
		Replica running = replica();
		return (running != null) ? running.view().status() : LogBeginnings.statusBeforeStart(this.config, indexes());
	}

	@Override
	public String toString() {
		return "log %s on node %s".formatted(name(), this.config.server().pid().value());
	}

}
