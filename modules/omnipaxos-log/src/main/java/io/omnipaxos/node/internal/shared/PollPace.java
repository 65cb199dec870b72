package io.omnipaxos.node.internal.shared;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/**
 * Determines how often the storage is asked for the writes of other instances: twice as
 * often as they have written lately without announcing it, within limits. A single write,
 * such as the renewal of a lease, does not make an idle cluster poll faster.
 */
final class PollPace {

	private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

	/** If writes are announced, a poll only makes up for a lost announcement. */
	private static final long ANNOUNCED_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long EXPECTING_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

	private static final int SAMPLES = 8;

	/** When the latest batches were found. */
	private final Deque<Long> found = new ArrayDeque<>();

	/** When the waits began that are not over. */
	private final NavigableSet<Long> waits = new ConcurrentSkipListSet<>();

	/**
	 * Has polls add at most a tenth to a wait. So one that lasts, as for a role, soon
	 * costs nothing. May be called by any thread.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void expect(CompletableFuture<?> wait, long now) {
		this.waits.add(now);
		wait.whenComplete((result, failure) -> this.waits.remove(now));
	}

	void found(int batches, long now) {
		for (int i = 0; i < Math.min(batches, SAMPLES); i++) {
			this.found.add(now);
			if (this.found.size() > SAMPLES) {
				this.found.removeFirst();
			}
		}
	}

	/**
	 * Returns the nanoseconds between a poll and the next one.
	 * @param announced whether all other instances announce their writes to this one
	 * @param instances how many instances run
	 */
	long pause(long polledAt, boolean announced, int instances) {
		Long latest = this.waits.floor(Long.MAX_VALUE);
		long waiting = (latest != null) ? Math.max(EXPECTING_NANOS, (polledAt - latest) / 10) : MAX_NANOS;
		long longest = announced ? ANNOUNCED_NANOS : Math.min(MAX_NANOS, waiting);
		long shortest = stretch(MIN_NANOS, instances);
		return (this.found.size() < SAMPLES) ? longest
				: Math.min(longest, Math.max(shortest, (polledAt - this.found.getFirst()) / (2 * SAMPLES)));
	}

	/**
	 * Doubles a pause of a busy cluster from six instances on, and triples it from nine.
	 * Every instance polls, and reads after each announcement. That could cost the
	 * database more than the appends do.
	 */
	static long stretch(long pause, int instances) {
		return pause * Math.max(1, Math.min(instances / 3, 3));
	}

}
