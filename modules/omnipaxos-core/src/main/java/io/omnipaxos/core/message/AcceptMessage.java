package io.omnipaxos.core.message;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;

/**
 * Accept phase of Sequence Paxos. Within a ballot the leader's log only grows. So an
 * index identifies an entry, and messages need no sequence numbers.
 */
public sealed interface AcceptMessage extends Message {

	/** Returns the ballot that the message belongs to. */
	Ballot ballot();

	/**
	 * Answers a promise, and makes the follower's log equal to the leader's.
	 *
	 * @param ballot ballot of the leader
	 * @param of log position in the promise that is answered
	 * @param syncIndex index at which the follower truncates its log
	 * @param entries entries that replace the truncated ones, at least up to the leader's
	 * sync point
	 * @param decidedIndex decided index of the leader
	 */
	record AcceptSync(Ballot ballot, LogPosition of, long syncIndex, List<Entry> entries,
			long decidedIndex) implements AcceptMessage {

		public AcceptSync {
			entries = List.copyOf(entries);
			Checks.range(syncIndex, entries.size());
			Checks.index(decidedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot)
				.position("of", this.of)
				.number("syncIndex", this.syncIndex)
				.entries(this.entries)
				.number("decidedIndex", this.decidedIndex);
		}

	}

	/**
	 * Replicates entries and reports the leader's decided index. Without entries, the
	 * message is a probe.
	 *
	 * @param ballot ballot of the leader
	 * @param from index of the first entry
	 * @param entries entries from that index on
	 * @param decidedIndex decided index of the leader
	 */
	record AcceptDecide(Ballot ballot, long from, List<Entry> entries, long decidedIndex) implements AcceptMessage {

		public AcceptDecide {
			entries = List.copyOf(entries);
			Checks.range(from, entries.size());
			Checks.index(decidedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot)
				.number("from", this.from)
				.entries(this.entries)
				.number("decidedIndex", this.decidedIndex);
		}

	}

	/**
	 * Acknowledges that all entries below {@code acceptedIndex} are on the sender's disk.
	 * A follower sends it to its leader. With a write quorum of two, the leader also
	 * sends it to a follower that waits for these entries.
	 *
	 * @param ballot ballot in which the sender leads, or is in sync with the leader
	 * @param acceptedIndex length of the sender's log
	 * @param decidedIndex decided index on the sender's disk
	 * @param gap whether the sender has missed a message in between
	 */
	record Accepted(Ballot ballot, long acceptedIndex, long decidedIndex, boolean gap) implements AcceptMessage {

		public Accepted {
			Checks.index(acceptedIndex);
			Checks.index(decidedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot)
				.number("acceptedIndex", this.acceptedIndex)
				.number("decidedIndex", this.decidedIndex)
				.flag("gap", this.gap);
		}

	}

	/**
	 * Tells a follower that it lacks more decided entries than fit in a message, and has
	 * to fetch them.
	 *
	 * @param ballot ballot of the leader
	 * @param decidedIndex index that the follower has to reach
	 * @param source node that has all of these entries and should be asked first; the
	 * leader itself only if no other node has them, or {@link NodeId#NONE} if no node is
	 * named
	 */
	record CatchUp(Ballot ballot, long decidedIndex, NodeId source) implements AcceptMessage {

		public CatchUp {
			Checks.index(decidedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).number("decidedIndex", this.decidedIndex).node("source", this.source);
		}

	}

	/**
	 * Asks the most up-to-date follower to take over, because the leader is stopping.
	 *
	 * @param ballot ballot of the leader
	 */
	record HandOver(Ballot ballot) implements AcceptMessage {

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot);
		}

	}

}
