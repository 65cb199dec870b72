package io.omnipaxos.node.lock;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Remaining time since this object was created. It is measured by the monotonic clock,
 * which may stop while a machine is suspended, and by the wall clock, which may be set.
 * So there are two results, for times that must not end late and for times that must not
 * end early.
 *
 * @param clock the clocks
 * @param nanos start by the monotonic clock
 * @param millis start by the wall clock
 * @param length duration in nanoseconds
 */
record Countdown(Clock clock, long nanos, long millis, long length) {

	static Countdown of(Duration length, Clock clock) {
		return new Countdown(clock, clock.nanos().getAsLong(), clock.millis().getAsLong(), length.toNanos());
	}

	/**
	 * Returns the remaining nanoseconds that are certain, as for a lease of this node:
	 * zero or less if one of the clocks shows its end.
	 */
	long rest() {
		long passed = TimeUnit.MILLISECONDS.toNanos(this.clock.millis().getAsLong() - this.millis);
		return Math.min(this.length - passed, longestRest());
	}

	/**
	 * Returns the maximum of the remaining nanoseconds, as for a time that others have to
	 * wait.
	 */
	long longestRest() {
		return this.length - (this.clock.nanos().getAsLong() - this.nanos);
	}

	/** Returns the same in milliseconds for the cluster: zero if the time has ended. */
	long restMillis() {
		return TimeUnit.NANOSECONDS.toMillis(Math.max(0, longestRest()) + 999_999);
	}

	boolean isOver() {
		return rest() <= 0;
	}

	/**
	 * The clocks of a machine.
	 *
	 * @param nanos the monotonic one, in nanoseconds
	 * @param millis the wall clock, in milliseconds
	 */
	record Clock(LongSupplier nanos, LongSupplier millis) {

		static final Clock SYSTEM = new Clock(System::nanoTime, System::currentTimeMillis);

	}

}
