package io.omnipaxos.node;

import io.omnipaxos.core.AppendRefusedException;

/**
 * For two election timeouts, this node has had neither a leader nor enough other nodes to
 * elect one. The request was certainly not executed. A node on the other side of a broken
 * link may be able to execute it. Only nodes that are
 * {@linkplain OmniPaxosNode.Builder#refuseWithoutQuorum() configured to} refuse requests
 * do so. On others, requests wait.
 * <p>
 * In the mode {@code database}, it is also thrown during a long outage if the logs get
 * their connections from the application's pool, as waiting requests could hold them all.
 */
public class NoQuorumException extends AppendRefusedException {

	private static final long serialVersionUID = 1L;

	public NoQuorumException(String message) {
		super(message);
	}

}
