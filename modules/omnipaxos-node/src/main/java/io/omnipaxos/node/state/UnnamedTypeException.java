package io.omnipaxos.node.state;

/**
 * A command or an event has a type that was not named with its state. This is an error in
 * the application, and not a result of the command.
 */
final class UnnamedTypeException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	UnnamedTypeException(String message) {
		super(message);
	}

}
