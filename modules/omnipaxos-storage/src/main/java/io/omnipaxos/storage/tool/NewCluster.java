package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.util.Collection;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Creates a new cluster from the data of one node, after the majority of its cluster was
 * lost permanently. All entries that the node had accepted become decided, because they
 * may have been decided before. Its logs continue with this node alone.
 * <p>
 * The new cluster has another name, so that nodes of the previous one that return can't
 * take part in it or change anything.
 */
final class NewCluster {

	/** Name of the cluster until all logs are converted, so that no node can start. */
	private static final String BEGINNING = "%s (beginning)";

	private final PrintStream out;

	private final Place place;

	NewCluster(PrintStream out, Place place) {
		this.out = out;
		this.place = place;
	}

	/**
	 * Creates the cluster, or continues an interrupted attempt.
	 * @param name name of the new cluster, or {@code null} to only report what may be
	 * missing
	 */
	void run(@Nullable String name) {
		try (NodeData data = this.place.open(); OpenLogs logs = OpenLogs.of(data)) {
			NodeIdentity former = data.identity();
			MoveMark.of(former).ifPresent((mark) -> {
				throw new StorageException(mark.stage().advice(), null);
			});
			logs.storages().forEach(this::tellWhatMayBeMissing);
			if (name == null) {
				this.out.printf(
						"Nothing was changed. If the majority of cluster %s is lost permanently, stop all of its"
								+ " remaining nodes, and run this command with the name of the new cluster: alone %s"
								+ " NAME. Or use 'recover', which takes all remaining storages and keeps the name%n",
						former.cluster(), this.place);
				return;
			}
			if (name.isBlank() || name.equals(former.cluster())) {
				throw new StorageException(
						("The new cluster needs another name than '%s', so that no node of the previous one takes"
								+ " part in it")
							.formatted(former.cluster()),
						null);
			}
			data.identify(former.withCluster(BEGINNING.formatted(name)));
			OnlyVoter alone = alone(former, logs.storages().values());
			logs.storages().values().forEach((log) -> alone.takeOver(log, null));
			data.identify(former.withCluster(name));
			this.out.printf("Node %s is now the only node of cluster %s. Start it with omnipaxos.cluster.name=%s, and"
					+ " add other nodes, each with an empty storage%n", former.node(), name, name);
			Renaming.tell(this.out, this.place.clusterOf(former), name);
		}
	}

	private void tellWhatMayBeMissing(String name, Storage log) {
		LogCheck.read(log);
		StoredState state = log.load();
		this.out.printf(
				"Log %s has %s entries. Entries that the lost nodes decided after these are missing. This node does"
						+ " not know whether the last %s were decided. They will be%n",
				name, state.acceptedIndex(), state.acceptedIndex() - state.decidedIndex());
	}

	/** Returns a configuration after all those that any of the logs has reached. */
	private static OnlyVoter alone(NodeIdentity self, Collection<Storage> logs) {
		int last = 0;
		Membership reached = null;
		for (Storage log : logs) {
			StoredState state = log.load();
			ClusterConfig recorded = state.configuration();
			last = Math.max(last, (recorded != null) ? recorded.configurationId() : 0);
			for (Entry entry : LogCheck.entries(log, state.decidedIndex(), state.acceptedIndex())) {
				last = Math.max(last, (entry instanceof Entry.StopSign end) ? end.next().configurationId() : 0);
			}
			Membership latest = state.lineage().latest();
			if (latest != null && latest.configuration().configurationId() >= last) {
				last = latest.configuration().configurationId();
				reached = latest;
			}
		}
		boolean begun = last > 0 && new OnlyVoter(self, last).membership().equals(reached);
		return new OnlyVoter(self, begun ? last : last + 1);
	}

}
