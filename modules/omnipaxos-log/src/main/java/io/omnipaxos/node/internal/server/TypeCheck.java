package io.omnipaxos.node.internal.server;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LossyTypeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the logs of an application with the stored ones. */
final class TypeCheck {

	private static final Logger logger = LoggerFactory.getLogger(TypeCheck.class);

	/** Prefix of the names of this library's logs, such as that of locks. */
	private static final String OWN = "omnipaxos.";

	private TypeCheck() {
	}

	/**
	 * Checks whether a type has properties that can't be read again. For a log in use
	 * this is only logged: its entries may have no such parts. Other nodes may use the
	 * log even if it is empty here.
	 * @param alone whether the node has no others
	 * @throws LossyTypeException if the log has not begun
	 */
	static void check(EntryType<?> type, Storage storage, boolean alone) {
		List<String> losses = new ArrayList<>(type.codec().losses());
		EntryType.SnapshotType<?, ?> snapshots = type.snapshots();
		if (snapshots != null) {
			losses.addAll(snapshots.codec().losses());
		}
		if (losses.isEmpty()) {
			return;
		}
		StoredState stored = storage.load();
		if (alone && stored.acceptedIndex() == 0 && stored.promise().equals(Ballot.NONE)) {
			throw new LossyTypeException(type.name(), losses);
		}
		losses.forEach((loss) -> logger.warn(
				"Log {}: entries with this value are refused, because it can't be read again: {}", type.name(), loss));
	}

	/**
	 * A stored log without a name in the application is not accessible to its users.
	 * @return names of these logs
	 */
	static Set<String> warnOfUnnamed(StorageFactory storage, Collection<String> named) {
		Set<String> unnamed;
		try {
			unnamed = new TreeSet<>(storage.usedLogs());
		}
		catch (StorageException ex) {
			logger.warn("Can't check whether there are other logs in this storage: {}", ex.getMessage());
			return Set.of();
		}
		unnamed.removeAll(named);
		for (String log : unnamed) {
			if (log.startsWith(OWN)) {
				logger.info("This storage contains the log {}, which this version of the application does not use",
						log);
				continue;
			}
			logger.warn("This storage contains the log {}, but no type of the application has this name. If a class"
					+ " was renamed, it now starts empty. To get its data back, give it the previous name:"
					+ " @ReplicatedState(name = \"{}\") on a state, or @ReplicatedEntry(name = \"{}\") on entries."
					+ " Without Spring, call named(\"{}\") on its StateType or EntryType", log, log, log, log);
		}
		return unnamed;
	}

}
