package io.omnipaxos.core.storage;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Calculates the stored state after a batch of operations, by the rules that all storages
 * share. An invalid operation is refused before anything is written.
 * <p>
 * For one thread and one batch. Discard it if the batch fails.
 */
public final class StateDraft {

	private long session;

	private @Nullable ClusterConfig configuration;

	private Ballot promise;

	private Ballot acceptedRound;

	private long accepted;

	private Mark decided;

	private Mark compacted;

	private Lineage lineage;

	private @Nullable StoredSnapshot snapshot;

	private @Nullable StoredSnapshot staged;

	/**
	 * Creates a draft from the stored state.
	 * @param state stored state
	 * @param staged part of a snapshot that is already staged, or {@code null}
	 */
	public StateDraft(StoredState state, @Nullable StoredSnapshot staged) {
		this.session = state.session();
		this.configuration = state.configuration();
		this.promise = state.promise();
		this.acceptedRound = state.acceptedRound();
		this.accepted = state.acceptedIndex();
		this.decided = new Mark(state.decidedIndex(), state.decidedSessions());
		this.compacted = new Mark(state.compactedIndex(), state.compactedSessions());
		this.lineage = state.lineage();
		this.snapshot = state.snapshot();
		this.staged = staged;
	}

	/**
	 * Applies the next operation of the batch.
	 * @param op operation
	 * @return whether the operation changes anything; a compaction that was already done
	 * does not
	 * @throws StorageException if the operation would leave a gap, revert something
	 * decided, or install a snapshot that was not staged
	 */
	public boolean apply(StorageOp op) {
		switch (op) {
			case StorageOp.Append append -> append(append);
			case StorageOp.SetDecided decided -> decide(decided);
			case StorageOp.SetPromise promise -> this.promise = promise.promise();
			case StorageOp.SetAcceptedRound round -> this.acceptedRound = round.acceptedRound();
			case StorageOp.StartSession start -> {
				this.session = start.session();
				this.configuration = start.configuration();
			}
			case StorageOp.Trim trim -> {
				return trim(trim);
			}
			case StorageOp.StageSnapshot stage -> stage(stage);
			case StorageOp.InstallSnapshot install -> {
				return install(install);
			}
		}
		return true;
	}

	private void append(StorageOp.Append append) {
		check(append.from() >= this.decided.index(), "Entry %s is decided and would be replaced", append.from());
		check(append.from() <= this.accepted, "Entry %s would leave a gap", append.from());
		this.accepted = append.from() + append.entries().size();
	}

	private void decide(StorageOp.SetDecided op) {
		check(op.index() >= this.decided.index(), "Decided index %s is lower than the stored one", op.index());
		check(op.index() <= this.accepted, "Decided index %s is beyond the end", op.index());
		this.decided = new Mark(op.index(), op.sessions());
		this.lineage = op.lineage();
	}

	private boolean trim(StorageOp.Trim op) {
		check(op.index() <= this.decided.index(), "Entries below %s are not all decided and can't be trimmed",
				op.index());
		if (op.index() <= this.compacted.index()) {
			return false;
		}
		this.compacted = new Mark(op.index(), op.sessions());
		this.snapshot = null;
		return true;
	}

	private void stage(StorageOp.StageSnapshot op) {
		SnapshotId id = op.id();
		StoredSnapshot before = this.staged;
		long expected = (before != null && before.id().equals(id)) ? before.size() : 0;
		check(op.offset() == 0 || op.offset() == expected, "Piece %s of a snapshot is not the next", op.offset());
		this.staged = new StoredSnapshot(id, op.offset() + op.data().size());
	}

	private boolean install(StorageOp.InstallSnapshot op) {
		StoredSnapshot installed = this.staged;
		if (installed == null || !installed.id().equals(op.id())) {
			throw new StorageException("%s was not staged and can't be installed".formatted(op.id()), null);
		}
		this.staged = null;
		if (op.id().index() <= this.compacted.index()) {
			return false;
		}
		this.snapshot = installed;
		this.compacted = new Mark(op.id().index(), op.sessions());
		this.accepted = Math.max(this.accepted, this.compacted.index());
		if (this.decided.index() < this.compacted.index()) {
			this.decided = this.compacted;
		}
		return true;
	}

	private void check(boolean holds, String rule, long index) {
		if (!holds) {
			throw new StorageException("%s (compacted %s, decided %s, accepted %s)".formatted(rule.formatted(index),
					this.compacted.index(), this.decided.index(), this.accepted), null);
		}
	}

	/** Returns the state after the operations applied so far. */
	public StoredState state() {
		return new StoredState(this.session, this.promise, this.acceptedRound, this.accepted, this.decided.index(),
				this.decided.sessions(), this.compacted.index(), this.compacted.sessions(), this.snapshot,
				this.configuration, this.lineage);
	}

	/** Returns the staged part of a snapshot, or {@code null}. */
	public @Nullable StoredSnapshot staged() {
		return this.staged;
	}

	/** An index, and the session table there. */
	private record Mark(long index, SessionTable sessions) {
	}

}
