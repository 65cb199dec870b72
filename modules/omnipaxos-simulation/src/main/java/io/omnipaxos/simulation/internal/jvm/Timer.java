package io.omnipaxos.simulation.internal.jvm;

import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** A task that runs at a simulated time. */
final class Timer extends FutureTask<Void> implements ScheduledFuture<Void> {

	private final SimulatedProcess process;

	private final long at;

	private final long number;

	/**
	 * Creates a timer.
	 * @param process process that has scheduled it
	 * @param task the task
	 * @param at simulated time in nanoseconds since the start
	 * @param number distinguishes timers with the same time
	 */
	Timer(SimulatedProcess process, Runnable task, long at, long number) {
		super(task, null);
		this.process = process;
		this.at = at;
		this.number = number;
	}

	SimulatedProcess process() {
		return this.process;
	}

	long at() {
		return this.at;
	}

	long number() {
		return this.number;
	}

	@Override
	public long getDelay(TimeUnit unit) {
		return unit.convert(this.at - this.process.now(), TimeUnit.NANOSECONDS);
	}

	@Override
	public int compareTo(Delayed other) {
		return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
	}

}
