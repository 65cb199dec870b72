package io.omnipaxos.node.internal.server;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StoredState;

/** Reads to which configuration a storage is bound, before its node starts. */
public final class StoredConfiguration {

	private StoredConfiguration() {
	}

	/**
	 * Returns the latest configuration of all logs that have a promise or an entry.
	 * @param logs names of the node's logs, none of which is open. Those that an earlier
	 * version of the application had only count if all of these are unused: a log that
	 * was opened in a configuration that only another one has reached could not end its
	 * own
	 */
	public static Optional<ClusterConfig> of(StorageFactory storage, Collection<String> logs) {
		storage.prepare(logs);
		return latest(storage, logs).or(() -> latest(storage, storage.usedLogs()));
	}

	private static Optional<ClusterConfig> latest(StorageFactory storage, Collection<String> logs) {
		return logs.stream()
			.map((log) -> load(storage, log))
			.filter((log) -> log.acceptedIndex() > 0 || !log.promise().equals(Ballot.NONE))
			.flatMap(StoredConfiguration::configurations)
			.max(Comparator.comparingInt(ClusterConfig::configurationId));
	}

	private static StoredState load(StorageFactory storage, String log) {
		try (Storage opened = storage.open(log)) {
			return opened.load();
		}
	}

	/** The log's own comes first, so that it wins if both have the same number. */
	private static Stream<ClusterConfig> configurations(StoredState log) {
		return Stream.concat(Stream.ofNullable(log.lineage().latest()).map(Membership::configuration),
				Stream.ofNullable(log.configuration()));
	}

}
