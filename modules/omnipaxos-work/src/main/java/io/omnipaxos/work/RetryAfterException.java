package io.omnipaxos.work;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import io.omnipaxos.work.internal.base.Pauses;
import org.jspecify.annotations.Nullable;

/**
 * A step throws this to choose the pause before its next attempt, such as the one in a
 * {@code Retry-After} header. The attempt counts against {@link Steps#attempts}.
 * <p>
 * Without a cause, the step only polls: no failure is logged, and its workflow does not
 * become stuck. With a cause, it becomes stuck four minutes after its tenth attempt.
 *
 * @since 0.1.0
 */
public class RetryAfterException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final Duration pause;

	/**
	 * Creates an exception.
	 * @param pause time until the next attempt; none if it is negative, and a hundred
	 * years at most
	 * @param cause what has failed, or {@code null}
	 */
	public RetryAfterException(Duration pause, @Nullable Throwable cause) {
		super(Pauses.MESSAGE + pause, cause);
		this.pause = Collections.min(List.of(pause.isNegative() ? Duration.ZERO : pause, Pauses.LONGEST));
	}

	/** Returns the time until the next attempt, which is not negative. */
	public final Duration pauseBeforeRetry() {
		return this.pause;
	}

}
