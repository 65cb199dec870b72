package io.omnipaxos.work;

import java.util.Map;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * Makes the steps of a workflow part of the trace in which it was started, on whichever
 * node they run. Refuses those that can't work where they are called.
 *
 * @since 0.1.0
 */
public interface StepTracing {

	/** Traces nothing. */
	StepTracing NONE = new StepTracing() {
	};

	/**
	 * Called when a workflow is started.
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
	 * Calls a step.
	 * @param trace what was returned when the workflow was started
	 */
	default <T extends @Nullable Object> T step(String id, String method, String step, Map<String, String> trace,
			Callable<T> call) throws Exception {
		return call.call();
	}

}
