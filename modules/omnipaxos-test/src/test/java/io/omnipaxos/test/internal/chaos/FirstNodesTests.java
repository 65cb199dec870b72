package io.omnipaxos.test.internal.chaos;

import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Nodes with empty logs can't tell whether their cluster is new. */
class FirstNodesTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final NodeId N3 = new NodeId(3);

	private static final Timespan LONG_ENOUGH = Timespan.electionRounds(20);

	private final SimulatedCluster cluster = SimulatedCluster.of(SimulationSettings.ofNodes(3, 42), new FirstNodes());

	@Test
	void aLogBeginsOnceAllNodesAreThere() {
		this.cluster.crash(N3);
		SimulatedAppend append = this.cluster.append(N1, "first");
		this.cluster.run(LONG_ENOUGH);
		assertThat(this.cluster.leader()).isNull();

		this.cluster.restart(N3);

		this.cluster.runUntil(Condition.decided(append), LONG_ENOUGH);
	}

	@Test
	void aLeaderThatFailsBeforeAnotherNodeHasItsLogIsWaitedFor() {
		ClusterConfig config = this.cluster.settings().cluster();
		config.nodes()
			.forEach((from) -> config.peersOf(from).forEach((to) -> this.cluster.loseNext(from, to, AcceptSync.class)));
		this.cluster.runUntil(new Condition("a node leads", (now) -> now.leader() != null), LONG_ENOUGH);
		NodeId first = this.cluster.leader().pid();
		this.cluster.crash(first);
		this.cluster.run(LONG_ENOUGH);
		assertThat(this.cluster.leader()).isNull();

		this.cluster.restart(first);

		this.cluster.runUntil(Condition.oneLeader(), LONG_ENOUGH);
	}

	@Test
	void aMajorityIsEnoughAsSoonAsANodeHasTheLeadersLog() {
		this.cluster.runUntil(Condition.oneLeader(), LONG_ENOUGH);
		this.cluster.crash(this.cluster.leader().pid());

		this.cluster.runUntil(Condition.oneLeader(), LONG_ENOUGH);
	}

	@Test
	void anEmptyNodeAndOneWithTheLogNeedNoOther() {
		this.cluster.runUntil(Condition.oneLeader(), LONG_ENOUGH);
		this.cluster.append(N1, "kept");
		this.cluster.runUntil(Condition.converged(), LONG_ENOUGH);
		assertThat(this.cluster.loseStorage(N2)).isTrue();
		this.cluster.crash(N3);

		this.cluster.restart(N2);
		SimulatedAppend append = this.cluster.append(N2, "next");

		this.cluster.runUntil(Condition.decided(append), LONG_ENOUGH);
		assertThat(this.cluster.node(N2).decided()).containsExactly("kept", "next");
	}

}
