package io.omnipaxos.work.internal.data;

import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/** How a work has come to an end, or to a halt. */
public enum Outcome {

	DONE, FAILED,

	/** It has undone itself after an exception. */
	UNDONE,

	/** A caller, its parent or its deadline has cancelled it. */
	CANCELLED;

	/**
	 * Begins the stored reason of a work that has undone itself, so it must not change.
	 */
	public static final String AFTER_FAILURE = "it was undone after a failure: ";

	private static final String AT_DEADLINE = AFTER_FAILURE + "java.util.concurrent.TimeoutException: The deadline of ";

	public static Outcome of(State end, @Nullable String reason) {
		return isUndone(end, reason) ? UNDONE : valueOf(end.name());
	}

	public static boolean isUndone(State state, @Nullable String reason) {
		return state == State.CANCELLED && reason != null && reason.startsWith(AFTER_FAILURE)
				&& !reason.startsWith(AT_DEADLINE);
	}

}
