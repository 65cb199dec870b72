package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogReader;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.internal.follow.RetryingListener.HoldUp;
import io.omnipaxos.node.internal.follow.SubscriptionFeed.Step;
import io.omnipaxos.node.internal.log.DecidedTap;
import io.omnipaxos.node.internal.log.PatientLog;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.log.WaiterBudget;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.Interruptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands decided entries to a listener, on a separate thread: those decided lately as the
 * replica passes them on, all others as they are read from the storage.
 *
 * @param <T> type of the entries
 */
public final class LogSubscription<T> implements Subscription, DecidedTap {

	private static final Logger logger = LoggerFactory.getLogger(LogSubscription.class);

	private static final long PIECE_BYTES = 1 << 20;

	private static final Duration RETRY = Duration.ofSeconds(1);

	/** Not longer than a process usually has for its shutdown. */
	private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

	private static final int MAX_WAITERS = 100_000;

	private final Supplier<CompletableFuture<Long>> barriers;

	private final Consumer<LogSubscription<T>> onEnd;

	private volatile boolean closed;

	private final SubscriptionFeed feed;

	private final RetryingListener<T> listener;

	/** The listener if it is a state, or {@code null}. */
	private final @Nullable PieceListener<T> state;

	/** Whether the listener follows the state of the log. */
	private final boolean followingState;

	private final Object key = new Object();

	private final FollowOptions options;

	private final CurrentCall call = new CurrentCall();

	private volatile boolean tooFarBehind;

	private final Lateness lateness = new Lateness(this::position);

	private final WaiterBudget waiters = new WaiterBudget(MAX_WAITERS);

	private final Thread thread;

	private volatile long position;

	private volatile @Nullable ReplicaView source;

	private volatile @Nullable Throwable failure;

	/** Why the listener receives nothing more, if it has failed. */
	private volatile @Nullable HoldUp end;

	/**
	 * Creates a subscription, which is to be started.
	 * @param log name of the log
	 * @param from first index wanted
	 * @param listener what to call
	 * @param options how
	 * @param mapper makes objects of what the log holds
	 * @param barriers asks for a read barrier
	 * @param onEnd told when the subscription has ended, and again when it is closed
	 * @param threads where its thread comes from
	 */
	public LogSubscription(String log, long from, LogListener<T> listener, FollowOptions options,
			Function<LogEntry<Payload>, LogEntry<T>> mapper, Supplier<CompletableFuture<Long>> barriers,
			Consumer<LogSubscription<T>> onEnd, ThreadFactory threads) {
		this.position = from;
		this.options = options;
		this.state = (listener instanceof PieceListener<T> pieces) ? pieces : null;
		this.followingState = listener instanceof StateFollower<T>;
		this.feed = this.followingState ? SubscriptionFeed.ofEvents()
				: SubscriptionFeed.ofEntries((this.state != null) ? this.state::isAwaited : () -> true);
		this.listener = new RetryingListener<>(log, mapper, listener, Subscriptions.named(options, listener), this.feed,
				this.call, () -> view().status().connectivity().leader());
		this.barriers = barriers;
		this.onEnd = onEnd;
		this.thread = threads.newThread(this::run);
		this.thread.setName("omnipaxos-follow-" + log);
	}

	/**
	 * Starts once the replica exists and reports what is decided. A replica that has
	 * stopped may have told its subscriptions so before.
	 */
	public void start(ReplicaView view) {
		this.source = view;
		if (view.isStopped()) {
			stopped(view.stoppedException());
		}
		ReplicaStatus status = view.status();
		if (status.isStopped()) {
			sealed(status.indexes().decided());
		}
		decided(view.indexes().decided());
		if (this.state != null) {
			this.state.begin(this);
		}
		this.thread.start();
	}

	/** Ends the subscription before its start, because there will be no replica. */
	public void abandoned(ReplicaStoppedException reason) {
		stopped(reason);
		ended(reason);
	}

	private void run() {
		RuntimeException reason = new SubscriptionEndedException("The subscription is closed", null);
		try {
			follow();
		}
		// An error of the listener ends only the subscription.
		catch (Throwable ex) {
			if (ex instanceof ReplicaStoppedException stop && view().isStopped()) {
				stopped(stop);
			}
			else if (this.feed.ended() == null) {
				// First, as a caller that sees the failure may ask for its reason.
				this.end = new HoldUp(Condition.FAILED, describe(ex), Instant.now());
				this.failure = ex;
				reason = new SubscriptionEndedException("The subscription failed at index " + this.position, ex);
				tell(ex);
			}
		}
		ended(reason);
	}

	private String describe(Throwable cause) {
		return (cause instanceof StorageException unreadable)
				? "the log can't be read at index %s: %s".formatted(this.position, unreadable.getMessage())
				: "the listener threw an exception at index %s: %s".formatted(this.position, cause);
	}

	private void tell(Throwable cause) {
		if (cause instanceof StorageException) {
			logger.error("{}: the entries from index {} on can't be read, so the listener receives no more entries",
					this.thread.getName(), this.position, cause);
		}
		else {
			logger.error("{}: the listener failed at index {}, and receives no more entries", this.thread.getName(),
					this.position, LogLines.escape(cause));
		}
	}

	private void ended(RuntimeException reason) {
		this.feed.end(reason);
		this.feed.failWaiters(Objects.requireNonNull(this.feed.ended()));
		this.onEnd.accept(this);
	}

	private void follow() {
		if (this.followingState) {
			this.listener.deliver(new LogEntry.Trimmed<>(0), this.position);
		}
		while (true) {
			this.feed.answerReached(this.position);
			Step step = this.feed.next(this.position);
			// Only the listener or a query can have left the thread interrupted.
			Thread.interrupted();
			if (step == Step.END) {
				return;
			}
			if (step instanceof Step.Recent recent) {
				deliver(recent.from(), recent.entries());
			}
			else if (step instanceof Step.Stored stored) {
				deliverStored(stored.to());
			}
		}
	}

	private void deliverStored(long to) {
		if (this.followingState) {
			take(new LogEntry.Trimmed<>(to), to);
			return;
		}
		LogSource log = new PatientLog(view().stored(), this::pause);
		List<Entry> entries = log.entries(this.position, to, PIECE_BYTES);
		if (!entries.isEmpty()) {
			deliver(this.position, entries);
			return;
		}
		LogReader compacted = new LogReader(log, view()::indexes);
		Optional<SnapshotInput> snapshot = compacted.openSnapshot(this.position);
		if (this.state != null && snapshot.isPresent()) {
			deliver(snapshot.get(), this.state);
			return;
		}
		LogEntry<Payload> entry = compacted.read(this.position)
			.orElseThrow(() -> new IllegalStateException("There is no entry " + this.position));
		if (entry instanceof LogEntry.Trimmed<Payload> trimmed) {
			take(trimmed, trimmed.index());
		}
		else if (entry instanceof LogEntry.Snapshotted<Payload> snapshotted) {
			take(snapshotted, snapshotted.index());
		}
	}

	private void deliver(SnapshotInput snapshot, PieceListener<?> reader) {
		try {
			if (this.listener.give(reader::onSnapshot, snapshot, this.position)) {
				pass(snapshot.id().index());
			}
		}
		catch (RuntimeException ex) {
			// A newer snapshot may have replaced it, which is then passed on instead.
			if (!(snapshot.failure() instanceof StorageUnavailableException)) {
				throw ex;
			}
		}
	}

	private void pause(StorageUnavailableException reason) {
		logger.warn("{}: the entries from index {} on can't be read, which is tried again: {}", this.thread.getName(),
				this.position, reason.getMessage());
		this.feed.pause(RETRY, this.position);
		RuntimeException end = this.feed.ended();
		if (end != null) {
			throw end;
		}
	}

	private ReplicaView view() {
		return Objects.requireNonNull(this.source, "Not started");
	}

	private void deliver(long from, List<Entry> entries) {
		try {
			for (int i = (int) (this.position - from); i < entries.size() && this.feed.ended() == null; i++) {
				if (entries.get(i) instanceof Entry.StopSign stopSign && stopSign.goesOn()) {
					pass(from + i + 1);
				}
				else {
					take(decided(from + i, entries.get(i)), from + i + 1);
				}
			}
		}
		finally {
			if (this.state != null) {
				this.call.make(this.state::pieceTaken, this.position);
			}
		}
	}

	private static LogEntry<Payload> decided(long index, Entry entry) {
		if (entry instanceof Entry.StopSign stopSign) {
			return new LogEntry.StopSign<>(index, stopSign.next(), stopSign.metadata(), true);
		}
		return new LogEntry.Decided<>(index, ((Entry.Command) entry).payload());
	}

	private void take(LogEntry<Payload> entry, long next) {
		if (this.listener.deliver(entry, this.position)) {
			pass(next);
		}
	}

	/**
	 * Skips a change of the members: the log continues, and listeners need not know about
	 * it.
	 */
	private void pass(long next) {
		this.position = next;
		this.feed.answerReached(next);
	}

	@Override
	public void decided(long from, List<Entry> entries, long bytes) {
		this.lateness.decided(from + entries.size());
		if (!this.followingState) {
			this.feed.offer(new Step.Recent(from, entries, bytes));
		}
	}

	@Override
	public void decided(long index) {
		this.lateness.decided(index);
		this.feed.offerDecided(index, true);
	}

	/** The state of the log has applied all entries before an index. */
	void applied(long index, boolean urgent) {
		if (this.followingState) {
			this.feed.offerDecided(index, urgent);
		}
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
		return this.position;
	}

	@Override
	public SubscriptionStatus status() {
		HoldUp failed = this.end;
		HoldUp holdUp = (failed != null) ? failed : this.listener.holdUp();
		ReplicaView view = this.source;
		// An effect waits on this thread while another node runs it.
		if (holdUp.reason() == null && view != null && !this.followingState) {
			holdUp = this.call.holdUp(this.position, view.tolerance());
		}
		long decided = (view != null) ? view.indexes().decided() : 0;
		return new SubscriptionStatus(name(), this.position, 0, holdUp.condition(), holdUp.reason(), holdUp.since(),
				this.lateness.late())
			.behind(decided);
	}

	@Override
	public Optional<Throwable> failure() {
		return Optional.ofNullable(this.failure);
	}

	@Override
	public CompletableFuture<Long> reached(long position) {
		return read(position, this::position);
	}

	@Override
	public <R> CompletableFuture<R> read(Supplier<R> query) {
		CompletableFuture<R> result = new QueryFuture<>(this.thread);
		if (this.waiters.admit(result)) {
			this.feed.addQuery(result);
			CompletableFuture<Long> barrier = this.barriers.get();
			barrier.whenComplete((index, refusal) -> {
				if (refusal != null) {
					result.completeExceptionally(refusal);
				}
				else {
					this.feed.add(new QueryWaiter<>(index, query, result, this.call));
				}
			});
			// A caller that gives up no longer needs the barrier. Without a quorum,
			// nothing else would end it.
			result.whenComplete((value, failure) -> barrier.cancel(false));
		}
		return result;
	}

	@Override
	public <R> CompletableFuture<R> read(long position, Supplier<R> query) {
		CompletableFuture<R> result = new QueryFuture<>(this.thread);
		if (this.waiters.admit(result)) {
			this.feed.add(new QueryWaiter<>(position, query, result, this.call));
		}
		return result;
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
		boolean leftBehind = Thread.currentThread() != this.thread
				&& !Interruptions.joinUninterruptibly(this.thread, patience);
		if (leftBehind) {
			logger.error("{}: the listener has not returned from index {} within {}, so the subscription was"
					+ " closed without it", this.thread.getName(), this.position, patience);
		}
		if (leftBehind || this.source == null) {
			ended(reason);
		}
		this.closed = true;
		this.onEnd.accept(this);
	}

	/** Returns whether entries are kept for the listener, and says when no longer. */
	boolean keepsEntries(long decided, long limit) {
		if (!this.options.isKeepingEntries()) {
			return false;
		}
		boolean within = decided - this.position <= limit;
		if (!within && !this.tooFarBehind) {
			logger.warn(
					"{}: the listener {} is {} entries behind, and at most {} are kept for it. It will receive"
							+ " a snapshot instead of compacted entries",
					this.thread.getName(), LogLines.escape(name()), decided - this.position, limit);
		}
		this.tooFarBehind = !within;
		return within;
	}

	String name() {
		return this.listener.name();
	}

	boolean isInBackground() {
		return this.options.isInBackground();
	}

	/** Returns why the next entry has been unreadable for a time, or {@code null}. */
	public @Nullable String unreadable(Duration atLeast) {
		return this.listener.unreadable(atLeast);
	}

	/** Others may rely on what the state does. */
	boolean isPausable() {
		return this.state == null;
	}

	/** Pauses or resumes the subscription. */
	void pause(boolean paused) {
		this.listener.pause(paused);
	}

	/** Returns an identity for this subscription that does not refer to it. */
	Object key() {
		return this.key;
	}

	/** Returns whether the reason for its end is no longer of interest. */
	boolean isDismissed() {
		return this.closed;
	}

	public boolean isClosed() {
		return this.feed.ended() != null;
	}

}
