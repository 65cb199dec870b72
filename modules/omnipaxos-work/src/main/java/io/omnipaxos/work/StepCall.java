package io.omnipaxos.work;

import org.jspecify.annotations.Nullable;

/**
 * The body of a step that returns a result.
 *
 * @param <R> type of the result
 * @since 0.1.0
 */
@FunctionalInterface
public interface StepCall<R extends @Nullable Object> {

	/**
	 * Runs the step.
	 * @param key text of 36 characters that no other step has, and that stays the same
	 * when this one is run again: the idempotency key for a call of another service
	 */
	R run(String key) throws Exception;

}
