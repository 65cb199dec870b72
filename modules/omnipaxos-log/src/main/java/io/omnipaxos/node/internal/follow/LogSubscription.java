package io.omnipaxos.node.internal.follow;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.internal.follow.Delivery.StorageAccess;
import io.omnipaxos.node.internal.follow.RetryingListener.HoldUp;
import io.omnipaxos.node.internal.follow.SubscriptionFeed.Step;
import io.omnipaxos.node.internal.log.DecidedTap;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.Interruptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of a listener, from its start to its end. A {@link Watch} takes turns on the
 * threads of a pool, and any other listener has its own.
 *
 * @param <T> type of the entries
 */
public final class LogSubscription<T> implements Subscription, DecidedTap {

	private static final Logger logger = LoggerFactory.getLogger(LogSubscription.class);

	/** Not longer than a process usually has for its shutdown. */
	private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

	private final FollowedLog<T> log;

	private final long from;

	private volatile Standing standing;

	private volatile boolean closed;

	private final SubscriptionFeed feed;

	private final RetryingListener<T> listener;

	private final ListenerProfile<T> profile;

	/**
	 * Whether the application answers from this listener. Its report outlives the
	 * subscription.
	 */
	private final AtomicBoolean queried = new AtomicBoolean();

	private final CurrentCall call = new CurrentCall();

	private final KeptEntries kept;

	private final Lateness lateness = new Lateness(this::position);

	private final ListenerQueries queries;

	private final Delivery<T> delivery;

	private final Carrier carrier;

	private final WatchResources shared;

	private final CompletableFuture<Void> finished = new CompletableFuture<>();

	/** Whether this node has had all entries of the log since the subscription began. */
	private volatile boolean caughtUp;

	private volatile @Nullable ReplicaView source;

	private volatile @Nullable Throwable failure;

	/** Why the listener receives nothing more, if it has failed. */
	private volatile @Nullable HoldUp end;

	private volatile long decidedAtStart = Long.MAX_VALUE;

	/** Creates a subscription, which is to be started. */
	LogSubscription(FollowedLog<T> log, long from, ListenerProfile<T> profile, Standing standing,
			WatchResources shared) {
		this.log = log;
		this.shared = shared;
		this.from = from;
		this.standing = standing;
		this.profile = profile;
		this.queried.set(profile.options().isState());
		this.kept = new KeptEntries(this, profile);
		if (profile.isWatch()) {
			this.carrier = shared.pool().carrier(this::turnInPool, this.call, this.finished);
			this.feed = SubscriptionFeed.ofWatch(this.carrier::wake);
		}
		else {
			Thread thread = log.threads().newThread(() -> guarded(this::follow));
			thread.setName("omnipaxos-follow-" + log.name());
			this.carrier = new Carrier.OwnThread(thread);
			this.feed = profile.ownFeed();
		}
		this.listener = new RetryingListener<>(log.name(), log.mapper(), profile, this.feed, this.call,
				() -> view().status().connectivity().leader());
		this.delivery = new Delivery<>(from, profile, this.listener, this.feed, this.call, this::view,
				profile.isWatch() ? this::readInTurn : StorageAccess.DIRECT);
		this.queries = new ListenerQueries(this.feed, this.carrier, this.call);
	}

	/**
	 * Starts once the replica exists and reports what is decided. A replica that has
	 * stopped may have told its subscriptions so before.
	 */
	void start(ReplicaView view) {
		this.source = view;
		if (view.isStopped()) {
			stopped(view.stoppedException());
		}
		ReplicaStatus status = view.status();
		if (status.isStopped()) {
			sealed(status.indexes().decided());
		}
		this.decidedAtStart = view.indexes().decided();
		decided(this.decidedAtStart);
		PieceListener<T> state = this.profile.state();
		if (state != null) {
			state.begin(this);
		}
		this.carrier.start();
	}

	/** Ends the subscription before its start, because there will be no replica. */
	public void abandoned(ReplicaStoppedException reason) {
		stopped(reason);
		finish(reason);
	}

	boolean needsLength() {
		return this.kept.needsLength();
	}

	/** Returns whether the listener wants an index that this node has not reached. */
	boolean isAheadOf(ReplicaView view) {
		return this.profile.presumedLength(this.from) > view.indexes().decided();
	}

	/** Takes the length that the log had at some time after the subscription began. */
	void logHas(long length) {
		this.kept.logHas(length);
		this.caughtUp = true;
		this.carrier.wake();
		if (this.from > length && !isWatch()) {
			logger
				.warn("{} follows from index {}, but the log has only {} entries, so it will skip the next {}. If that"
						+ " index was stored before a restore or an empty start, it is wrong. Use a watch with a stored"
						+ " position, which notices that", this, this.from, length, this.from - length);
		}
	}

	/**
	 * Takes all steps on the subscription's own thread, so that none is due afterwards.
	 */
	private boolean follow() {
		if (followsState()) {
			this.listener.deliver(new LogEntry.Trimmed<>(0), position());
		}
		while (!isClosed()) {
			this.feed.answerReached(position());
			this.delivery.take(this.feed.next(position()));
		}
		this.feed.answerReached(position());
		return false;
	}

	private boolean turnInPool() {
		try {
			return guarded(this::turn);
		}
		finally {
			this.shared.reads().turnEnded(this.carrier);
		}
	}

	/** Takes one step of a watch, and returns whether another one is due. */
	private boolean turn() {
		if (!this.delivery.isProven()) {
			if (isClosed() || (!this.caughtUp && isAheadOf(view())) || !this.delivery.prove()) {
				return false;
			}
		}
		this.feed.answerReached(position());
		Step step = this.feed.poll(position());
		return (step == null || tryTake(step)) && this.feed.hasStep(position());
	}

	/** Returns false if the watch is woken when it may try again. */
	private boolean tryTake(Step step) {
		LogIndexes indexes = view().indexes();
		if (this.profile.needsSnapshotBudget() && step instanceof Step.Stored && position() < indexes.compacted()) {
			return this.shared.snapshots().tryRun(this.carrier, indexes.snapshotSize(), () -> this.delivery.take(step));
		}
		return this.delivery.take(step);
	}

	private <R> @Nullable R readInTurn(Supplier<R> read) {
		return this.call.<@Nullable R>awaitNode(() -> this.shared.reads().tryRun(this.carrier, read));
	}

	/** Takes steps, and finishes the subscription if it has failed or ended. */
	private boolean guarded(BooleanSupplier steps) {
		boolean due = false;
		try {
			due = steps.getAsBoolean();
		}
		// An error of the listener ends only the subscription.
		catch (Throwable ex) {
			failed(ex);
		}
		RuntimeException reason = this.feed.ended();
		if (reason != null) {
			finish(reason);
		}
		return due;
	}

	private void failed(Throwable cause) {
		if (cause instanceof ReplicaStoppedException stop && view().isStopped()) {
			stopped(stop);
		}
		else if (!isClosed()) {
			if (this.standing == Standing.TASK && WebStacks.include(cause)) {
				this.standing = Standing.GUEST;
			}
			// First, as a caller that sees the failure may ask for its reason.
			this.end = new HoldUp(Condition.FAILED, describe(cause), Instant.now());
			this.failure = cause;
			tell(cause);
			this.feed.end((cause instanceof UnknownPositionException unknown) ? unknown
					: new SubscriptionEndedException("The subscription failed at index " + position(), cause));
		}
		else if (!cause.equals(this.feed.ended()) && !(cause instanceof CancellationException)) {
			tell(cause);
		}
	}

	private String describe(Throwable cause) {
		if (cause instanceof UnknownPositionException) {
			return String.valueOf(cause.getMessage());
		}
		return (cause instanceof StorageException unreadable)
				? "the log can't be read at index %s: %s".formatted(position(), unreadable.getMessage())
				: "the listener threw an exception at index %s: %s".formatted(position(), cause);
	}

	private void tell(Throwable cause) {
		boolean ofClient = cause instanceof UncheckedIOException || cause instanceof UnknownPositionException;
		if (isWatch() && this.standing == Standing.GUEST && ofClient) {
			logger.info("{} has ended: {}", this, LogLines.escape(describe(cause)));
		}
		else if (isClosed()) {
			logger.warn("{} failed while it was ending: {}", this, LogLines.escape(describe(cause)));
		}
		else if (cause instanceof StorageException) {
			logger.error("{} receives no more entries, because the entries from index {} on can't be read", this,
					position(), cause);
		}
		else {
			logger.error("{} failed at index {}, and receives no more entries", this, position(),
					LogLines.escape(cause));
		}
	}

	private void finish(RuntimeException reason) {
		this.feed.end(reason);
		this.shared.snapshots().forget(this.carrier);
		this.shared.reads().forget(this.carrier);
		this.feed.failWaiters(Objects.requireNonNull(this.feed.ended()));
		this.log.onEnd().accept(this);
		failure().ifPresentOrElse(this.finished::completeExceptionally, () -> this.finished.complete(null));
	}

	@Override
	public CompletableFuture<Void> ended() {
		return this.finished.copy();
	}

	private ReplicaView view() {
		return Objects.requireNonNull(this.source, "Not started");
	}

	@Override
	public void decided(long from, List<Entry> entries, long bytes) {
		this.lateness.decided(from + entries.size());
		if (!this.profile.readsEvents()) {
			this.feed.offer(new Step.Recent(from, entries, bytes));
		}
		else if (isWatch()) {
			// It waits for the state itself, whose thread could not wake thousands.
			this.feed.offerDecided(from + entries.size(), true);
		}
	}

	@Override
	public void decided(long index) {
		this.lateness.decided(index);
		this.feed.offerDecided(index, true);
	}

	/** The state of the log has applied all entries before an index. */
	void applied(long index, boolean urgent) {
		this.feed.offerDecided(index, urgent);
	}

	/** Returns whether the state has to report what it has applied. */
	boolean followsState() {
		return this.profile.follower() != null;
	}

	@Override
	public void sealed(long length) {
		this.feed.offerEnd(length);
	}

	@Override
	public void stopped(ReplicaStoppedException reason) {
		if (this.feed.ended() == null) {
			this.failure = reason;
			this.feed.end(reason);
		}
	}

	@Override
	public long position() {
		return this.delivery.position();
	}

	@Override
	public SubscriptionStatus status() {
		HoldUp failed = this.end;
		HoldUp holdUp = (failed != null) ? failed : this.listener.holdUp();
		ReplicaView view = this.source;
		// An effect waits on this thread while another node runs it.
		if (holdUp.reason() == null && view != null && !followsState()) {
			holdUp = this.call.holdUp(position(), view.tolerance());
		}
		long decided = (view != null) ? view.indexes().decided() : 0;
		return new SubscriptionStatus(name(), position(), 0, holdUp.condition(), holdUp.reason(), holdUp.since(),
				this.lateness.late())
			.behind(decided);
	}

	@Override
	public Optional<Throwable> failure() {
		return Optional.ofNullable(this.failure);
	}

	@Override
	public CompletableFuture<Long> reached(long position) {
		return this.queries.at(position, this::position);
	}

	@Override
	public <R> CompletableFuture<R> read(Supplier<R> query) {
		this.queried.setOpaque(true);
		return this.queries.after(this.log.barriers(), query);
	}

	@Override
	public <R> CompletableFuture<R> read(long position, Supplier<R> query) {
		this.queried.setOpaque(true);
		return this.queries.at(position, query);
	}

	@Override
	public void close() {
		close(CLOSE_PATIENCE);
	}

	/**
	 * The listener may wait for this method to return, for example if it ends the
	 * process.
	 */
	void close(Duration patience) {
		SubscriptionEndedException reason = new SubscriptionEndedException("The subscription is closed", null);
		this.feed.end(reason);
		boolean leftBehind = this.carrier instanceof Carrier.OwnThread own && !own.isCaller()
				&& !Interruptions.joinUninterruptibly(own.thread(), patience);
		if (leftBehind) {
			logger.error("{} has not returned from index {} within {}, so the subscription was" + " closed without it",
					this, position(), patience);
		}
		if (leftBehind || this.source == null) {
			finish(reason);
		}
		this.closed = true;
		this.log.onEnd().accept(this);
	}

	/** Returns the first index to keep for the listener, or {@link Long#MAX_VALUE}. */
	long keptFrom(long decided, long limit) {
		return this.profile.options().isKeepingEntries() ? this.kept.from(decided, limit) : Long.MAX_VALUE;
	}

	String name() {
		return this.listener.name();
	}

	boolean hasCheckpoint() {
		return this.profile.checkpoint() != null;
	}

	long from() {
		return this.from;
	}

	Standing standing() {
		return this.standing;
	}

	/** Returns whether it lacks entries that were decided before it began. */
	boolean isCatchingUp() {
		return position() < this.decidedAtStart;
	}

	ListenerReport report() {
		SubscriptionStatus status = status();
		long replayed = this.delivery.isLive() ? Long.MAX_VALUE : status.position();
		return new ListenerReport(status, this.standing, this.from, this.profile.options().isState(), replays(),
				replayed, this.end != null, this.queried::get);
	}

	/** Returns whether it is a watch, of which a node may have thousands. */
	public boolean isOneOfMany() {
		return isWatch() && this.standing != Standing.STATE;
	}

	boolean isWatch() {
		return this.profile.isWatch();
	}

	/** Returns whether the listener would need the whole log again after a restart. */
	boolean replays() {
		return this.from == 0 && !isInBackground();
	}

	boolean isInBackground() {
		return this.profile.options().isInBackground();
	}

	/** Returns why the next entry has been unreadable for a time, or {@code null}. */
	public @Nullable String unreadable(Duration atLeast) {
		return this.listener.unreadable(atLeast);
	}

	/** Others may rely on what the state does. */
	boolean isPausable() {
		return this.profile.state() == null;
	}

	/** Pauses or resumes the subscription. */
	void pause(boolean paused) {
		this.listener.pause(paused);
	}

	/** Returns an identity for this subscription that does not refer to it. */
	Object key() {
		return this.queried;
	}

	/** Returns whether the reason for its end is no longer of interest. */
	boolean isDismissed() {
		return this.closed;
	}

	public boolean isClosed() {
		return this.feed.ended() != null;
	}

	/** Begins a sentence in a log line. */
	@Override
	public String toString() {
		return "Log %s: the listener %s".formatted(this.log.name(), LogLines.escape(name()));
	}

}
