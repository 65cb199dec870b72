package io.omnipaxos.core.message;

import java.util.List;

import io.omnipaxos.core.model.Entry;

/**
 * Transfer of proposals from the node that made them to the leader.
 */
public sealed interface ProposalMessage extends Message {

	/** Sends proposals of the sender to the leader, in their order. */
	record Propose(List<Entry> entries) implements ProposalMessage {

		public Propose {
			entries = List.copyOf(entries);
		}

		@Override
		public void describe(Fields to) {
			to.entries(this.entries);
		}

	}

	/**
	 * Tells a proposer which of its proposals the leader would admit next.
	 *
	 * @param session session of the last admitted proposal, zero if there was none
	 * @param seq sequence number of the next proposal in that session
	 */
	record Expect(long session, long seq) implements ProposalMessage {

		public Expect {
			if (session < 0 || seq < 1) {
				throw new IllegalArgumentException("No proposal is %s.%s".formatted(session, seq));
			}
		}

		@Override
		public void describe(Fields to) {
			to.number("session", this.session).number("seq", this.seq);
		}

	}

}
