package io.omnipaxos.work.internal.run;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Keeps the retries of a backlog from burying all other warnings. Thread-safe. */
final class RetryWarnings {

	private static final Logger logger = LoggerFactory.getLogger(Attempt.class);

	private static final int IN_A_MINUTE = 50;

	/** By the names of the methods. */
	private final Map<String, Minute> minutes = new HashMap<>();

	/**
	 * Counts a failed attempt that will be repeated, and returns the level of its line.
	 */
	synchronized Level next(String method, long nanos) {
		int failures = this.minutes
			.merge(method, new Minute(nanos, 1), (last, first) -> (nanos - last.began() < TimeUnit.MINUTES.toNanos(1))
					? new Minute(last.began(), last.failures() + 1) : first)
			.failures();
		if (failures == IN_A_MINUTE + 1) {
			logger.warn("More than {} attempts of {} have failed in this minute. The others are logged at DEBUG, and"
					+ " the console groups them by cause", IN_A_MINUTE, method);
		}
		return (failures <= IN_A_MINUTE) ? Level.WARN : Level.DEBUG;
	}

	private record Minute(long began, int failures) {
	}

}
