package io.omnipaxos.test.internal.simulation;

import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What all nodes of a simulated cluster share, except for their present configuration.
 */
record NodeSurroundings(ClusterConfig cluster, @Nullable FoldFaults folds, Agenda agenda, Chance chance,
		Network network, Observers observers) {

	NodeSurroundings in(ClusterConfig next) {
		return new NodeSurroundings(next, this.folds, this.agenda, this.chance, this.network, this.observers);
	}

	/** Returns the folder of a node, or {@code null} if no snapshots are taken. */
	@Nullable SnapshotFolder folder(NodeId pid) {
		return (this.folds != null) ? this.folds.guard(pid, new WholeContentFolder(this.cluster.nodes().indexOf(pid)))
				: null;
	}

	/** Returns whether snapshots are taken. */
	boolean takesSnapshots() {
		return this.folds != null;
	}

}
