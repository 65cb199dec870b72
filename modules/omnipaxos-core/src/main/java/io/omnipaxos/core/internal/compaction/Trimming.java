package io.omnipaxos.core.internal.compaction;

import io.omnipaxos.core.internal.log.ReplicaLog;
import io.omnipaxos.core.model.SessionTable;

/**
 * Makes the log begin at a decided index. Only the last proposal of each node is kept
 * from the dropped entries.
 *
 * @param log log to trim
 * @param index new first index
 * @param sessions session table at that index
 */
record Trimming(ReplicaLog log, long index, SessionTable sessions) implements CompactionJob {

	@Override
	public void step() {
		this.log.trim(this.index, this.sessions);
	}

}
