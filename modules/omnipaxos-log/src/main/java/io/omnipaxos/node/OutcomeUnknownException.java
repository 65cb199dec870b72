package io.omnipaxos.node;

/**
 * This node does not know whether an entry was appended: it stopped after the entry had
 * been proposed, or its storage was restored from a copy. The entry may be decided, now
 * or later.
 */
public class OutcomeUnknownException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public OutcomeUnknownException(String message) {
		super(message);
	}

}
