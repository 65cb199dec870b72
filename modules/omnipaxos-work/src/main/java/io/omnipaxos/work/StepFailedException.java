package io.omnipaxos.work;

import java.util.List;

import io.omnipaxos.work.internal.base.Failure;
import org.jspecify.annotations.Nullable;

/**
 * A step has failed after its last attempt, or a child has failed or was cancelled. The
 * same exception is thrown whenever the method runs again, so it only has the names and
 * messages of its causes. If the method does not catch it, the workflow fails.
 *
 * @since 0.1.0
 */
public class StepFailedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String step;

	private final String failure;

	/**
	 * Creates an exception.
	 * @param step name of the step
	 * @param reason class and message of what it has thrown
	 */
	public StepFailedException(String step, String reason) {
		super("The step '%s' failed: %s".formatted(step, Failure.parse(String.valueOf(reason)).reason()));
		this.failure = String.valueOf(reason);
		this.step = step;
	}

	/** Returns the name of the step. */
	public String step() {
		return this.step;
	}

	/**
	 * Returns whether the step has thrown an exception of a class, or one that was caused
	 * by such an exception. Subclasses count, too. Classes are stored by their full
	 * names, so this is {@code false} for a class that was moved or renamed since the
	 * failure.
	 */
	public boolean isCausedBy(Class<? extends Throwable> type) {
		return causeClasses().contains(type.getName());
	}

	/**
	 * Returns the name of the class that the step or the child has thrown, or
	 * {@code null} if it has ended without an exception, as a cancelled child does.
	 */
	public @Nullable String causeClass() {
		return causeClasses().stream().findFirst().orElse(null);
	}

	/**
	 * Returns the names of all classes for which {@link #isCausedBy} is {@code true}.
	 */
	public final List<String> causeClasses() {
		return Failure.parse(this.failure).classes();
	}

}
