package io.omnipaxos.test.internal.chaos;

import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.SimulationSettings;

/**
 * Everything that happens to a cluster in a run, from its settings to its end.
 *
 * @param settings settings of the cluster
 * @param steps inputs and faults in the order of their times
 * @param chaosEnds end of the last fault, in units of time
 * @param hub node that is connected to a quorum after the faults
 * @param leftOver links that are available then, until all are restored
 * @param silent whether nothing is appended then, and all links are restored immediately
 */
record Plan(SimulationSettings settings, List<Step> steps, long chaosEnds, NodeId hub, Graph leftOver, boolean silent) {

	Plan {
		steps = List.copyOf(steps);
	}

	Plan with(List<Step> fewer) {
		return new Plan(this.settings, fewer, this.chaosEnds, this.hub, this.leftOver, this.silent);
	}

	/** An action at a certain time. */
	record Step(long at, Action action) {

		@Override
		public String toString() {
			return "%6s  %s".formatted(this.at, this.action);
		}

	}

}
