package io.omnipaxos.node.health;

import io.omnipaxos.node.WritesRefusedException;

/**
 * This node takes no writes, because another cluster of its name has, or had, data that
 * this one lacks. The message says what was found, and how to continue. The entry or
 * command is certainly not in the log.
 */
public final class MissingDataException extends WritesRefusedException {

	private static final long serialVersionUID = 1L;

	private final HealthCode code;

	/** Creates an exception whose message is the text of a reason. */
	public MissingDataException(HealthReason reason) {
		super(reason.text());
		this.code = reason.code();
	}

	/** Returns the code that health reports meanwhile. */
	public HealthCode code() {
		return this.code;
	}

}
