package io.omnipaxos.node;

import io.omnipaxos.core.AppendRefusedException;

/**
 * This node's replica of the log is not running: it was stopped, or its storage failed.
 * An append that fails with this exception was certainly not made. Reads can be sent to
 * another node. A trim or a snapshot may still complete later.
 */
public class ReplicaStoppedException extends AppendRefusedException {

	private static final long serialVersionUID = 1L;

	public ReplicaStoppedException(String message) {
		super(message);
	}

}
