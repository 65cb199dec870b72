package io.omnipaxos.core.internal.log;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * The compacted part of the log: its end, the snapshot of it if there is one, the next
 * snapshot that is being staged, and the nodes that are fetching the present one.
 */
public final class CompactedPrefix {

	/** First index that is kept. Never decreases. */
	private long index;

	private SessionTable sessions;

	private @Nullable StoredSnapshot snapshot;

	/**
	 * Snapshot that is being staged piece by piece, from this node or another.
	 */
	private @Nullable Staged staged;

	/**
	 * Node that created the snapshot, or {@code null} if it was installed in a previous
	 * session.
	 */
	private @Nullable NodeId maker;

	private final SnapshotTransfers transfers = new SnapshotTransfers();

	CompactedPrefix(StoredState stored) {
		this.index = stored.compactedIndex();
		this.sessions = stored.compactedSessions();
		this.snapshot = stored.snapshot();
	}

	/** Returns the first index that is kept. */
	public long index() {
		return this.index;
	}

	/** Returns the session table at the index. */
	public SessionTable sessions() {
		return this.sessions;
	}

	/**
	 * Returns the snapshot of the compacted entries, or {@code null} if they were
	 * trimmed.
	 */
	public @Nullable StoredSnapshot snapshot() {
		return this.snapshot;
	}

	/**
	 * Returns the node that created the snapshot, or {@code null} if it was installed in
	 * a previous session.
	 */
	public @Nullable NodeId maker() {
		return this.maker;
	}

	/** Returns the first index that the snapshot covers, or would cover. */
	public long base() {
		return (this.snapshot != null) ? this.snapshot.id().base() : this.index;
	}

	/** Returns how many bytes of a node's snapshot are staged. */
	public long stagedBytes(NodeId of, SnapshotId id) {
		return (this.staged != null && this.staged.of().equals(of) && this.staged.id().equals(id)) ? this.staged.bytes()
				: 0;
	}

	/** The snapshot that was put aside, in part. */
	@Nullable SnapshotId staged() {
		return (this.staged != null) ? this.staged.id() : null;
	}

	/**
	 * Discards the staged pieces from a node, because it may now have another snapshot
	 * under the same id.
	 */
	public void forgetStaged(NodeId of) {
		if (this.staged != null && this.staged.of().equals(of)) {
			this.staged = null;
		}
	}

	/**
	 * Discards pieces that a node has sent in another session, because its snapshot may
	 * consist of other bytes now.
	 */
	public void givenIn(long life, NodeId of) {
		if (this.staged != null && this.staged.of().equals(of) && this.staged.life() != life) {
			this.staged = null;
		}
	}

	void stage(NodeId of, long life, SnapshotId id, long offset, int bytes) {
		Invariant.check(offset == 0 || offset == stagedBytes(of, id), "%s bytes of %s are staged, not %s",
				stagedBytes(of, id), id, offset);
		this.staged = new Staged(of, life, id, offset + bytes);
	}

	void become(long newIndex, SessionTable sessionsThere, @Nullable StoredSnapshot newSnapshot) {
		this.index = newIndex;
		this.sessions = sessionsThere;
		this.snapshot = newSnapshot;
		this.maker = (newSnapshot != null && this.staged != null) ? this.staged.of() : null;
		this.staged = null;
		this.transfers.beginAnew();
	}

	/** Returns the nodes that are fetching the snapshot. */
	public SnapshotTransfers transfers() {
		return this.transfers;
	}

	/**
	 * A partly staged snapshot. Snapshots of the same entries from other nodes may
	 * consist of other bytes.
	 */
	private record Staged(NodeId of, long life, SnapshotId id, long bytes) {
	}

}
