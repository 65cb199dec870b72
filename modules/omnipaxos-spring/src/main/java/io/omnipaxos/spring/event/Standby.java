package io.omnipaxos.spring.event;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Leaves a projection to the instance that has moved its position last, unless that one
 * is late. This only saves transactions: the position decides who processes an event. For
 * the thread of the subscription.
 */
final class Standby {

	private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/** A lag that ends the wait, because only the latest events are kept. */
	private static final int MAX_ENTRIES = 200;

	private final LongSupplier length;

	private boolean overtaken;

	/** The other instance has had its time for the events before this index. */
	private long lateBefore;

	/** Callers on this instance wait for the events before this index. */
	private final AtomicLong awaitedBefore = new AtomicLong();

	/**
	 * Creates the standby of an instance that runs the projection.
	 * @param length returns the length of the log
	 */
	Standby(LongSupplier length) {
		this.length = length;
	}

	/** Ends the waits for the events before an index. For any thread. */
	void hurryUntil(long index) {
		this.awaitedBefore.accumulateAndGet(index, Math::max);
	}

	/** Records whether another instance has moved the position before this one could. */
	void setOvertaken(boolean overtaken) {
		this.overtaken = overtaken;
	}

	/**
	 * Gives the other instance time for an event, once. The instance that runs the
	 * projection never waits.
	 * @return whether it did, so that the position has to be read again
	 */
	boolean waitsFor(long index) {
		if (!this.overtaken || index < this.lateBefore) {
			return false;
		}
		this.lateBefore = Math.max(index + 1, this.length.getAsLong());
		long end = System.nanoTime() + PATIENCE_NANOS;
		while (end - System.nanoTime() > 0 && this.length.getAsLong() - index < MAX_ENTRIES
				&& index >= this.awaitedBefore.get() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(LOOK_NANOS);
		}
		return true;
	}

}
