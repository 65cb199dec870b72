package io.omnipaxos.support.internal.copy;

import io.omnipaxos.core.internal.log.Fork;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.StoredState;

/** Lets a stopped log continue without its other voters, as a running one does. */
public final class Forks {

	/**
	 * Keeps the configuration ID above those that the lost voters have proposed, or reach
	 * later. A new node that has found them only follows a log with a higher one.
	 */
	public static final int LEAP = 1000;

	private Forks() {
	}

	/**
	 * Returns the id of the stop-sign that records a {@link Fork} at the decided index.
	 */
	public static ProposalId idOf(NodeId self, StoredState log, long millis) {
		return Fork.of(self, log.decidedSessions(), log.decidedIndex(), millis).id();
	}

	/**
	 * Returns whether a log has decided entries that a fork of another one has given up.
	 */
	public static boolean hasPassed(StoredState log, StoredState other) {
		return Fork.in(other.decidedSessions())
			.stream()
			.anyMatch((fork) -> !fork.isIn(log.decidedSessions()) && log.decidedIndex() > fork.common());
	}

}
