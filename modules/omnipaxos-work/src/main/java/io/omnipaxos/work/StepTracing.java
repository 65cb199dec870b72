package io.omnipaxos.work;

import java.util.Map;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * Makes the steps of a workflow part of the trace in which it was started, on whichever
 * node they run. Refuses those that can't work where they are called.
 * <p>
 * With Spring Boot, every bean of this type is used, in its order. So a bean can pass a
 * tenant or the name of a user to jobs and steps. Called by any thread.
 *
 * @since 0.1.0
 */
public interface StepTracing {

	/** Traces nothing. */
	StepTracing NONE = new StepTracing() {
	};

	/**
	 * Called when a workflow is started, on the thread that starts it. A child gets the
	 * values of its parent instead, and {@link Steps#restart} drops them.
	 * @return what identifies the current trace, which is stored with the workflow
	 */
	default Map<String, String> start(String id, String method) {
		return Map.of();
	}

	/** Returns why a step can't be called on this thread now, or {@code null}. */
	default @Nullable String refusal(String step) {
		return null;
	}

	/**
	 * Calls a step or a job, outside of its transaction and its advice.
	 * @param trace what was returned when the workflow was started, also by other beans
	 */
	default <T extends @Nullable Object> T step(String id, String method, String step, Map<String, String> trace,
			Callable<T> call) throws Exception {
		return call.call();
	}

}
