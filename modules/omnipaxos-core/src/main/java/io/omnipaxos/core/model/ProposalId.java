package io.omnipaxos.core.model;

/**
 * Uniquely identifies a proposal. A node restarts its sequence numbers in each session,
 * and the leader admits proposals only in that order. This is what makes appends
 * exactly-once.
 *
 * @param pid node that made the proposal
 * @param session session of that node, a counter that its storage increments at every
 * start
 * @param seq sequence number in the session: 1, 2, 3, ...
 */
public record ProposalId(NodeId pid, long session, long seq) {

	public ProposalId {
		if (session < 1 || seq < 1) {
			throw new IllegalArgumentException(
					"Session and sequence start at 1, not %s and %s".formatted(session, seq));
		}
	}

	@Override
	public String toString() {
		return "%s.%s.%s".formatted(this.pid, this.session, this.seq);
	}

}
