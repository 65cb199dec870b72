package io.omnipaxos.test.internal.connectivity;

import java.util.SplittableRandom;
import java.util.stream.Stream;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulatedNode;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.internal.simulation.Condition.decided;
import static io.omnipaxos.test.internal.simulation.Condition.everyRunningNodeDecided;
import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * How fast a lost leader is replaced, with and without notifications of lost connections.
 * A leader that is still running must not be replaced.
 */
class FailOverTests {

	private static final int SEEDS = 300;

	private static final int ELECTIONS = 100;

	private static final NodeId LEADER = new NodeId(2);

	private static final NodeId UP_TO_DATE = new NodeId(1);

	private static final NodeId FAR_BEHIND = new NodeId(3);

	/**
	 * The rounds of simulated nodes end almost at the same time, which is the worst case.
	 */
	@Test
	@Tag("full")
	void aLeaderWhoseLossIsNoticedIsReplacedWithinTwoElectionTimeouts() {
		for (int nodes = 3; nodes <= 5; nodes += 2) {
			Measurement noticed = FailOver.measure(nodes, true, SEEDS);
			assertThat(noticed.share(0.5)).as(noticed.what()).isLessThan(1.7);
			assertThat(noticed.longest()).as(noticed.what()).isLessThan(2.2);
		}
	}

	@Test
	@Tag("full")
	void aLeaderWhoseLossIsNotNoticedIsReplacedWithinThree() {
		for (int nodes = 3; nodes <= 5; nodes += 2) {
			Measurement unnoticed = FailOver.measure(nodes, false, SEEDS);
			assertThat(unnoticed.longest()).as(unnoticed.what()).isLessThan(3.2);
		}
	}

	/** A node that has promised the first ballot does not compete with it. */
	@Test
	@Tag("full")
	void aLostLeaderIsReplacedByOneElection() {
		for (int nodes = 3; nodes <= 7; nodes += 2) {
			for (int seed = 1; seed <= ELECTIONS; seed++) {
				assertThat(FailOver.elections(nodes, seed % 2 == 0, seed)).as("%d nodes, seed %d", nodes, seed)
					.isEqualTo(1);
			}
		}
	}

	/**
	 * It would have to fetch hundreds of pieces before it can lead, and the others
	 * already have them.
	 */
	@Test
	void aNodeThatIsFarBehindDoesNotKeepTheLead() {
		for (int seed = 1; seed <= 20; seed++) {
			SimulatedCluster cluster = SimulatedCluster
				.of(SimulationSettings.ofNodes(5, seed)
					.withServer((server) -> server.withLimits(new Limits(100, 100_000, 100_000, 1, 100_000, 0))))
				.ledBy(LEADER);
			cluster.crash(FAR_BEHIND);
			for (int i = 0; i < 500; i++) {
				cluster.append(LEADER, "entry " + i);
			}
			cluster.runUntil(everyRunningNodeDecided(500), electionRounds(100));
			cluster.restart(FAR_BEHIND);
			cluster.run(electionRounds(2));
			cluster.crash(LEADER);
			SimulatedAppend append = cluster.append(UP_TO_DATE, "after");

			cluster.runUntil(decided(append), electionRounds(8));
		}
	}

	/**
	 * Lost connections that are restored before the end of the round cause no election.
	 */
	@Test
	void aLeaderWhoseConnectionsFlapStaysWhereItIs() {
		for (int seed = 1; seed <= 20; seed++) {
			SimulatedCluster cluster = stable(seed);
			Ballot led = cluster.node(LEADER).core().status().promise();
			SplittableRandom random = new SplittableRandom(seed);
			for (int flap = 0; flap < 100; flap++) {
				cluster.run(Timespan.units(1 + random.nextInt(2 * SimulatedCluster.TICK)));
				followers(cluster).forEach((node) -> {
					cluster.links().announceLoss(node, LEADER);
					cluster.tell(node, "reconnected", (replica) -> replica.reconnected(LEADER));
				});
			}
			cluster.run(electionRounds(3));
			assertThat(cluster.nodes()).extracting((node) -> node.core().status().promise()).containsOnly(led);
		}
	}

	/** The other follower is content with the leader, and reports that. */
	@Test
	void aLeaderThatOnlyOneOfItsFollowersLosesStaysWhereItIs() {
		for (int seed = 1; seed <= 20; seed++) {
			SimulatedCluster cluster = stable(seed);
			Ballot led = cluster.node(LEADER).core().status().promise();
			NodeId loser = followers(cluster).findFirst().orElseThrow();
			SplittableRandom random = new SplittableRandom(seed);
			for (int alarm = 0; alarm < 100; alarm++) {
				cluster.run(Timespan.units(1 + random.nextInt(2 * SimulatedCluster.TICK)));
				cluster.links().announceLoss(loser, LEADER);
			}
			cluster.run(electionRounds(3));
			assertThat(cluster.nodes()).extracting((node) -> node.core().status().promise()).containsOnly(led);
		}
	}

	/** The heartbeats of its present round were lost before it returned. */
	@Test
	void aNodeThatIsAskedToLeadRightAfterAPartitionKeepsTheLead() {
		for (int seed = 1; seed <= 20; seed++) {
			SimulatedCluster cluster = stable(seed);
			cluster.links().isolate(UP_TO_DATE);
			cluster.run(electionRounds(3 + seed / 20.0));
			cluster.links().healAll();

			cluster.tell(UP_TO_DATE, "take over", OmniPaxos::tryBecomeLeader);
			cluster.run(electionRounds(5));

			assertThat(cluster.nodes()).as("seed %d", seed)
				.extracting((node) -> node.core().status().promise().pid())
				.containsOnly(UP_TO_DATE);
		}
	}

	private static SimulatedCluster stable(int seed) {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(3, seed).ledBy(LEADER);
		cluster.run(electionRounds(3));
		return cluster;
	}

	private static Stream<NodeId> followers(SimulatedCluster cluster) {
		return cluster.nodes().stream().map(SimulatedNode::pid).filter((pid) -> !pid.equals(LEADER));
	}

}
