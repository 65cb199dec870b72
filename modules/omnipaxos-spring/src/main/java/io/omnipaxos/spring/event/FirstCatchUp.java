package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.function.LongSupplier;

import io.omnipaxos.node.SubscriptionStatus;

/**
 * The wait of a node that starts for the tables of one projection. It ends permanently
 * when they have the entries that the log had at first, or make no progress: an entry
 * that stops the projection does so on all nodes. Thread-safe.
 */
final class FirstCatchUp {

	/** Leaves time for some attempts. */
	private static final Duration WHILE_FAILING = Duration.ofSeconds(10);

	/** One call may get thousands of entries. */
	private static final Duration WHILE_BUSY = Duration.ofMinutes(1);

	private final LongSupplier clock;

	private long goal = Long.MAX_VALUE;

	private long furthest = Long.MIN_VALUE;

	private long advancedAt;

	private boolean over;

	FirstCatchUp(LongSupplier clock) {
		this.clock = clock;
	}

	/**
	 * Returns whether the node still waits.
	 * @param length length of the healthy log, with the entries that are about to be
	 * decided
	 */
	synchronized boolean isAwaited(long length, SubscriptionStatus status, Progress progress) {
		this.goal = Math.min(this.goal, length);
		boolean busy = status.condition() == SubscriptionStatus.Condition.FOLLOWING;
		long reached = Math.max(status.position(), progress.furthest());
		if (reached > this.furthest || progress.isFilling()) {
			this.furthest = reached;
			this.advancedAt = this.clock.getAsLong();
		}
		this.over |= status.position() >= this.goal
				|| this.clock.getAsLong() - this.advancedAt > (busy ? WHILE_BUSY : WHILE_FAILING).toNanos();
		return !this.over;
	}

}
