package io.omnipaxos.core;

import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.SnapshotData;
import org.jspecify.annotations.Nullable;

/**
 * Work that a replica requests for a trim or a snapshot: reading a part of its log and
 * folding it, outside the replica's thread.
 * <p>
 * The owner calls {@link #fold} on any thread at any time, or {@link #take} if it
 * maintains the state itself, and then passes the task to {@link OmniPaxos#made}. There
 * is only one task at a time. If a snapshot of a peer arrives in the meantime, the result
 * is discarded.
 */
public interface SnapshotTask {

	/**
	 * Returns whether the log is only trimmed. In that case, {@link #fold} reads only a
	 * few entries and needs no folder.
	 */
	default boolean isTrim() {
		return false;
	}

	/** Returns the number of entries that the snapshot has to cover at least. */
	long index();

	/**
	 * Reads the previous snapshot and the entries after it, and folds them together. If
	 * the folder throws an exception or the heap is full, only this attempt fails, and
	 * {@link Notice.CompactionFailed} reports it.
	 * @param folder folds entries; may be {@code null} for a trim
	 * @param source source of the entries. Its exceptions are passed on, and the task may
	 * be repeated after them
	 */
	void fold(@Nullable SnapshotFolder folder, LogSource source);

	/**
	 * Accepts a state that the owner has maintained.
	 * @param index number of entries that the state covers, at least {@link #index()};
	 * all of them were decided and delivered here
	 * @param state the state after those entries, as a snapshot; released once
	 * {@link #isOver()} returns true
	 * @param source source of the entries, as in {@link #fold}
	 */
	void take(long index, SnapshotData state, LogSource source);

	/**
	 * Gives up this attempt. A trim is then started again.
	 * @param cause failure that {@link Notice.CompactionFailed} reports for a snapshot
	 */
	void fail(Throwable cause);

	/**
	 * Returns whether the snapshot was stored or discarded, so that its memory is free.
	 * May be called by any thread.
	 */
	boolean isOver();

}
