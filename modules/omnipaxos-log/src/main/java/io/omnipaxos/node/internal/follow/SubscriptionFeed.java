package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.node.internal.log.IndexWaiters;
import io.omnipaxos.node.internal.log.IndexWaiters.Waiter;
import org.jspecify.annotations.Nullable;

/**
 * Connects a replica's thread to a subscription's: holds the entries decided last, and
 * the callers that wait for the subscription. Thread-safe.
 * <p>
 * Its size is limited: what does not fit is read from the storage later.
 */
final class SubscriptionFeed {

	private static final long MAX_RECENT_BYTES = 4 << 20;

	/** Thousands of watches may lag at once. */
	private static final long MAX_RECENT_BYTES_OF_WATCH = 32 << 10;

	private static final Duration REST = Duration.ofMillis(1);

	/** Commands without events only move the position of a listener. */
	private static final Duration REST_WITHOUT_EVENTS = Duration.ofMillis(20);

	private final Lock lock = new ReentrantLock();

	private final Condition changed = this.lock.newCondition();

	/** In the order of the log, possibly with gaps. */
	private final Queue<Step.Recent> recent = new ArrayDeque<>();

	private long recentBytes;

	private volatile long decided;

	private final BooleanSupplier awaited;

	private final Duration rest;

	private final long maxRecentBytes;

	private final Runnable wake;

	/** Whether the subscription's thread lets entries accumulate for a moment. */
	private boolean resting;

	private final IndexWaiters waiters = new IndexWaiters();

	/**
	 * Queries without an answer: without a quorum, they have no index to wait for yet.
	 */
	private final Set<CompletableFuture<?>> queries = ConcurrentHashMap.newKeySet();

	private volatile long firstAwaited = Long.MAX_VALUE;

	private volatile @Nullable RuntimeException ended;

	/** Why a caller that waits for an index above {@code heldUpAt} gets an error. */
	private @Nullable RuntimeException heldUp;

	private long heldUpAt;

	/**
	 * Creates a feed.
	 * @param awaited tells whether a caller waits for the listener's next step
	 * @param rest how long entries may accumulate while no caller waits
	 */
	SubscriptionFeed(BooleanSupplier awaited, Duration rest) {
		this(awaited, rest, MAX_RECENT_BYTES, () -> {
		});
	}

	private SubscriptionFeed(BooleanSupplier awaited, Duration rest, long maxRecentBytes, Runnable wake) {
		this.maxRecentBytes = maxRecentBytes;
		this.wake = wake;
		this.awaited = awaited;
		this.rest = rest;
	}

	/** Creates the feed of a listener that reads the log. */
	static SubscriptionFeed ofEntries(BooleanSupplier awaited) {
		return new SubscriptionFeed(awaited, REST);
	}

	/** Creates the feed of a listener that takes the events of a state. */
	static SubscriptionFeed ofEvents() {
		return new SubscriptionFeed(() -> false, REST_WITHOUT_EVENTS);
	}

	/** Creates the feed of a watch, which is woken to {@link #poll} it. */
	static SubscriptionFeed ofWatch(Runnable wake) {
		return new SubscriptionFeed(() -> true, Duration.ZERO, MAX_RECENT_BYTES_OF_WATCH, wake);
	}

	private void signal() {
		this.changed.signal();
		this.wake.run();
	}

	void offer(Step.Recent entries) {
		this.lock.lock();
		try {
			this.decided = Math.max(this.decided, entries.end());
			boolean fits = this.recent.isEmpty() || this.recentBytes + entries.bytes() <= this.maxRecentBytes;
			if (fits && this.ended == null) {
				this.recent.add(entries);
				this.recentBytes += entries.bytes();
			}
			if (!this.resting || isAwaited()) {
				signal();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Offers entries that are read elsewhere.
	 * @param urgent whether they may have something for the listener
	 */
	void offerDecided(long index, boolean urgent) {
		this.lock.lock();
		try {
			this.decided = Math.max(this.decided, index);
			if (urgent || !this.resting || isAwaited()) {
				signal();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/** The log has ended: a caller that waits for a later index gets an error. */
	void offerEnd(long length) {
		this.lock.lock();
		try {
			this.waiters.endAt(length);
			this.firstAwaited = this.waiters.first();
			signal();
		}
		finally {
			this.lock.unlock();
		}
	}

	void add(Waiter waiter) {
		RuntimeException reason;
		this.lock.lock();
		try {
			reason = (this.ended == null && waiter.index() > this.heldUpAt) ? this.heldUp : this.ended;
			if (reason == null) {
				this.waiters.add(waiter);
				this.firstAwaited = this.waiters.first();
				signal();
			}
		}
		finally {
			this.lock.unlock();
		}
		if (reason != null) {
			waiter.failed(reason);
		}
	}

	/** Fails the result of a query if the feed ends before the result is available. */
	void addQuery(CompletableFuture<?> query) {
		this.queries.add(query);
		query.whenComplete((result, failure) -> this.queries.remove(query));
		RuntimeException reason = this.ended;
		if (reason != null) {
			query.completeExceptionally(reason);
		}
	}

	/** Returns a caller to be answered, or {@code null}. Fast if there is none. */
	@Nullable Waiter pollReached(long position) {
		if (this.firstAwaited > position) {
			return null;
		}
		this.lock.lock();
		try {
			Waiter waiter = this.waiters.poll(position);
			this.firstAwaited = this.waiters.first();
			return waiter;
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Returns what there is to do at a position, or {@code null}. */
	@Nullable Step poll(long position) {
		this.lock.lock();
		try {
			return (this.ended != null) ? Step.END : stepAt(position);
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Returns whether {@link #poll} has a step. */
	boolean hasStep(long position) {
		return position < this.decided || this.firstAwaited <= position || this.ended != null;
	}

	/** Waits until there is something to do at a position, and returns it. */
	Step next(long position) {
		this.lock.lock();
		try {
			boolean mayRest = !isAwaited();
			while (true) {
				Step step = (this.ended != null) ? Step.END : stepAt(position);
				if (step != null) {
					return step;
				}
				if (mayRest) {
					mayRest = false;
					rest();
				}
				else {
					// The interrupt was meant for the listener, and comes too late.
					this.changed.awaitUninterruptibly();
				}
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Readers wait for an index, and other callers for the listener's next step. */
	private boolean isAwaited() {
		return this.firstAwaited < Long.MAX_VALUE || this.awaited.getAsBoolean();
	}

	/** Lets entries accumulate for a moment. */
	private void rest() {
		this.resting = true;
		try {
			this.changed.awaitNanos(this.rest.toNanos());
		}
		catch (InterruptedException ex) {
			// The interrupt was meant for the listener, and comes too late.
			return;
		}
		finally {
			this.resting = false;
		}
	}

	/** Answers all callers that wait for this position or an earlier one. */
	void answerReached(long position) {
		Waiter waiter = pollReached(position);
		while (waiter != null) {
			waiter.answer(position);
			waiter = pollReached(position);
		}
	}

	/**
	 * Waits for the given time, or until the feed has ended. Callers that wait for this
	 * position or an earlier one are answered meanwhile.
	 */
	void pause(Duration time, long position) {
		long end = System.nanoTime() + time.toNanos();
		long left = time.toNanos();
		while (this.ended == null && left > 0) {
			answerReached(position);
			// Only the listener or a query can have left the thread interrupted.
			Thread.interrupted();
			awaitChange(left, position);
			left = end - System.nanoTime();
		}
	}

	private void awaitChange(long nanos, long position) {
		this.lock.lock();
		try {
			if (this.ended == null && this.firstAwaited > position) {
				this.changed.awaitNanos(nanos);
			}
		}
		catch (InterruptedException ex) {
			// See above: the caller checks how much time is left.
			return;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Refuses callers that wait for a later position: it may take long until that is
	 * reached.
	 * @param reason message of their exception
	 */
	void holdUp(RuntimeException reason, long position) {
		List<Waiter> present = new ArrayList<>();
		this.lock.lock();
		try {
			this.heldUp = reason;
			this.heldUpAt = position;
			// Later callers with an index that has been reached are not refused.
			for (Waiter waiter = this.waiters.poll(); waiter != null; waiter = this.waiters.poll()) {
				present.add(waiter);
			}
			this.firstAwaited = Long.MAX_VALUE;
		}
		finally {
			this.lock.unlock();
		}
		for (Waiter waiter : present) {
			if (waiter.index() <= position) {
				waiter.reached(position);
			}
			else {
				waiter.failed(reason);
			}
		}
	}

	/** Allows callers to wait again. */
	void goOn() {
		this.lock.lock();
		try {
			this.heldUp = null;
		}
		finally {
			this.lock.unlock();
		}
	}

	private @Nullable Step stepAt(long position) {
		while (!this.recent.isEmpty() && this.recent.element().end() <= position) {
			this.recentBytes -= this.recent.remove().bytes();
		}
		Step.Recent head = this.recent.peek();
		if (head != null && head.from() <= position) {
			this.recentBytes -= this.recent.remove().bytes();
			return head;
		}
		if (position < this.decided) {
			return new Step.Stored((head != null) ? head.from() : this.decided);
		}
		return (this.firstAwaited <= position) ? Step.ANSWER : null;
	}

	/** Ends the feed, for the first reason given. */
	void end(RuntimeException reason) {
		this.lock.lock();
		try {
			if (this.ended == null) {
				this.ended = reason;
				this.recent.clear();
			}
			signal();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Returns why it ended, or {@code null} while it has not. */
	@Nullable RuntimeException ended() {
		return this.ended;
	}

	/** Tells every waiting caller that the feed has ended. */
	void failWaiters(RuntimeException reason) {
		Waiter waiter = pollAny();
		while (waiter != null) {
			waiter.failed(reason);
			waiter = pollAny();
		}
		this.queries.forEach((query) -> query.completeExceptionally(reason));
	}

	private @Nullable Waiter pollAny() {
		this.lock.lock();
		try {
			return this.waiters.poll();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** What a subscription's thread does next. */
	sealed interface Step {

		/** Ends. */
		Step END = new Mark();

		/** Answers callers that wait. */
		Step ANSWER = new Mark();

		/**
		 * Passes on entries that were decided recently; the listener may already have
		 * some of them.
		 *
		 * @param from index of the first
		 * @param entries entries
		 * @param bytes their size
		 */
		record Recent(long from, List<Entry> entries, long bytes) implements Step {

			long end() {
				return this.from + this.entries.size();
			}

		}

		/**
		 * Reads from the storage.
		 *
		 * @param to index before which to stop
		 */
		record Stored(long to) implements Step {
		}

		/** A class, because it is compared by identity. */
		final class Mark implements Step {

		}

	}

}
