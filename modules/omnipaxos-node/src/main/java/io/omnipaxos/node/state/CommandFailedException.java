package io.omnipaxos.node.state;

/**
 * Replaces an exception of a command if its class has no constructor with a message, or
 * is unknown. It has the name and message of that exception.
 */
public class CommandFailedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception. */
	public CommandFailedException(String message) {
		super(message);
	}

}
