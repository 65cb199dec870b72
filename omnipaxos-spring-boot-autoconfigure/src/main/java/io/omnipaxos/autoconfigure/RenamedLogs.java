package io.omnipaxos.autoconfigure;

import java.util.List;

import io.omnipaxos.autoconfigure.internal.RenamedLogException;
import io.omnipaxos.core.storage.StorageFactory;

/**
 * Keeps a log from starting empty after its class was renamed. Only a start that would
 * create a log is refused, so a node that restarts unchanged never is.
 *
 * @param named names of the application's logs
 * @param givenUp names of stored logs whose data the application does not need
 */
record RenamedLogs(List<String> named, List<String> givenUp) {

	/** The library's own logs, such as that of locks, are never renamed. */
	private static final String OWN = "omnipaxos.";

	/**
	 * Checks a storage before the node creates its logs.
	 * @throws RenamedLogException if one of them may have had another name
	 */
	void check(StorageFactory storage) {
		List<String> created = this.named.stream()
			.filter((log) -> !log.startsWith(OWN) && !storage.hasLog(log))
			.toList();
		if (created.isEmpty()) {
			return;
		}
		List<String> orphaned = storage.usedLogs()
			.stream()
			.filter((log) -> !log.startsWith(OWN) && !this.named.contains(log) && !this.givenUp.contains(log))
			.sorted()
			.toList();
		if (!orphaned.isEmpty()) {
			throw new RenamedLogException(created, orphaned, this.givenUp);
		}
	}

}
