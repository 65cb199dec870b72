package io.omnipaxos.work.internal.data;

import java.util.List;

import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.internal.base.Texts;
import org.jspecify.annotations.Nullable;

/**
 * An exception of a step or a method, as it is stored for operators. No run depends on
 * it.
 *
 * @param step name of the step, or {@code Work.METHOD}
 * @param attempt number of the step's attempt, or zero for the method
 * @param millis how long the attempt took
 * @param instance name of the instance, which may have ended since
 * @param messages classes and messages of the exception and its causes
 * @param stack key of its {@link StackTrace}
 * @param failedStep the step whose failure the method has passed on, or {@code null}
 */
public record Incident(String step, int attempt, long millis, String instance, List<String> messages, String stack,
		@Nullable String failedStep) {

	private static final int MAX_MESSAGE = 400;

	/** About what the numbers and the names of the fields take. */
	private static final int OVERHEAD = 150;

	/** Describes an exception, which is followed by its causes. */
	public static Incident of(String step, int attempt, long millis, String instance, List<Throwable> causes,
			StackTrace stack) {
		String failedStep = (causes.get(causes.size() - 1) instanceof StepFailedException failure)
				? Texts.cut(String.valueOf(failure.step()), MAX_MESSAGE) : null;
		return new Incident(step, attempt, millis, instance,
				causes.stream().map((cause) -> Texts.cut(cause.toString(), MAX_MESSAGE)).toList(), stack.key(),
				failedStep);
	}

	/** Returns the class and message of the root cause. */
	public String root() {
		return this.messages.get(this.messages.size() - 1);
	}

	/** Returns whether a stored failure tells of this exception. */
	public boolean explains(@Nullable String reason) {
		return reason != null && reason.contains(this.messages.get(0));
	}

	int length() {
		return OVERHEAD + this.step.length() + this.instance.length()
				+ this.messages.stream().mapToInt(String::length).sum();
	}

}
