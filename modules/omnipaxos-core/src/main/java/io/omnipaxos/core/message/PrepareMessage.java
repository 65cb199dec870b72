package io.omnipaxos.core.message;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;

/**
 * Prepare phase of Sequence Paxos: a new leader collects promises and adopts the most
 * up-to-date log among them.
 */
public sealed interface PrepareMessage extends Message {

	/** Returns the ballot that the message belongs to. */
	Ballot ballot();

	/**
	 * Starts a ballot: the new leader reports the position of its log and asks for
	 * promises.
	 */
	record Prepare(Ballot ballot, LogPosition position) implements PrepareMessage {

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).position("position", this.position);
		}

	}

	/**
	 * Promises to obey no lower ballot, and reports the position of the sender's log.
	 * Contains no entries, because the leader needs only one log of the whole quorum.
	 *
	 * @param ballot promised ballot
	 * @param position position of the sender's log
	 * @param replaced whether the sender's storage is not the one that the stop-sign
	 * names, so that anything it had promised and accepted in this configuration is lost
	 */
	record Promise(Ballot ballot, LogPosition position, boolean replaced) implements PrepareMessage {

		/** Creates a promise of a node that has not lost its storage. */
		public Promise(Ballot ballot, LogPosition position) {
			this(ballot, position, false);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).position("position", this.position);
			if (this.replaced) {
				to.flag("replaced", true);
			}
		}

	}

	/**
	 * Refuses a ballot.
	 *
	 * @param ballot refused ballot
	 * @param promise higher ballot that the sender has promised
	 */
	record NotAccepted(Ballot ballot, Ballot promise) implements PrepareMessage {

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).ballot("promise", this.promise);
		}

	}

	/**
	 * Requests undecided entries of the log that a promise reported.
	 *
	 * @param ballot ballot of the new leader
	 * @param of log position in that promise
	 * @param from first index requested
	 */
	record FetchUndecided(Ballot ballot, LogPosition of, long from) implements PrepareMessage {

		public FetchUndecided {
			Checks.index(from);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).position("of", this.of).number("from", this.from);
		}

	}

	/** Answers {@link FetchUndecided} with as many entries as fit in a message. */
	record UndecidedPiece(Ballot ballot, LogPosition of, long from, List<Entry> entries) implements PrepareMessage {

		public UndecidedPiece {
			entries = List.copyOf(entries);
			Checks.range(from, entries.size());
		}

		@Override
		public void describe(Fields to) {
			to.ballot("ballot", this.ballot).position("of", this.of).number("from", this.from).entries(this.entries);
		}

	}

}
