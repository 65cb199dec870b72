package io.omnipaxos.core;

/**
 * Indexes that describe the extent of a log. They are zero-based and exclusive: a log
 * with a decided index of 3 has decided the entries 0, 1 and 2.
 *
 * @param snapshotBase first index that the snapshot covers, or -1 if there is no snapshot
 * @param snapshotSize size of the snapshot in bytes, or 0 if there is no snapshot
 * @param compacted first index whose entry is kept
 * @param decided length of the decided prefix
 * @param accepted length of the log
 */
public record LogIndexes(long snapshotBase, long snapshotSize, long compacted, long decided, long accepted) {

	/** Returns whether the compacted entries are in a snapshot. */
	public boolean hasSnapshot() {
		return this.snapshotBase >= 0;
	}

}
