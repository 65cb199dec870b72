package io.omnipaxos.work.internal.data;

/** Tells the nodes of what they have to do. */
public sealed interface WorkEvent {

	/** A worker has got a work. */
	record Assigned(String id, long worker, long turn) implements WorkEvent {
	}

	/** A worker has come or gone, and others may have got its works. */
	record WorkersChanged() implements WorkEvent {
	}

	/** A work is done, has failed or was cancelled. */
	record Ended(String id) implements WorkEvent {
	}

	/** A work has published a value. */
	record Published(String id) implements WorkEvent {
	}

}
