package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Follows a projection from call to call, so that a long batch neither looks like a
 * standstill, nor delays a stop. Thread-safe.
 */
final class Progress {

	/** An ordinary batch still commits, because a log in memory can't repeat it. */
	private static final Duration GRACE = Duration.ofSeconds(2);

	private final AtomicLong furthest = new AtomicLong(-1);

	private volatile @Nullable Long deadline;

	private volatile boolean filling;

	/** Records that the work on a command begins, unless the projection has stopped. */
	void at(long index) {
		checkRunning();
		this.furthest.accumulateAndGet(index, Math::max);
	}

	/** Returns the highest index so far, which a repeated attempt does not raise. */
	long furthest() {
		return this.furthest.get();
	}

	/** Runs the one call that fills the tables from a copy, which may take any time. */
	boolean fill(BooleanSupplier call) {
		checkRunning();
		this.filling = true;
		try {
			return call.getAsBoolean();
		}
		finally {
			this.filling = false;
		}
	}

	boolean isFilling() {
		return this.filling;
	}

	/** Gives the current batch a moment to end. */
	void stop() {
		this.deadline = System.nanoTime() + GRACE.toNanos();
	}

	/** Throws a {@link CancellationException} once that moment is over. */
	void checkRunning() {
		Long end = this.deadline;
		if (end != null && System.nanoTime() - end > 0) {
			throw new CancellationException("The projection has stopped");
		}
	}

}
