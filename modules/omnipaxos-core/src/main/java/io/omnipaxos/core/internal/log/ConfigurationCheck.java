package io.omnipaxos.core.internal.log;

import java.util.List;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageConfigurationException;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a log is only opened in the configuration that it belongs to, or in a
 * later one.
 * <p>
 * A quorum of other nodes, or of another size, may not know what was decided in the
 * stored configuration, and could decide differently. This can't happen in a later
 * configuration, because a node can only lead there if it knows everything that was
 * decided before.
 * <p>
 * A node that has promised nothing and has an empty log has not taken part in anything.
 * Its stored configuration may be wrong, and is corrected.
 */
public final class ConfigurationCheck {

	private ConfigurationCheck() {
	}

	/**
	 * Returns the configuration in which a log is opened. After a change of members, the
	 * log defines them. The settings are then only used if they name a later
	 * configuration: the node continues a log that has ended, or waits for a
	 * configuration that its log has not reached yet.
	 */
	public static ClusterConfig present(StoredState stored, ClusterConfig settings, NodeId self) {
		ClusterConfig last = last(stored);
		Membership named = stored.lineage().latest();
		boolean asksOnly = tookPart(stored) && !settings.nodes().contains(self);
		if (last == null || (named == null && !asksOnly)) {
			return settings;
		}
		if (named != null && isLater(named.configuration(), last)) {
			if (isLater(named.configuration(), settings)) {
				return last;
			}
			last = named.configuration();
		}
		return isLater(settings, last) ? settings : last;
	}

	/**
	 * Returns the last configuration that the node took part in, or that its log has
	 * reached without a restart. Its members are those in the log, if the log names them.
	 */
	private static @Nullable ClusterConfig last(StoredState stored) {
		ClusterConfig recorded = tookPart(stored) ? stored.configuration() : null;
		ClusterConfig reached = stored.lineage().reachedByItself();
		Membership named = stored.lineage().latest();
		if (recorded == null || (reached != null && !isLater(recorded, reached))) {
			return reached;
		}
		if (named != null && named.configuration().configurationId() == recorded.configurationId()) {
			return named.configuration();
		}
		return recorded;
	}

	private static boolean isLater(ClusterConfig one, ClusterConfig other) {
		return one.configurationId() > other.configurationId();
	}

	/**
	 * Checks whether a log may be opened in a configuration.
	 * @throws StorageConfigurationException if the log belongs to another configuration
	 * that is not an earlier one
	 */
	public static void mayGoOn(StoredState stored, ReplicaLog log, ClusterConfig wanted, ServerConfig server) {
		ClusterConfig last = last(stored);
		if (!tookPart(stored) || (last != null && wanted.isSameAs(last))) {
			return;
		}
		if (last == null) {
			throw new StorageConfigurationException(wanted.toString(), "one that its storage has not kept");
		}
		int first = server.firstConfigurationId();
		if (first > 1 && first == wanted.configurationId() && mayBeginIn(wanted, last, log)) {
			return;
		}
		if (last.configurationId() < first && first <= wanted.configurationId()) {
			throw new StorageConfigurationException(wanted + " as a new log", last.toString());
		}
		ClusterConfig reached = reached(last, log.decidedPrefix().stopSign());
		boolean missedNothing = !needsEveryNode(reached) || !reached.nodes().contains(server.pid());
		boolean mayBeReached = isLater(wanted, reached) && (missedNothing || log.isEndOf(last));
		if (!mayBeReached && !wanted.isSameAs(reached)) {
			throw new StorageConfigurationException(wanted.toString(), reached.toString());
		}
	}

	/**
	 * Whether a log that was used before may start in a configuration as if it were new.
	 * No node leads there before all nodes have promised, and none with other contents
	 * gets that far. So it is enough if one of them would have what was decided
	 * elsewhere.
	 */
	private static boolean mayBeginIn(ClusterConfig wanted, ClusterConfig recorded, ReplicaLog log) {
		if (log.accepted() == 0) {
			return isQuorum(recorded.nodes(), recorded, wanted);
		}
		Entry.StopSign end = log.decidedPrefix().stopSign();
		if (end == null || log.accepted() > log.decided()) {
			return false;
		}
		// No node has started in the configuration that the stop-sign names, or one of
		// its
		// new nodes would know.
		ClusterConfig skipped = end.next();
		List<NodeId> comingAnew = skipped.nodes().stream().filter((node) -> !recorded.nodes().contains(node)).toList();
		return skipped.configurationId() > recorded.configurationId()
				&& skipped.configurationId() < wanted.configurationId() && isQuorum(comingAnew, skipped, wanted);
	}

	/** Whether a prepare quorum of a configuration is among the nodes of another. */
	private static boolean isQuorum(List<NodeId> nodes, ClusterConfig theirs, ClusterConfig other) {
		return nodes.stream().filter(other.nodes()::contains).count() >= theirs.prepareQuorum();
	}

	/**
	 * Whether a write quorum includes every node, so that none of them can have missed
	 * the end of the configuration.
	 */
	private static boolean needsEveryNode(ClusterConfig configuration) {
		return configuration.writeQuorum() == configuration.nodes().size();
	}

	/**
	 * Ignores a stop-sign from before the stored configuration, in which nothing may have
	 * been decided since.
	 */
	private static ClusterConfig reached(ClusterConfig recorded, Entry.@Nullable StopSign end) {
		return (end != null && end.next().configurationId() > recorded.configurationId()) ? end.next() : recorded;
	}

	/** Whether a node has promised anything or has any decided entries. */
	static boolean tookPart(StoredState stored) {
		return !stored.promise().equals(Ballot.NONE) || stored.decidedIndex() > 0;
	}

}
