package io.omnipaxos.support.internal.copy;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

/**
 * The proposals of a restored log. They have node IDs from a range that no node uses, so
 * a restored entry can be told from one that a node has appended.
 */
public final class RestoredProposals {

	/** Settings and drawn node IDs are lower. */
	private static final long FIRST_NODE = Long.MAX_VALUE - (1L << 40);

	private RestoredProposals() {
	}

	/**
	 * Returns the first proposal of a log. Each is numbered by the length of the log
	 * after it, so a session table shows how long the log was restored.
	 * @param random makes the identity of the log unique
	 * @param millis current time
	 * @param compacted number of entries that a snapshot or trim has removed. If there
	 * are any, the first proposal stands for them
	 */
	public static ProposalId first(long random, long millis, long compacted) {
		return new ProposalId(new NodeId(FIRST_NODE + (random >>> 24)), millis, Math.max(compacted, 1));
	}

	/** Returns how many entries of a prefix were restored. */
	public static long countIn(SessionTable prefix) {
		return prefix.last().stream().filter(RestoredProposals::contain).mapToLong(ProposalId::seq).max().orElse(0);
	}

	public static boolean contain(ProposalId id) {
		return id.pid().value() >= FIRST_NODE;
	}

}
