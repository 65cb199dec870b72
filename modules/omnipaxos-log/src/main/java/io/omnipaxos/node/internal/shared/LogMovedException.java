package io.omnipaxos.node.internal.shared;

import java.util.Map;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.SharedLog;

/** The logs of a shared storage were moved to another storage, and are closed. */
final class LogMovedException extends StorageException {

	private static final long serialVersionUID = 1L;

	private LogMovedException(String destination) {
		super(("The logs in this database take no more writes, because they were moved: %s. Start the application"
				+ " with the settings of their new storage")
			.formatted(destination), null);
	}

	/** Returns the logs of the cluster, unless they were moved or have not arrived. */
	static Map<String, SharedLog> unlessMoved(Map<String, SharedLog> logs) {
		if (logs.containsKey(SharedLog.INCOMPLETE_COPY)) {
			throw new StorageException(("A restore, move or 'staging' of this cluster's logs is not complete."
					+ " Wait for it, or repeat its command. To give up a restore or move, and start without these logs,"
					+ " delete the cluster's row '%s' from omnipaxos_shared_log")
				.formatted(SharedLog.INCOMPLETE_COPY), null);
		}
		for (SharedLog log : logs.values()) {
			if (log.moved() != null) {
				throw new LogMovedException(log.moved());
			}
		}
		return logs;
	}

}
