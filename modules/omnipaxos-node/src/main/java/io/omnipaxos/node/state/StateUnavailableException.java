package io.omnipaxos.node.state;

import io.omnipaxos.node.state.StateStatus.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The state is not available on this node, for the reason given: it is being rebuilt, for
 * example, or waits for an upgrade. The request was certainly not executed. Other nodes
 * may be able to execute it.
 */
public class StateUnavailableException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final @Nullable Condition condition;

	/** Creates an exception. */
	public StateUnavailableException(String message, @Nullable Throwable cause) {
		this(null, message, cause);
	}

	StateUnavailableException(@Nullable Condition condition, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.condition = condition;
	}

	/**
	 * Returns the condition of this node's state, or {@code null} if it is not the
	 * reason.
	 */
	public @Nullable Condition condition() {
		return this.condition;
	}

}
