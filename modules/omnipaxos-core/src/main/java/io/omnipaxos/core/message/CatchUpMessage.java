package io.omnipaxos.core.message;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Catch-up of nodes that lag behind. Decided entries never change, so any node can send
 * them to any other.
 */
public sealed interface CatchUpMessage extends Message {

	/**
	 * Requests one piece of the decided log.
	 *
	 * @param from decided index of the sender, which is the first entry that it lacks
	 * @param snapshot snapshot of which the sender has received a part, or {@code null}
	 * @param offset number of bytes of that snapshot that the sender has
	 * @param sessions session table at {@code from}, with which the receiver checks that
	 * it has the same log, or {@code null} if that is known
	 */
	record FetchDecided(long from, @Nullable SnapshotId snapshot, long offset,
			@Nullable SessionTable sessions) implements CatchUpMessage {

		public FetchDecided {
			Checks.index(from);
			Checks.index(offset);
		}

		/** Creates a request to a node that is known to have the same log. */
		public FetchDecided(long from, @Nullable SnapshotId snapshot, long offset) {
			this(from, snapshot, offset, null);
		}

		@Override
		public void describe(Fields to) {
			to.number("from", this.from)
				.snapshot("snapshot", this.snapshot)
				.number("offset", this.offset)
				.sessions("sessions", this.sessions);
		}

	}

	/**
	 * A range of decided entries.
	 *
	 * @param promise durable promise of the sender; a node that accepts the piece
	 * promises the same ballot
	 * @param from index of the first entry
	 * @param entries decided entries
	 * @param decidedIndex decided index of the sender
	 */
	record DecidedPiece(Ballot promise, long from, List<Entry> entries, long decidedIndex) implements CatchUpMessage {

		public DecidedPiece {
			entries = List.copyOf(entries);
			Checks.range(from, entries.size());
			Checks.index(decidedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("promise", this.promise)
				.number("from", this.from)
				.entries(this.entries)
				.number("decidedIndex", this.decidedIndex);
		}

	}

	/**
	 * A piece of a snapshot, sent if the requested entries were compacted. Pieces only
	 * belong together if they have the same snapshot id and sender.
	 *
	 * @param promise durable promise of the sender; a node that accepts the piece
	 * promises the same ballot
	 * @param from decided index in the request
	 * @param snapshot id of the snapshot
	 * @param size size of the whole snapshot in bytes
	 * @param offset offset of this piece in the snapshot
	 * @param data content of the piece
	 * @param sessions session table at the snapshot's index
	 * @param lineage identity and configuration history of the sender's log
	 * @param life session of the sender, which may have another snapshot in the next one;
	 * zero if not known
	 */
	record SnapshotPiece(Ballot promise, long from, SnapshotId snapshot, long size, long offset, Payload data,
			SessionTable sessions, Lineage lineage, long life) implements CatchUpMessage {

		public SnapshotPiece {
			Checks.index(from);
			Checks.index(offset);
			if (Math.addExact(offset, data.size()) > size) {
				throw new IllegalArgumentException(
						"A piece of %s bytes at %s exceeds a snapshot of %s".formatted(data.size(), offset, size));
			}
		}

		/** Creates a piece without the session of the sender. */
		public SnapshotPiece(Ballot promise, long from, SnapshotId snapshot, long size, long offset, Payload data,
				SessionTable sessions, Lineage lineage) {
			this(promise, from, snapshot, size, offset, data, sessions, lineage, 0);
		}

		/** Creates a piece of a sender that does not know the lineage of its log. */
		public SnapshotPiece(Ballot promise, long from, SnapshotId snapshot, long size, long offset, Payload data,
				SessionTable sessions) {
			this(promise, from, snapshot, size, offset, data, sessions, Lineage.UNKNOWN);
		}

		@Override
		public void describe(Fields to) {
			to.ballot("promise", this.promise)
				.number("from", this.from)
				.snapshot("snapshot", this.snapshot)
				.number("size", this.size)
				.number("offset", this.offset)
				.bytes("data", this.data)
				.sessions("sessions", this.sessions)
				.lineage("lineage", this.lineage);
			if (this.life != 0) {
				to.mark("life", this.life);
			}
		}

	}

	/**
	 * Reports that the sender has compacted the requested entries.
	 *
	 * @param from decided index in the request
	 * @param compactedIndex first index that the sender still has
	 */
	record NotAvailable(long from, long compactedIndex) implements CatchUpMessage {

		public NotAvailable {
			Checks.index(from);
			Checks.index(compactedIndex);
		}

		@Override
		public void describe(Fields to) {
			to.number("from", this.from).number("compactedIndex", this.compactedIndex);
		}

	}

	/**
	 * One of the other messages, from a log that was continued alone. On the wire, it is
	 * that message with one more field, which earlier releases ignore.
	 *
	 * @param forks ids of the stop-signs with which nodes have continued alone
	 * @param message the other message
	 */
	record Forked(SessionTable forks, CatchUpMessage message) implements CatchUpMessage {

		public Forked {
			if (message instanceof Forked) {
				throw new IllegalArgumentException("A message names its forks once");
			}
		}

		@Override
		public void describe(Fields to) {
			this.message.describe(to.sessions("forks", this.forks));
		}

	}

}
