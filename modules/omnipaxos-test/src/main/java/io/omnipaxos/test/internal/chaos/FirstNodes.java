package io.omnipaxos.test.internal.chaos;

import java.util.Objects;

import io.omnipaxos.test.internal.simulation.Observer;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulatedNode;
import org.jspecify.annotations.Nullable;

/**
 * Has nodes start as the first ones of a cluster do: one whose log is empty leads only
 * with the promises of all nodes.
 */
final class FirstNodes implements Observer {

	private @Nullable SimulatedCluster cluster;

	@Override
	public void begins(SimulatedCluster begun) {
		this.cluster = begun;
	}

	@Override
	public void started(SimulatedNode node) {
		SimulatedCluster own = Objects.requireNonNull(this.cluster);
		own.after(0, () -> own.tell(node.pid(), "begin with all nodes", (core) -> core.beginWithAll(true)));
	}

	/** Returns whether a node has nothing of the log, and had no leader. */
	static boolean isUntouched(SimulatedNode node) {
		return node.core().indexes().accepted() == 0 && node.core().status().acceptedRound().n() == 0;
	}

}
