package io.omnipaxos.core.storage;

import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Source from which entries and snapshots are read: a storage, or a layer on top of one.
 * All methods may be called by any thread at any time. They return the state after a
 * completed write, and never wait for a pending one.
 */
public interface LogSource {

	/**
	 * Returns consecutive entries from index {@code from} on.
	 * @param from first index to read
	 * @param to end of the range, exclusive
	 * @param maxBytes maximum size of the result, as counted by {@link Entry#size()}; the
	 * first entry is returned even if it is larger
	 * @return entries; empty if there is no entry at {@code from}
	 * @throws StorageException if the storage fails
	 */
	List<Entry> entries(long from, long to, long maxBytes);

	/**
	 * Returns a piece of the snapshot.
	 * @param id id of the snapshot
	 * @param offset offset of the first byte to read
	 * @param maxBytes maximum number of bytes to return
	 * @return the bytes, fewer than requested only at the end; empty if this is not the
	 * stored snapshot, or was replaced
	 * @throws StorageException if the storage fails
	 */
	Payload snapshot(SnapshotId id, long offset, int maxBytes);

	/**
	 * Returns a directory for large temporary files, on the disk that holds the log. If
	 * it is {@code null}, the temporary directory of the system is used, which may be in
	 * memory.
	 */
	default @Nullable Path scratchDirectory() {
		return null;
	}

}
