package io.omnipaxos.node.internal.shared;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Determines how often the storage is asked for the writes of other instances: twice as
 * often as they have written lately, within limits. A single write, such as the renewal
 * of a lease, does not make an idle cluster poll faster.
 */
final class PollPace {

	private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** With its upkeep, an idle instance makes fewer than ten queries a second. */
	private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

	private static final int SAMPLES = 8;

	/** When the latest batches were found. */
	private final Deque<Long> found = new ArrayDeque<>();

	void found(int batches, long now) {
		for (int i = 0; i < Math.min(batches, SAMPLES); i++) {
			this.found.add(now);
			if (this.found.size() > SAMPLES) {
				this.found.removeFirst();
			}
		}
	}

	/** Returns the nanoseconds until the next poll. */
	long pause(long now) {
		return (this.found.size() < SAMPLES) ? MAX_NANOS
				: Math.max(MIN_NANOS, Math.min(MAX_NANOS, (now - this.found.getFirst()) / (2 * SAMPLES)));
	}

}
