package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.storage.StateDraft;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.format.WritePlan.SnapshotChange;
import org.jspecify.annotations.Nullable;

/** Combines the operations of a batch. */
final class WritePlanner {

	private final StateDraft draft;

	private final List<SnapshotChange> snapshots = new ArrayList<>();

	/** Length of the stored log. */
	private final long storedEnd;

	private long snapshotNumber;

	private long dropBefore;

	private long cutAt = WritePlan.NOWHERE;

	private long from;

	private List<Entry> entries = List.of();

	WritePlanner(LogHeader before, @Nullable StoredSnapshot staged) {
		this.draft = new StateDraft(before.state(), staged);
		this.storedEnd = before.state().acceptedIndex();
		this.snapshotNumber = before.snapshotNumber();
		this.from = this.storedEnd;
	}

	void add(StorageOp op) {
		if (!this.draft.apply(op)) {
			return;
		}
		switch (op) {
			case StorageOp.Append append -> append(append);
			case StorageOp.Trim trim -> {
				this.dropBefore = trim.index();
				this.snapshots.add(new SnapshotChange.DropUpTo(this.snapshotNumber));
			}
			case StorageOp.StageSnapshot stage -> {
				if (stage.offset() == 0) {
					this.snapshots.add(new SnapshotChange.DropAbove(this.snapshotNumber));
				}
				this.snapshots.add(new SnapshotChange.Add(this.snapshotNumber + 1, stage.offset(), stage.data()));
			}
			case StorageOp.InstallSnapshot install -> {
				this.snapshots.add(new SnapshotChange.DropUpTo(this.snapshotNumber));
				this.snapshotNumber++;
				compact(install.id().index());
			}
			case StorageOp.StartSession _, StorageOp.SetPromise _, StorageOp.SetAcceptedRound _,
					StorageOp.SetDecided _ -> {
				// These only change the state, which the draft has.
			}
		}
	}

	private void append(StorageOp.Append append) {
		if (append.from() < this.storedEnd) {
			this.cutAt = Math.min(this.cutAt, append.from());
		}
		if (this.entries.isEmpty() || append.from() <= this.from) {
			this.from = append.from();
			this.entries = append.entries();
			return;
		}
		List<Entry> joined = new ArrayList<>(this.entries.subList(0, (int) (append.from() - this.from)));
		joined.addAll(append.entries());
		this.entries = joined;
	}

	/** If the log ends below the snapshot, it continues after the snapshot. */
	private void compact(long index) {
		this.dropBefore = index;
		if (this.from + this.entries.size() <= index) {
			this.from = index;
			this.entries = List.of();
		}
	}

	WritePlan plan() {
		return new WritePlan(this.dropBefore, this.cutAt, this.from, this.entries, this.snapshots,
				new LogHeader(this.draft.state(), this.snapshotNumber), this.draft.staged());
	}

}
