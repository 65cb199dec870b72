package io.omnipaxos.core.message;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.SessionTable;

/**
 * Ballot Leader Election: which nodes are connected, and which leader each of them
 * follows.
 */
public sealed interface ElectionMessage extends Message {

	/**
	 * Heartbeat to another node.
	 *
	 * @param session session of the sender, so that it can ignore answers to a previous
	 * one
	 * @param round heartbeat round of the sender
	 * @param storageId identity of the sender's storage, which a stop-sign will name;
	 * empty if it has none
	 * @param learnt decided index on the disk of a learner, or {@link #VOTES} if the
	 * sender is not a learner
	 */
	record HeartbeatRequest(long session, long round, String storageId, long learnt) implements ElectionMessage {

		/** Value of {@code learnt} for a node that is not a learner. */
		public static final long VOTES = -1;

		/** Creates a request of a node that is not a learner. */
		public HeartbeatRequest(long session, long round, String storageId) {
			this(session, round, storageId, VOTES);
		}

		/** Creates a request of a node whose storage has no identity. */
		public HeartbeatRequest(long session, long round) {
			this(session, round, "");
		}

		@Override
		public void describe(Fields to) {
			to.mark("session", this.session).mark("round", this.round).text("storage", this.storageId);
			if (this.learnt != VOTES) {
				to.number("learnt", this.learnt);
			}
		}

	}

	/**
	 * Answers a {@link HeartbeatRequest} and repeats its two numbers.
	 *
	 * @param session session of the request
	 * @param round round of the request
	 * @param ballot the sender's own ballot
	 * @param leader ballot that the sender follows
	 * @param happy whether the sender sees no need for another leader
	 * @param decidedIndex decided index of the sender
	 */
	record HeartbeatReply(long session, long round, Ballot ballot, Ballot leader, boolean happy,
			long decidedIndex) implements ElectionMessage {

		public HeartbeatReply {
			Checks.index(decidedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.mark("session", this.session)
				.mark("round", this.round)
				.ballot("ballot", this.ballot)
				.ballot("leader", this.leader)
				.flag("happy", this.happy)
				.number("decidedIndex", this.decidedIndex);
		}

	}

	/**
	 * Warns a node that the log was continued alone. Earlier releases skip this message.
	 *
	 * @param forks ids of the stop-signs with which nodes have continued alone
	 */
	record Forks(SessionTable forks) implements ElectionMessage {

		@Override
		public void describe(Fields to) {
			to.sessions("forks", this.forks);
		}

	}

}
