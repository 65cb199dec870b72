package io.omnipaxos.test.internal.linearizability;

import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.SimulatedBarrier;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A proposer has decided its entry with the leader's vote, and no other node knows that.
 * Each cluster has a write quorum of two, which is no majority of four or five nodes.
 */
class EarlyDecisionTests {

	private static final NodeId LEADER = new NodeId(1);

	private static final NodeId PROPOSER = new NodeId(2);

	private static final NodeId READER = new NodeId(3);

	private static final Timespan WAIT = Timespan.electionRounds(20);

	@ParameterizedTest
	@ValueSource(ints = { 3, 4, 5 })
	void aReadSeesTheEntry(int nodes) {
		SimulatedCluster cluster = decidedEarly(nodes);

		SimulatedBarrier barrier = cluster.readBarrier(READER);
		cluster.run(Timespan.units(2));
		cluster.links().healAll();

		assertThat(seenAt(cluster, barrier)).containsExactly("early");
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 4, 5 })
	void aReadUnderTheNextLeaderSeesTheEntry(int nodes) {
		SimulatedCluster cluster = decidedEarly(nodes);

		cluster.crash(PROPOSER);
		cluster.links().healAll();
		cluster.tell(READER, "take over", OmniPaxos::tryBecomeLeader);

		assertThat(seenAt(cluster, cluster.readBarrier(READER))).containsExactly("early");
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 4, 5 })
	void aReadInTheNextConfigurationSeesTheEntry(int nodes) {
		SimulatedCluster cluster = decidedEarly(nodes);

		cluster.links().healAll();
		cluster.links().isolate(PROPOSER);
		ClusterConfig next = new ClusterConfig(2, cluster.settings().cluster().nodes(), null);
		cluster.runUntil(Condition.decided(cluster.reconfigure(READER, next, "")), WAIT);
		cluster.run(Timespan.electionRounds(1));
		cluster.nodes()
			.stream()
			.filter((node) -> !node.pid().equals(PROPOSER))
			.forEach((node) -> cluster.goOn(node.pid(), false));

		assertThat(seenAt(cluster, cluster.readBarrier(READER))).startsWith("early");
	}

	private static SimulatedCluster of(int nodes) {
		List<NodeId> pids = LongStream.rangeClosed(1, nodes).mapToObj(NodeId::new).toList();
		return SimulatedCluster
			.of(SimulationSettings.of(new ClusterConfig(1, pids, new FlexibleQuorum(nodes - 1, 2)), 42)
				.withServer((server) -> server.withElectionTickTimeout(50).withResendMessageTickTimeout(100)));
	}

	/** Afterwards, the leader only has links to the proposer and the reader. */
	private static SimulatedCluster decidedEarly(int nodes) {
		SimulatedCluster cluster = of(nodes);
		cluster.tell(LEADER, "take over", OmniPaxos::tryBecomeLeader);
		cluster.run(Timespan.ticks(1));
		cluster.links().partition(LEADER, PROPOSER);
		cluster.loseNext(PROPOSER, LEADER, Accepted.class);
		cluster.runUntil(Condition.decided(cluster.append(PROPOSER, "early")), Timespan.units(2));
		cluster.links().heal(LEADER, READER);
		assertThat(cluster.node(LEADER).decided()).isEmpty();
		return cluster;
	}

	private static List<String> seenAt(SimulatedCluster cluster, SimulatedBarrier barrier) {
		cluster.runUntil(Condition.reached(barrier), WAIT);
		return barrier.seen();
	}

}
