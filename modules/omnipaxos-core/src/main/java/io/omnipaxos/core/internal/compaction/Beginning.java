package io.omnipaxos.core.internal.compaction;

import io.omnipaxos.core.internal.log.CompactedPrefix;
import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The state of the log when a compaction started.
 *
 * @param index first index that was kept
 * @param sessions session table at that index
 * @param base first index that the snapshot covers, or would cover
 * @param snapshot snapshot of the compacted entries, or {@code null} if they were trimmed
 * or there are none
 * @param decided decided index
 * @param latest session table at the decided index
 */
record Beginning(long index, SessionTable sessions, long base, @Nullable StoredSnapshot snapshot, long decided,
		SessionTable latest) {

	static Beginning of(ReplicaLog log) {
		CompactedPrefix compacted = log.compacted();
		return new Beginning(compacted.index(), compacted.sessions(), compacted.base(), compacted.snapshot(),
				log.decided(), log.sessions());
	}

	/** Returns whether the log still begins at the same index, with the same snapshot. */
	boolean isThatOf(ReplicaLog log) {
		return log.compacted().index() == this.index && log.compacted().base() == this.base;
	}

}
