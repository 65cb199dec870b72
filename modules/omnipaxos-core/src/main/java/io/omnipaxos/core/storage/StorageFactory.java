package io.omnipaxos.core.storage;

import java.util.Collection;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Opens the storages of one node, one for each log, and stores what the node knows about
 * its peers' storages. A factory is for one cluster and one pid, and refuses data that
 * belong to another.
 */
public interface StorageFactory extends AutoCloseable {

	/** Maximum number of characters of an identity. */
	int MAX_ID_LENGTH = 255;

	/**
	 * Prefix of the identity of storages that are lost when the process ends. Peers
	 * accept a node that returns without them.
	 */
	String IN_MEMORY_ID_PREFIX = "memory-";

	/**
	 * Returns the identity of the data. It is created together with the data, stored with
	 * them, and different after they were lost. Peers use it to recognise a node that has
	 * lost its storage.
	 * @return identity, the same for all logs of the node, in printable ASCII, with at
	 * most {@value #MAX_ID_LENGTH} characters
	 */
	String storageId();

	/**
	 * Opens the storage of a log, and creates it if it does not exist.
	 * @param log name of the log
	 * @return storage, for exclusive use
	 * @throws StorageIdentityException if the data belong to another cluster, node or log
	 * @throws StorageException if the storage can't be opened, or is open elsewhere
	 */
	Storage open(String log);

	/**
	 * Announces logs that will be opened, so that new ones can be created together, as
	 * creating a log on a disk takes time. Does nothing by default.
	 * @param logs names of new or existing logs
	 * @throws StorageException if the logs can't be created
	 */
	default void prepare(Collection<String> logs) {
		// Logs are created when they are opened.
	}

	/**
	 * Returns the names of the logs that contain data. They show an operator who has
	 * renamed a log that the one with the previous name still exists.
	 * @return names; empty if the storage can't list them
	 */
	default Set<String> usedLogs() {
		return Set.of();
	}

	/**
	 * Returns whether a log was created, even if it is still empty. A node refuses to
	 * create a log next to a {@linkplain #usedLogs used one} that it does not open.
	 * @param log name of the log
	 * @return {@code true} also if the storage can't tell
	 */
	default boolean hasLog(String log) {
		return true;
	}

	/**
	 * Returns what {@link #rememberLogs} has stored last, or an empty map.
	 * @throws StorageException if the storage can't be read
	 */
	default Map<String, Integer> knownLogs() {
		return Map.of();
	}

	/**
	 * Stores which logs a cluster that chooses its voters has had, as durably as the
	 * logs. Does nothing by default: after a restart of all nodes, a log then starts
	 * empty if the nodes that have it are away. Called by one thread at a time, while
	 * others use the storages of the logs.
	 * @param logs by name, how often each has begun or ended; has all earlier names
	 * @throws StorageException if they can't be stored
	 */
	default void rememberLogs(Map<String, Integer> logs) {
		// The node learns them from its peers.
	}

	/**
	 * Returns what {@link #storeFormatLevel} has stored last.
	 * @throws StorageException if the storage can't be read
	 */
	default OptionalInt formatLevel() {
		return PeerTableLevel.read(this);
	}

	/**
	 * Stores the cluster's format level, as durably as the logs. By default, it is kept
	 * with the {@linkplain #peersIn identities of the peers}, in configuration 0. Called
	 * by one thread at a time, while others use the storages of the logs.
	 * @throws StorageException if it can't be stored
	 */
	default void storeFormatLevel(int level) {
		PeerTableLevel.write(this, level);
	}

	/**
	 * Returns the stored identities of the peers' storages in a configuration. They only
	 * apply there: in a later configuration, peers may have new storages.
	 * @param configurationId number of the configuration
	 * @return identities, stored as long as the logs are
	 */
	PeerStorageIds peersIn(int configurationId);

	/**
	 * Releases the resources that the storages share. Each storage has to be closed by
	 * the caller that opened it.
	 */
	@Override
	void close();

}
