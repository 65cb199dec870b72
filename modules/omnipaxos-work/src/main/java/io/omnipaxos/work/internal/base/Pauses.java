package io.omnipaxos.work.internal.base;

import java.time.Duration;
import java.util.regex.Pattern;

import io.omnipaxos.work.RetryAfterException;
import org.jspecify.annotations.Nullable;

/** The pauses that steps choose with a {@link RetryAfterException}. */
public final class Pauses {

	/** Longer times would overflow. */
	public static final Duration LONGEST = Duration.ofDays(36_500);

	/** Polls are recognized by this stored text, which therefore must not change. */
	public static final String MESSAGE = "The next attempt follows after ";

	private static final Pattern POLL = Pattern.compile("[^ ]+: " + MESSAGE + "[^ ]+");

	private static final Pattern CHOSEN = Pattern.compile("[^ ]+: " + MESSAGE);

	private Pauses() {
	}

	/** Returns whether a stored failure is such an exception without a cause. */
	public static boolean isPoll(@Nullable String reason) {
		return reason != null && POLL.matcher(reason).matches();
	}

	/** Returns whether a stored failure is such an exception. */
	public static boolean hasChosenPause(@Nullable String reason) {
		return reason != null && CHOSEN.matcher(reason).lookingAt();
	}

}
