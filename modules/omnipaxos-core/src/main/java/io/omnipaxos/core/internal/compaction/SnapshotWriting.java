package io.omnipaxos.core.internal.compaction;

import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.core.storage.StoredSnapshot;

/** Writes a snapshot piece by piece, and then makes the log begin after it. */
final class SnapshotWriting implements CompactionJob {

	private final LocalReplica local;

	private final SnapshotId id;

	private final SessionTable sessions;

	private final SnapshotData whole;

	/**
	 * Starts writing.
	 * @param local this node
	 * @param id id of the snapshot
	 * @param sessions session table at its index
	 * @param whole content of the snapshot
	 */
	SnapshotWriting(LocalReplica local, SnapshotId id, SessionTable sessions, SnapshotData whole) {
		this.local = local;
		this.id = id;
		this.sessions = sessions;
		this.whole = whole;
	}

	@Override
	public long index() {
		return this.id.index();
	}

	/** Returns the number of bytes that are not written yet. */
	long left() {
		return this.whole.size() - written();
	}

	private long written() {
		return this.local.log().compacted().stagedBytes(this.local.self(), this.id);
	}

	/** Frees the space of the written pieces. */
	void giveUp() {
		if (written() > 0) {
			this.local.log().stageSnapshot(this.local.self(), this.id, 0, Payload.EMPTY);
		}
	}

	@Override
	public void step() {
		long from = written();
		int length = (int) Math.min(this.whole.size() - from, this.local.limits().maxPieceBytes());
		this.local.log().stageSnapshot(this.local.self(), this.id, from, this.whole.read(from, length));
		if (from + length == this.whole.size()) {
			this.local.log()
				.installSnapshot(new StoredSnapshot(this.id, this.whole.size()), this.sessions,
						this.local.log().lineage());
		}
	}

}
