package io.omnipaxos.test.internal.connectivity;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.internal.simulation.Condition.everyNodeDecided;
import static io.omnipaxos.test.internal.simulation.Condition.leaderIs;
import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The cluster stays available as long as any node is connected to a quorum. The tests cut
 * links, while all nodes keep running.
 */
class PartialConnectivityTests {

	private static final long SEED = 42;

	private static final NodeId HUB = new NodeId(1);

	private static final NodeId OLD_LEADER = new NodeId(3);

	private static final NodeId BYSTANDER = new NodeId(5);

	/** One less than the paper guarantees, and messages take some time. */
	private static final double ELECTION_TIMEOUTS = 3.2;

	/** The maximum of two thousand random histories is 5.8. */
	private static final double ELECTION_TIMEOUTS_OF_SEVEN = 6;

	/**
	 * The leader only keeps its link to the hub. The hub still receives its heartbeats,
	 * but it can't decide anything. A protocol that waits until the leader is silent
	 * would wait permanently.
	 */
	@Test
	void leadershipMovesToTheOnlyNodeThatStillReachesAQuorum() {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(5, SEED).ledBy(OLD_LEADER);
		cluster.append(BYSTANDER, "before");
		cluster.runUntil(everyNodeDecided("before"), electionRounds(1));

		cluster.links().keepOnlyThoseOf(HUB);
		cluster.runUntil(leaderIs(HUB), electionRounds(4));
		cluster.append(BYSTANDER, "during");
		cluster.runUntil(everyNodeDecided("before", "during"), electionRounds(1));

		cluster.links().healAll();
		cluster.append(OLD_LEADER, "after");
		cluster.runUntil(everyNodeDecided("before", "during", "after"), electionRounds(2));
	}

	@Test
	@Tag("full")
	void noPartialPartitionStopsTheClusterForLongerThanThePaperPromises() {
		assertThat(PartialConnectivity.measure(100))
			.allSatisfy((measurement) -> assertThat(measurement.longest()).as(measurement.what())
				.isBetween(0.0, ELECTION_TIMEOUTS));
	}

	@Test
	void theOnlyNodeWithAQuorumLeadsAfterTwoElectionTimeouts() {
		PartialConnectivity five = new PartialConnectivity(5, 20);

		assertThat(five.quorumLoss().longest()).isLessThan(2.2);
		assertThat(five.constrainedElection().longest()).isLessThan(2.2);
	}

	/** Replies only spread over one link per round, and there are longer paths. */
	@Test
	@Tag("full")
	void sevenNodesNeedLittleMore() {
		assertThat(PartialConnectivity.measureSeven(50))
			.allSatisfy((measurement) -> assertThat(measurement.longest()).as(measurement.what())
				.isBetween(0.0, ELECTION_TIMEOUTS_OF_SEVEN));
	}

}
