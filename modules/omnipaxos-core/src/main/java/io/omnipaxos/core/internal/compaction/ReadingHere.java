package io.omnipaxos.core.internal.compaction;

import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.StorageUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and folds on the replica's thread, if the owner does not do this work.
 *
 * @param folder folds entries, or {@code null} if the log is only trimmed
 * @param log source of the entries
 */
public record ReadingHere(@Nullable SnapshotFolder folder, LogSource log) {

	void work(SnapshotTask task) {
		try {
			task.fold(this.folder, this.log);
		}
		catch (StorageUnavailableException ex) {
			task.fail(ex);
		}
	}

}
