package io.omnipaxos.node;

import io.omnipaxos.core.AppendRefusedException;

/**
 * This node was told to {@linkplain OmniPaxosNode#refuseWrites take no writes}, and the
 * message says why. The entry or command is certainly not in the log. Reads work as
 * before.
 */
public class WritesRefusedException extends AppendRefusedException {

	private static final long serialVersionUID = 1L;

	public WritesRefusedException(String message) {
		super(message);
	}

}
