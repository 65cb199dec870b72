package io.omnipaxos.node.state;

import java.time.Duration;

import io.omnipaxos.support.internal.threads.Backoff;

/**
 * How long to wait before a state is rebuilt after an error. The wait increases with each
 * consecutive error. For one thread at a time.
 */
final class ErrorPause {

	private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

	/** After this time without an error, the next one counts as the first. */
	private static final Duration QUIET = Duration.ofMinutes(10);

	private Duration next = PAUSES.first();

	/** Time of the last error by {@link System#nanoTime}, if there was one. */
	private long since = System.nanoTime();

	Duration next() {
		boolean again = System.nanoTime() - this.since < QUIET.toNanos();
		this.since = System.nanoTime();
		Duration pause = again ? this.next : PAUSES.first();
		this.next = PAUSES.after(pause);
		return pause;
	}

}
