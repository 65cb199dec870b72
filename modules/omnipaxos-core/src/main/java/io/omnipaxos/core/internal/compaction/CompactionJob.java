package io.omnipaxos.core.internal.compaction;

/**
 * Writes the result of a {@link CompactionTask} into the log, one piece per step, so that
 * large snapshots do not block the replica.
 */
sealed interface CompactionJob permits Trimming, SnapshotWriting {

	/** Returns the index at which the log will begin. */
	long index();

	/** Writes one piece. The last one makes the log begin at the index. */
	void step();

}
