package io.omnipaxos.node.state;

/** A request id was already used for another command. Nothing was changed. */
public class RequestIdReusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception. */
	public RequestIdReusedException(String message) {
		super(message);
	}

}
