package io.omnipaxos.playground.launcher;

/** Ends the launcher with a message for its user, and without a stack trace. */
final class Failure extends RuntimeException {

	private static final long serialVersionUID = 1L;

	Failure(String message) {
		super(message);
	}

}
