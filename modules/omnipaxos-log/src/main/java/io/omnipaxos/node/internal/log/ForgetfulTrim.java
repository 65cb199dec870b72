package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.storage.StorageFactory;

/**
 * Detects that a log is trimmed although its nodes keep their data in memory: trimmed
 * entries can't be recovered after a restart. Not thread-safe.
 */
public final class ForgetfulTrim {

	private final boolean forgetful;

	private int nodes;

	private boolean told;

	/**
	 * Creates a detector.
	 * @param storageId identity of this node's data
	 * @param nodes number of nodes with the log
	 */
	public ForgetfulTrim(String storageId, int nodes) {
		this.forgetful = storageId.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX);
		this.nodes = nodes;
	}

	/** The log now has this number of nodes. */
	void members(int count) {
		this.nodes = count;
	}

	/** Returns whether a warning has just become necessary. */
	boolean begins(Notice.Compacted done) {
		if (!this.forgetful || this.told || this.nodes == 1 || done.snapshot() || done.index() == 0) {
			return false;
		}
		this.told = true;
		return true;
	}

}
