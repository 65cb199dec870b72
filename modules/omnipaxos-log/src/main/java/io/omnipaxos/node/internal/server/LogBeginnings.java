package io.omnipaxos.node.internal.server;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageConfigurationException;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.OmniPaxosConfig;
import org.jspecify.annotations.Nullable;

/**
 * Determines the configuration in which a log is opened. The members in the settings are
 * outdated if other logs of the node have changed theirs while running.
 */
final class LogBeginnings {

	/** Latest configuration that one of the node's logs continued in, or {@code null}. */
	private final @Nullable ClusterConfig reached;

	LogBeginnings(Collection<StoredState> logs) {
		ClusterConfig latest = null;
		for (StoredState log : logs) {
			Membership membership = log.lineage().latest();
			if (membership != null && membership.goesOn()
					&& (latest == null || membership.configuration().configurationId() > latest.configurationId())) {
				latest = membership.configuration();
			}
		}
		this.reached = latest;
	}

	/**
	 * Opens one of the logs. If it belongs to another configuration, the exception tells
	 * the operator the state of all logs: otherwise an empty storage would seem to be a
	 * solution.
	 * @param stored stored state of each log
	 */
	static <R> R opening(Map<DefaultReplicatedLog<?>, StoredState> stored, Supplier<R> log) {
		try {
			return log.get();
		}
		catch (StorageConfigurationException ex) {
			String contents = stored.entrySet()
				.stream()
				.map((one) -> describe(one.getKey().name(), one.getValue().acceptedIndex()))
				.collect(Collectors.joining(", "));
			throw new StorageConfigurationException(ex.expected(), ex.found(), contents);
		}
	}

	private static String describe(String log, long length) {
		return "log %s with %s".formatted(log, (length == 1) ? "1 entry" : length + " entries");
	}

	/** Returns the status of a log whose replica has not started. */
	// In class files NullAway misses annotations on nested types, here on Entry.StopSign.
	@SuppressWarnings("NullAway")
	static ReplicaStatus statusBeforeStart(OmniPaxosConfig config, LogIndexes indexes) {
		ClusterConfig cluster = config.cluster();
		NodeId self = config.server().pid();
		return new ReplicaStatus(self, cluster.configurationId(), Role.SYNCING, null, Ballot.NONE, Ballot.NONE, true,
				indexes, new ReplicaStatus.Connectivity(false, false, false), 0, 0, false, null, -1, List.of(), false,
				cluster, !cluster.nodes().contains(self), List.of());
	}

	/**
	 * Returns the settings with which a log is opened.
	 * @param config settings of the application
	 * @param log its stored state
	 */
	OmniPaxosConfig configOf(OmniPaxosConfig config, StoredState log) {
		ClusterConfig latest = this.reached;
		if (latest == null || latest.configurationId() < config.cluster().configurationId()) {
			return config;
		}
		Membership own = log.lineage().latest();
		ClusterConfig last = log.configuration();
		if (own != null) {
			ClusterConfig named = own.configuration();
			ClusterConfig present = (last != null && last.configurationId() > named.configurationId()) ? last : named;
			boolean skips = !own.goesOn() && config.server().firstConfigurationId() > present.configurationId();
			return skips ? config : notBeyond(present, config);
		}
		if (last == null || (log.promise().equals(Ballot.NONE) && log.decidedIndex() == 0)) {
			return openedIn(latest, 1, config);
		}
		if (last.configurationId() <= config.server().firstConfigurationId()) {
			return notBeyond(last, config);
		}
		// In earlier releases, such a log began in the configuration of the others.
		boolean untouched = log.acceptedIndex() == 0 && log.acceptedRound().equals(Ballot.NONE);
		return openedIn(last, untouched ? 1 : last.configurationId(), config);
	}

	/**
	 * The settings may name the configuration that the others have reached; this log has
	 * to follow them.
	 */
	private static OmniPaxosConfig notBeyond(ClusterConfig own, OmniPaxosConfig config) {
		return (config.cluster().configurationId() > own.configurationId()) ? new OmniPaxosConfig(own, config.server())
				: config;
	}

	/**
	 * If a log began in an earlier configuration, a node neither votes nor leads before
	 * it knows the start: a new log waits there for it.
	 */
	private static OmniPaxosConfig openedIn(ClusterConfig configuration, int first, OmniPaxosConfig config) {
		return new OmniPaxosConfig(configuration, config.server().withFirstConfigurationId(first));
	}

}
