package io.omnipaxos.test.internal;

import java.time.Duration;

/**
 * The system property {@code effort} multiplies the seeds, rounds and durations of tests.
 */
public final class Effort {

	private Effort() {
	}

	/** Returns the multiplier, which is 1 by default. */
	public static int factor() {
		String effort = System.getProperty("effort", "1");
		if (!effort.matches("[1-9]\\d{0,4}")) {
			throw new IllegalArgumentException("-Deffort takes a whole number from 1 to 99999, not " + effort);
		}
		return Integer.parseInt(effort);
	}

	public static int times(int count) {
		return Math.multiplyExact(count, factor());
	}

	public static Duration seconds(int seconds) {
		return Duration.ofSeconds(times(seconds));
	}

}
