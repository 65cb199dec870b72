package io.omnipaxos.node.state;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The wall clock of a machine, which is changed while the monotonic clock runs evenly.
 */
public final class SetClock implements ClusterClock.MachineClock {

	private volatile Duration ahead = Duration.ZERO;

	/** Sets the clock, relative to the right time. */
	public void set(Duration wanted) {
		this.ahead = wanted;
	}

	@Override
	public Instant instant() {
		return Instant.now().plus(this.ahead);
	}

	@Override
	public long running() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
	}

}
