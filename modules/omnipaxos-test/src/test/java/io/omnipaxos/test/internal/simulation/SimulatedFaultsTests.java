package io.omnipaxos.test.internal.simulation;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.internal.simulation.Condition.converged;
import static io.omnipaxos.test.internal.simulation.Condition.decided;
import static io.omnipaxos.test.internal.simulation.Condition.everyNodeDecided;
import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;
import static org.assertj.core.api.Assertions.assertThat;

/** A simulated cluster only injects faults that the protocol tolerates. */
class SimulatedFaultsTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final NodeId N3 = new NodeId(3);

	private final SimulatedCluster cluster = SimulatedCluster.ofNodes(3, 1).ledBy(N1);

	@Test
	void aNodeThatHasLostItsStorageGetsTheLogAnew() {
		this.cluster.append(N1, "a");
		this.cluster.runUntil(converged(), electionRounds(20));

		assertThat(this.cluster.loseStorage(N1)).isTrue();
		assertThat(this.cluster.node(N1).storage().stored().decidedIndex()).isZero();

		this.cluster.restart(N1);
		this.cluster.append(N1, "b");
		this.cluster.runUntil(everyNodeDecided("a", "b"), electionRounds(40));
	}

	/** It would form a majority with the third node, which lacks decided entries. */
	@Test
	void aStorageThatTheOthersNeedIsNotLost() {
		this.cluster.crash(N3);
		this.cluster.runUntil(decided(this.cluster.append(N1, "a")), electionRounds(20));

		assertThat(this.cluster.loseStorage(N2)).isFalse();
		assertThat(this.cluster.node(N2).isUp()).isTrue();
	}

	@Test
	void aSnapshotterFailsOnceAndItsCallerIsTold() {
		this.cluster.append(N1, "a");
		this.cluster.runUntil(converged(), electionRounds(20));
		this.cluster.failSnapshotter(N1, 1);

		snapshot();
		assertThat(this.cluster.node(N1).notices()).hasAtLeastOneElementOfType(Notice.CompactionFailed.class);
		assertThat(this.cluster.node(N1).core().indexes().compacted()).isZero();

		snapshot();
		assertThat(this.cluster.node(N1).core().indexes().compacted()).isEqualTo(1);
	}

	private void snapshot() {
		this.cluster.compact(N1, "snapshot", true, (replica) -> replica.snapshot(null, true));
		this.cluster.runUntil(converged(), electionRounds(20));
	}

}
