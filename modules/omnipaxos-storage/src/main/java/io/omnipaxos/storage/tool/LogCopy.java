package io.omnipaxos.storage.tool;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;

/**
 * Copies a log into a storage that is empty, or has a part of an earlier copy.
 */
final class LogCopy {

	private static final int PIECE = 4 << 20;

	private final LogSource from;

	private final Storage to;

	private final StoredState state;

	LogCopy(LogSource from, StoredState state, Storage to) {
		this.from = from;
		this.to = to;
		this.state = state;
	}

	/** Copies everything that is missing. */
	void complete() {
		StoredState there = this.to.load();
		if (there.equals(this.state)) {
			return;
		}
		if (there.compactedIndex() != this.state.compactedIndex()) {
			copyCompacted();
		}
		copyEntries(Math.max(there.acceptedIndex(), this.state.compactedIndex()));
		copyNumbers();
		if (!this.to.load().equals(this.state)) {
			throw new StorageException(
					"The copy differs from the original: %s instead of %s".formatted(this.to.load(), this.state), null);
		}
	}

	private void copyCompacted() {
		StoredSnapshot snapshot = this.state.snapshot();
		if (snapshot != null) {
			copySnapshot(snapshot);
		}
		else {
			this.to
				.write(trimmedUpTo(this.state.compactedIndex(), this.state.compactedSessions(), this.state.lineage()));
		}
	}

	private void copySnapshot(StoredSnapshot snapshot) {
		long offset = 0;
		do {
			Payload piece = this.from.snapshot(snapshot.id(), offset, PIECE);
			if (piece.size() == 0 && offset < snapshot.size()) {
				throw new StorageException("The snapshot ends at byte " + offset, null);
			}
			this.to.write(List.of(new StorageOp.StageSnapshot(snapshot.id(), offset, piece)));
			offset += piece.size();
		}
		while (offset < snapshot.size());
		this.to.write(List.of(new StorageOp.InstallSnapshot(snapshot.id(), this.state.compactedSessions())));
	}

	/**
	 * Returns the write that starts a trimmed log. Only decided entries can be trimmed,
	 * so it first installs an empty snapshot, followed by one entry, and trims both.
	 */
	static List<StorageOp> trimmedUpTo(long index, SessionTable sessions, Lineage lineage) {
		List<StorageOp> ops = new ArrayList<>();
		if (index > 1) {
			SnapshotId before = new SnapshotId(0, index - 1);
			ops.add(new StorageOp.StageSnapshot(before, 0, Payload.EMPTY));
			ops.add(new StorageOp.InstallSnapshot(before, sessions));
		}
		Entry trimmed = new Entry.Command(new ProposalId(new NodeId(1), 1, 1), Payload.EMPTY);
		ops.add(new StorageOp.Append(index - 1, List.of(trimmed)));
		ops.add(new StorageOp.SetDecided(index, sessions, lineage));
		ops.add(new StorageOp.Trim(index, sessions));
		return ops;
	}

	private void copyEntries(long begin) {
		long next = begin;
		while (next < this.state.acceptedIndex()) {
			List<Entry> entries = LogCheck.piece(this.from, next, this.state.acceptedIndex());
			this.to.write(List.of(new StorageOp.Append(next, entries)));
			next += entries.size();
		}
	}

	private void copyNumbers() {
		List<StorageOp> ops = new ArrayList<>();
		if (this.state.configuration() != null) {
			ops.add(new StorageOp.StartSession(this.state.session(), this.state.configuration()));
		}
		ops.add(new StorageOp.SetPromise(this.state.promise()));
		ops.add(new StorageOp.SetAcceptedRound(this.state.acceptedRound()));
		ops.add(new StorageOp.SetDecided(this.state.decidedIndex(), this.state.decidedSessions(),
				this.state.lineage()));
		this.to.write(ops);
	}

}
