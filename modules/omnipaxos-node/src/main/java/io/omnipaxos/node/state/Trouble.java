package io.omnipaxos.node.state;

import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;
import io.omnipaxos.node.state.StateStatus.Condition;

/**
 * Why the state of a node is not available.
 *
 * @param condition type of the problem
 * @param message the problem, and how to fix it
 * @param cause the exception
 */
record Trouble(Condition condition, String message, Throwable cause) {

	/** Returns why the entry at an index can't be applied. */
	static Trouble at(long index, String log, RuntimeException cause) {
		if (cause instanceof UnknownToThisVersionException unknown) {
			return new Trouble(Condition.WAITING_FOR_UPGRADE,
					"Log %s has %s at index %s, %s".formatted(log, cause.getMessage(), index, unknown.wayOut()), cause);
		}
		return new Trouble(Condition.FAILED,
				"Log %s can't be applied at index %s: %s".formatted(log, index, cause.getMessage()), cause);
	}

	StateUnavailableException refusal() {
		return new StateUnavailableException(this.condition, this.message, this.cause);
	}

}
