package io.omnipaxos.node.state;

import java.util.stream.Stream;

import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.node.state.StateStatus.Warning;
import org.jspecify.annotations.Nullable;

/**
 * Returns the progress and the problems of a state on a node.
 *
 * @param state the state
 * @param log its log
 * @param comparisons comparisons with the other nodes
 * @param clock clock of the cluster
 */
record StateHealth(LiveState<?> state, DefaultReplicatedLog<?> log, Comparisons comparisons, ClusterClock clock) {

	StateStatus status() {
		Trouble reason = this.state.trouble();
		Divergence divergence = this.comparisons.current();
		long applied = this.state.subscribed().position();
		Replica replica = this.log.replica();
		if (replica != null && replica.view().failure() != null) {
			return new StateStatus(applied, Condition.FAILED, "%s. Fix the cause, and restart the node"
				.formatted(replica.view().stoppedException().getMessage()));
		}
		if (reason != null) {
			return new StateStatus(applied, reason.condition(), reason.message());
		}
		if (divergence != null) {
			return new StateStatus(applied, Condition.DIVERGED,
					"This node has a different state than the majority, at the latest since index %s"
						.formatted(divergence.index()));
		}
		this.clock.refresh();
		String doubt = this.clock.doubt(this.state.time());
		if (doubt != null) {
			return new StateStatus(applied, Condition.FAILED, doubt);
		}
		return Stream
			.of(running(applied, this.log.snapshotProblem(), Warning.SNAPSHOT_FAILED),
					running(applied, this.state.machine().open().problem(), Warning.EFFECT_BEHIND),
					running(applied, this.clock.problem(this.state.time()), Warning.CLOCK_OFF))
			.filter((status) -> status.problem() != null)
			.findFirst()
			.orElse(running(applied, null, null));
	}

	private static StateStatus running(long applied, @Nullable String problem, @Nullable Warning warning) {
		return new StateStatus(applied, Condition.RUNNING, problem, warning);
	}

}
