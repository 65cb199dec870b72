package io.omnipaxos.work;

import java.lang.reflect.Type;
import java.util.function.UnaryOperator;

import io.omnipaxos.work.internal.AdvisedJob;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The only step of a job.
 *
 * @param attempts how often it is run before it fails, or zero for any number
 * @param options sets its other options
 */
record JobStep(int attempts, UnaryOperator<Steps> options) {

	/** The name is stored, so it must not change. */
	static final String NAME = "run";

	/** Returns the advice around the transaction of a job, if it has any. */
	static @Nullable AdvisedJob adviceOf(BeanMethod method) {
		JobStep job = method.job();
		return (job != null && job.options instanceof AdvisedJob advised) ? advised : null;
	}

	@Nullable Object run(Steps steps, Type result, StepCall<@Nullable Object> job) {
		Steps limited = (this.attempts > 0) ? steps.attempts(this.attempts) : steps;
		return this.options.apply(limited).<@Nullable Object>run(NAME, new TypeReference<@Nullable Object>() {

			@Override
			public Type getType() {
				return result;
			}

		}, job);
	}

}
