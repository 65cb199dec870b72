package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;

/** How far a log is decided in its storage. Only the replica's thread writes it. */
public final class DiskProgress {

	private static final int MOST_SEAMS = 4;

	private final long atStart;

	private volatile StorageOp.SetDecided stored;

	/** Until the first write, a crash may have left data that is not synced. */
	private volatile boolean synced;

	private volatile List<Long> seams = List.of();

	DiskProgress(StoredState state) {
		this.atStart = state.decidedIndex();
		this.stored = new StorageOp.SetDecided(this.atStart, state.decidedSessions(), state.lineage());
	}

	/** Returns the decided index with which the storage was opened. */
	public long atStart() {
		return this.atStart;
	}

	/** Returns a decided index that survives a power cut. The log may be further. */
	public long durable() {
		return this.synced ? this.stored.index() : 0;
	}

	/** Returns the decided prefix in the storage. */
	public StorageOp.SetDecided stored() {
		return this.stored;
	}

	/**
	 * Returns the decided indexes at the latest promises. Only there can the entries of
	 * another history have been appended to this log.
	 */
	public List<Long> seams() {
		return this.seams;
	}

	/**
	 * Records a completed write.
	 * @param decided decided index before it
	 */
	void written(List<StorageOp> ops, long decided) {
		for (StorageOp op : ops) {
			if (op instanceof StorageOp.SetDecided set) {
				this.stored = set;
			}
			else if (op instanceof StorageOp.SetPromise) {
				this.seams = Stream.concat(Stream.of(decided), this.seams.stream())
					.distinct()
					.limit(MOST_SEAMS)
					.toList();
			}
		}
		this.synced = true;
	}

}
