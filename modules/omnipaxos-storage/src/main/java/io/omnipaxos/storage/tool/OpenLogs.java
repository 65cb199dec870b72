package io.omnipaxos.storage.tool;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.format.Damage;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;

/**
 * All logs of a node. They are open, so that no node can write them.
 *
 * @param storages logs by name
 */
record OpenLogs(Map<String, Storage> storages) implements AutoCloseable {

	static OpenLogs of(NodeData data) {
		OpenLogs opened = new OpenLogs(new TreeMap<>());
		try {
			for (String name : data.logs()) {
				opened.storages.put(name, data.storage().open(name));
			}
			return opened;
		}
		catch (RuntimeException ex) {
			opened.close();
			throw ex;
		}
	}

	/** Returns the latest configuration that one of the logs has reached. */
	ClusterConfig configuration() {
		return this.storages.values()
			.stream()
			.map(Storage::load)
			.flatMap((log) -> Stream.concat(Stream.ofNullable(log.lineage().latest()).map(Membership::configuration),
					Stream.ofNullable(log.configuration())))
			.max(Comparator.comparingInt(ClusterConfig::configurationId))
			.orElse(ClusterConfig.of(1, 1));
	}

	/** Copies all accepted entries, because each of them may have been confirmed. */
	void writeTo(LogSink sink) {
		this.storages.forEach((name, log) -> write(name, log, log.load(), sink));
	}

	/** Same as above, for one log. */
	static void write(String name, LogSource log, StoredState state, LogSink sink) {
		long known = state.lineage().log();
		LogStart start = new LogStart(name, state.compactedIndex(), state.snapshot(),
				(known != 0) ? known : Lineage.identityOf(state.compactedSessions()), state.compactedSessions());
		if (!start.copy(log, state.acceptedIndex(), sink)) {
			throw Damage.of("Entries of log %s, or parts of its snapshot, are missing".formatted(name));
		}
	}

	@Override
	public void close() {
		this.storages.values().forEach(Storage::close);
	}

}
