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

	/** Time for which any batch continues after the stop. */
	private static final Duration GRACE = Duration.ofSeconds(2);

	/**
	 * A batch that can end within this time does so, because a log in memory can't repeat
	 * it. The close of a subscription waits a second longer.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(9);

	private final AtomicLong furthest = new AtomicLong(-1);

	private volatile @Nullable Long stoppedAt;

	private volatile Batch batch = new Batch(0, 0, 0);

	private volatile boolean filling;

	/** Records that the work on the commands of a range begins. */
	void begin(long first, long last) {
		this.batch = new Batch(first, last, System.nanoTime());
	}

	/** Records that the work on a command begins. */
	void at(long index) {
		this.furthest.accumulateAndGet(index, Math::max);
	}

	/** Throws a {@link CancellationException} once no batch may continue any more. */
	void checkPatience() {
		check(PATIENCE);
	}

	/** Returns whether a stop leaves time for the commands from an index on. */
	boolean goesOn(long index) {
		Long stop = this.stoppedAt;
		long now = System.nanoTime();
		return stop == null || now - stop <= GRACE.toNanos()
				|| now - stop + this.batch.nanosFrom(index, now) <= PATIENCE.toNanos();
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
		this.stoppedAt = System.nanoTime();
	}

	/** Throws a {@link CancellationException} once that moment is over. */
	void checkRunning() {
		check(GRACE);
	}

	private void check(Duration limit) {
		Long stop = this.stoppedAt;
		if (stop != null && System.nanoTime() - stop > limit.toNanos()) {
			throw new CancellationException("The projection has stopped");
		}
	}

	private record Batch(long first, long last, long beganNanos) {

		/** Estimates the time for the rest from the pace so far. */
		double nanosFrom(long index, long now) {
			return (index > this.first)
					? (double) (now - this.beganNanos) / (index - this.first) * (this.last + 1 - index)
					: Double.POSITIVE_INFINITY;
		}

	}

}
