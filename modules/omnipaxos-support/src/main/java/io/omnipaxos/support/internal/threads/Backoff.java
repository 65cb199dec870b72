package io.omnipaxos.support.internal.threads;

import java.time.Duration;

/**
 * Pauses between attempts at something that fails: each is twice as long as the one
 * before, up to the longest.
 *
 * @param first first pause
 * @param longest longest pause
 */
public record Backoff(Duration first, Duration longest) {

	/** Returns the pause that follows another one. */
	public Duration after(Duration pause) {
		// Doubling the longest pause may overflow.
		return (pause.compareTo(this.longest.dividedBy(2)) < 0) ? pause.multipliedBy(2) : this.longest;
	}

}
