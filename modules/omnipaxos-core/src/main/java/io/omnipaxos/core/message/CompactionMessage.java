package io.omnipaxos.core.message;

import io.omnipaxos.core.model.Ballot;

/** Compaction of the logs on all nodes. */
public sealed interface CompactionMessage extends Message {

	/**
	 * Tells a follower to drop the entries below {@code index}, which every node has
	 * durably decided.
	 */
	record TrimLog(Ballot ballot, long index) implements CompactionMessage {

		public TrimLog {
			Checks.index(index);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).number("index", this.index);
		}

	}

	/**
	 * Asks a node to replace the entries below {@code index} by a snapshot, as soon as it
	 * has decided them.
	 */
	record TakeSnapshot(long index) implements CompactionMessage {

		public TakeSnapshot {
			Checks.index(index);
		}

		@Override
		public void describe(Fields to) {
			to.number("index", this.index);
		}

	}

}
