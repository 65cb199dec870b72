package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.Watcher;
import io.omnipaxos.node.internal.follow.PieceListener;
import io.omnipaxos.node.internal.follow.Subscriptions;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.place.LogPlace;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Called;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.Due;
import io.omnipaxos.node.state.StateEntry.Pause;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.node.state.internal.EventPlaces;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A state on a node. Passes the log's entries to its {@link StateMachine}, on the thread
 * of a subscription, and the results to the callers on this node.
 *
 * @param <S> type of the state
 */
final class LiveState<S> implements Replicated<S>, EventPlaces, PieceListener<byte[]> {

	private static final Logger logger = LoggerFactory.getLogger(LiveState.class);

	private final CommandTypes<S> types;

	private final StateImage<S> image;

	private final DefaultReplicatedLog<byte[]> log;

	private final Comparisons comparisons;

	private final StateSnapshots<S> snapshots;

	private final Callers callers;

	private final ClusterClock clock;

	private final Submissions<S> submissions;

	private final DueCommands due;

	private final LiveEffects<S> effects;

	private final StateSize<S> size;

	private final StateProgress progress;

	private final Loading loading;

	/** For the subscription's thread, except for its time. */
	private volatile StateMachine<S> machine;

	/** End of the latest snapshot that has replaced commands. */
	private volatile long restored;

	private volatile @Nullable Subscription subscription;

	private volatile @Nullable Trouble trouble;

	private final Queries queries = new Queries(this);

	private final ErrorPause pause = new ErrorPause();

	/** For the subscription's thread. */
	private final StateEntryReader entries = new StateEntryReader();

	/**
	 * Index of the last entry whose application ended with an error. For the
	 * subscription's thread.
	 */
	private long erredAt = -1;

	LiveState(CommandTypes<S> types, StateImage<S> image, DefaultReplicatedLog<byte[]> log, PeerExchange exchange,
			long pid, Comparisons comparisons, StateSnapshots<S> snapshots, InstantSource clock) {
		this.snapshots = snapshots;
		this.comparisons = comparisons;
		this.types = types;
		this.image = image;
		this.log = log;
		this.callers = new Callers(this, types, log, pid);
		NodeId self = new NodeId(pid);
		this.clock = new ClusterClock(self, clock, exchange, () -> log.status().configuration().peersOf(self),
				log.participants().shareStorage());
		EffectNeeds needs = new EffectNeeds(this, log, this.callers, this.clock, exchange);
		this.submissions = new Submissions<>(this, types, log, this.callers, this.clock, needs);
		this.machine = image.begin();
		this.size = new StateSize<>(this, image, log.room());
		this.progress = new StateProgress(log, clock, this.clock, () -> at(0, this.size::measure).join(),
				image.history());
		this.loading = new Loading(log);
		this.due = new DueCommands(this.machine, log, this.callers, this.clock, this::subscribed);
		this.effects = new LiveEffects<>(this, types, log, needs, this.submissions);
		log.sharePauses(this.effects::pause);
		log.participants().describeState(needs.names(), () -> this.trouble != null, new AwaitedEntries(types));
	}

	void start() {
		this.due.follow(this.machine);
		Subscription applied = this.log.follow(0, this);
		this.subscription = applied;
		applied.reached(Long.MAX_VALUE).whenComplete((position, reason) -> ended(reason));
	}

	@Override
	public ReplicatedLog<?> log() {
		return this.log;
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<R> submit(Command<? super S, R> command) {
		return this.submissions.submit(command, null);
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<R> submit(String requestId, Command<? super S, R> command) {
		return this.submissions.submit(command, Objects.requireNonNull(requestId));
	}

	@Override
	public CompletableFuture<Void> submitLater(@Nullable String name, Instant time, Command<? super S, ?> command) {
		return this.submissions.submitLater(name, time, command);
	}

	@Override
	public CompletableFuture<Void> cancelLater(String name) {
		return this.submissions.cancelLater(name);
	}

	@Override
	public void onLaterFailure(Consumer<LaterFailure> listener) {
		this.due.onFailure(listener);
	}

	@Override
	public CompletableFuture<Void> keepAnswers(int requests) {
		return this.submissions.keepAnswers(requests);
	}

	@Override
	public CompletableFuture<Void> resetTime() {
		return this.submissions.resetTime();
	}

	@Nullable Trouble trouble() {
		return this.trouble;
	}

	StateProgress progress() {
		return this.progress;
	}

	StateMachine<S> machine() {
		return this.machine;
	}

	/** Returns the time of the latest command, in milliseconds of the epoch. */
	long time() {
		return this.machine.time();
	}

	/** Completes once the entries that this node had at its start are applied. */
	CompletableFuture<Long> caughtUp() {
		LogIndexes stored = this.log.indexes();
		boolean alone = this.log.status().configuration().nodes().size() == 1;
		return subscribed().reached(alone ? stored.accepted() : stored.decided());
	}

	/** The entry of a call is decided. Called on the log's thread. */
	void decided(Call<?> call, long index) {
		if (index < this.restored) {
			// A snapshot took the place of this command, or will when the listener has
			// it. A caller that has given up still takes memory.
			long taken = (index >= 0) ? index + 1 : this.log.indexes().decided();
			subscribed().read(taken, () -> {
				this.callers.answerKept(call, this.machine.answers());
				return taken;
			});
		}
	}

	@Override
	public void begin(Subscription own) {
		this.subscription = own;
		this.effects.needs().begin();
	}

	@Override
	public void onEntry(LogEntry<byte[]> entry) {
		this.comparisons.begin();
		try {
			take(entry);
		}
		catch (RuntimeException | Error ex) {
			stopped(ex);
			throw ex;
		}
	}

	@Override
	public void onSnapshot(SnapshotInput snapshot) {
		this.comparisons.begin();
		try {
			restore(snapshot);
		}
		catch (RuntimeException | Error ex) {
			// A failure of the storage is not a problem of the state.
			if (snapshot.failure() == null) {
				stopped(ex);
			}
			throw ex;
		}
	}

	/** The next entry can't be applied. */
	private void stopped(Throwable cause) {
		long next = this.machine.next();
		HeapReserve.ExhaustedException full = HeapReserve.ExhaustedException.in(cause);
		if (full != null && next > 0 && next < this.log.indexes().compacted()) {
			recover("the heap has no room for a newer snapshot next to the state", full);
		}
		else if (full != null) {
			// The application needs the heap to report this.
			this.trouble = Trouble.at(next, this.log.name(), full);
			this.machine = this.image.begin();
			this.due.follow(this.machine);
			this.log.room().dropped(this.log.name());
			fail(this.loading.trouble(next, full));
		}
		else if (cause instanceof RuntimeException reason) {
			fail(Trouble.at(next, this.log.name(), reason));
		}
		else {
			recover("applying index %s ended with an error, which is not a result".formatted(next), cause);
			if (next == this.erredAt) {
				// It may fail each time, and its callers would wait permanently.
				this.callers.giveUp("Applying index %s ends with an error each time: %s".formatted(next, cause));
			}
			this.erredAt = next;
		}
	}

	private void take(LogEntry<byte[]> entry) {
		if (entry instanceof LogEntry.Decided<byte[]> decided) {
			this.loading.next(decided.index(), decided.value().length);
			apply(decided.index(), this.entries.read(decided.value()));
			this.size.applied(decided.value().length);
		}
		else if (entry instanceof LogEntry.StopSign<byte[]> stopSign) {
			this.machine.pass(stopSign.index());
		}
		else {
			throw new IllegalStateException("its first commands were trimmed without a snapshot");
		}
	}

	private void apply(long index, StateEntry entry) {
		Scheduled scheduled = (entry instanceof Due due) ? this.machine.schedules().get(due.id()) : null;
		Answer answer = this.machine.apply(index, entry);
		this.effects.needs().taken(this.machine);
		if (answer != null) {
			this.progress.changed(this.machine.time());
		}
		if (entry instanceof Called called) {
			this.callers.answer(called.origin(), answer);
		}
		if (entry instanceof Submission submission) {
			this.comparisons.applied(submission.command());
		}
		else if (entry instanceof Due due && scheduled != null) {
			this.due.applied(due.origin(), scheduled.command(), answer);
			this.comparisons.applied(scheduled.command());
		}
		else if (entry instanceof Closed closed && closed.command() != null) {
			this.due.applied(closed.origin(), closed.command(), answer);
			this.comparisons.applied(closed.command());
		}
		else if (entry instanceof Pause pause) {
			this.log.followers().pause(pause.effect(), pause.paused());
		}
		else {
			this.comparisons.take(index, entry, () -> this.image.digest(this.machine));
		}
	}

	@Override
	public boolean isAwaited() {
		return this.callers.areWaiting();
	}

	@Override
	public void pieceTaken(long next) {
		this.size.update(this.machine);
		this.callers.tell();
		this.machine.at(next);
		this.log.followers().applied(next, this.machine.takeNews());
		this.clock.refresh();
		this.due.check();
		this.effects.needs().check(this.machine);
	}

	private void restore(SnapshotInput snapshot) {
		if (snapshot.id().base() > 0) {
			throw new IllegalStateException("its first commands were trimmed without a snapshot");
		}
		Set<String> paused = this.machine.open().paused();
		boolean replaces = this.machine.next() > 0;
		if (replaces && lacksRoomForTwo()) {
			throw new HeapReserve.ExhaustedException(0);
		}
		this.machine = this.image.readStored(snapshot, replaces ? UnaryOperator.identity() : this.loading::guard);
		this.effects.pausesChanged(paused, this.machine.open().paused());
		this.due.follow(this.machine);
		this.size.measure(this.machine);
		this.progress.restored(this.machine);
		this.restored = snapshot.id().index();
		this.effects.needs().restored(this.machine);
		this.callers.restored(this.machine.answers(), this.restored);
	}

	private boolean lacksRoomForTwo() {
		Room room = this.log.room();
		return this.image.isPlain() && room.size(this.log.name()) > room.small() && !room.fitsCopyOf(this.log.name());
	}

	/** The state can't be trusted any more, and is rebuilt from the log. */
	private void recover(String reason, Throwable cause) {
		Duration rest = this.pause.next();
		logger.error("Log {}: {}. This node rebuilds the state after {}", this.log.name(), reason, rest,
				LogLines.escape(cause));
		this.trouble = new Trouble(Condition.RECOVERING,
				"The state is being rebuilt, after %s at index %s".formatted(cause, this.machine.next()), cause);
		DaemonThread.after(rest.toMillis(), TimeUnit.MILLISECONDS).execute(this::startAnew);
	}

	private void startAnew() {
		try {
			// Closing it first keeps health from reporting a failed listener.
			subscribed().close();
			this.loading.end();
			this.machine = this.image.begin();
			this.trouble = null;
			start();
		}
		catch (RuntimeException | Error ex) {
			// For example, there may still be too little memory.
			recover("the state can't be rebuilt", ex);
		}
	}

	private void fail(Trouble reason) {
		this.trouble = reason;
		this.callers.giveUp("This node can't apply it: " + reason.message());
	}

	/** A sealed log has answered every caller, and can be read. */
	private void ended(Throwable reason) {
		this.comparisons.end();
		if (this.trouble != null || reason instanceof LogSealedException) {
			return;
		}
		Throwable failure = (reason instanceof SubscriptionEndedException) ? reason.getCause() : null;
		if (failure != null) {
			recover("the next entries can't be read", failure);
		}
		else {
			this.callers.giveUp("This node stopped before it had applied the command: " + reason.getMessage());
		}
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<R> read(Function<? super S, ? extends R> query) {
		return now((current) -> query.apply(current.state()));
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<R> readLocal(Function<? super S, ? extends R> query) {
		// On a node that has just started, this includes all stored entries.
		return at(Math.max(this.log.indexes().decided(), 0), (current) -> query.apply(current.state()));
	}

	@Override
	public <R extends @Nullable Object> CompletableFuture<R> readAfter(long index,
			Function<? super S, ? extends R> query) {
		return at(index + 1, (current) -> query.apply(current.state()));
	}

	@Override
	public CompletableFuture<Long> digest() {
		return at(0, (current) -> this.image.digest(current)
			.orElseThrow(() -> new UnsupportedOperationException("The store of this state has no digests")));
	}

	/** Waits until the state has reached an index. */
	void awaitApplied(long index) {
		at(index, StateMachine::next).join();
	}

	/**
	 * Runs a query on the state and its additional data once it has everything that was
	 * answered before on any node. Commands wait meanwhile.
	 */
	<R extends @Nullable Object> CompletableFuture<R> now(Function<StateMachine<S>, ? extends R> query) {
		return this.queries.ask((applied) -> applied.read(() -> query.apply(this.machine)));
	}

	/** Same as above, once the state has reached an index. */
	<R extends @Nullable Object> CompletableFuture<R> at(long index, Function<StateMachine<S>, ? extends R> query) {
		return this.queries.ask((applied) -> applied.read(index, () -> query.apply(this.machine.at(index))));
	}

	/**
	 * Same as above, but waits for the result, and needs the state's thread only if the
	 * state has not reached the index yet.
	 */
	<R extends @Nullable Object> R look(long index, Function<StateMachine<S>, ? extends R> query) {
		StateMachine<S> current = this.machine;
		boolean reached = this.trouble == null && current.look(StateMachine::next) >= index;
		return reached ? current.look(query) : Queries.answer(at(index, query));
	}

	@Override
	public <E> Subscription followEvents(Class<E> type, long from, EventsListener<E> listener, FollowOptions options) {
		return followEvents(Set.<Class<? extends E>>of(type), from, listener, options);
	}

	@Override
	public <E> Subscription followEvents(Set<Class<? extends E>> types, long from, EventsListener<E> listener,
			FollowOptions options) {
		types.forEach(this.types.events()::checkWanted);
		return this.log.follow(Math.max(from, 0), new EventFeed<>(this, this.types.events(), types, from, listener),
				Subscriptions.named(options, listener));
	}

	@Override
	public <E> Subscription watchEvents(Class<E> type, @Nullable String position, Watcher<E> watcher,
			FollowOptions options) {
		this.types.events().checkWanted(type);
		EventPosition first = EventPosition.parse(position);
		return this.log.follow(Math.max(first.index(), 0),
				new EventCursor<>(this, this.types.events(), type, first, watcher),
				Subscriptions.named(options.isState() ? options : options.inBackground(), watcher));
	}

	@Override
	public CompletableFuture<String> eventPosition(Class<?> type, long index) {
		this.types.events().checkWanted(type);
		return at(index,
				(machine) -> EventCursor.positionBefore(index, machine.events(), this.types.events(), type).toString());
	}

	@Override
	public CompletableFuture<LogPlace> place(Set<? extends Class<?>> types, long index) {
		return at(index, (machine) -> EventFeed.place(this.log, this.types.events(), types, machine.events(), index));
	}

	@Override
	public Set<Class<?>> events() {
		return this.types.events().classes();
	}

	@Override
	public StateEffects<S> effects() {
		return this.effects;
	}

	@Override
	public CompletableFuture<StateCopy<S>> copy() {
		return this.snapshots.copyBeside();
	}

	Subscription subscribed() {
		return Objects.requireNonNull(this.subscription, "Not started");
	}

	@Override
	public CompletableFuture<Void> takeFromOthers() {
		return new StateTransfer<>(this, this.image, this.log, this.comparisons, this.snapshots).takeFromOthers();
	}

	/** The current state is lost, and nothing more may be applied to it. */
	void lose(String reason, Throwable cause) {
		recover(reason, cause);
		subscribed().close();
	}

	/** Replaces this state by another one. For the state's thread. */
	long exchange(StateMachine<S> other) {
		this.machine = other;
		this.due.follow(other);
		this.comparisons.begunAnew();
		return other.next();
	}

	@Override
	public StateStatus status() {
		return new StateHealth(this, this.log, this.comparisons, this.clock).status();
	}

	@Override
	public String toString() {
		return "state of " + this.log;
	}

}
