package io.omnipaxos.core.internal.replication;

import io.omnipaxos.core.Role;
import io.omnipaxos.core.internal.appends.Proposals;
import io.omnipaxos.core.internal.reads.ReadBarriers;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;

/**
 * Role of a learner, which does not vote. It receives decided entries, and forwards this
 * node's appends and reads to the leader that it knows from heartbeats.
 */
public final class Learning implements RoleState {

	private final Proposals proposals;

	private final ReadBarriers barriers;

	/** Ballot of the last known leader, or {@link Ballot#NONE}. */
	private Ballot ballot = Ballot.NONE;

	Learning(Proposals proposals, ReadBarriers barriers) {
		this.proposals = proposals;
		this.barriers = barriers;
	}

	@Override
	public Role role() {
		return leader().equals(NodeId.NONE) ? Role.SYNCING : Role.FOLLOWING;
	}

	@Override
	public Ballot ballot() {
		return this.ballot;
	}

	/** Sets the leader to follow. */
	public void follow(Ballot led) {
		if (!led.equals(this.ballot)) {
			this.ballot = led;
			this.proposals.sendAgain();
			this.barriers.sendAgain();
		}
	}

	@Override
	public void reconnected(NodeId peer) {
		if (peer.equals(leader())) {
			this.proposals.sendAgain();
		}
	}

}
