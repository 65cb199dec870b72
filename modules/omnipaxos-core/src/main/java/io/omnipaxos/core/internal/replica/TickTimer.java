package io.omnipaxos.core.internal.replica;

/** Fires after a fixed number of ticks. */
public final class TickTimer {

	private final int period;

	private int elapsed;

	public TickTimer(int period) {
		this.period = period;
	}

	/** Counts a tick and returns whether the period is over. */
	public boolean tick() {
		this.elapsed++;
		if (this.elapsed < this.period) {
			return false;
		}
		this.elapsed = 0;
		return true;
	}

	/** Returns the number of ticks until the period is over. */
	public int left() {
		return this.period - this.elapsed;
	}

}
