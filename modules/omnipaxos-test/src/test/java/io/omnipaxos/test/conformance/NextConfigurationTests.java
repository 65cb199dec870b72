package io.omnipaxos.test.conformance;

import java.util.List;
import java.util.function.Predicate;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulatedNode;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.test.conformance.Scenario.N1;
import static io.omnipaxos.test.conformance.Scenario.N2;
import static io.omnipaxos.test.conformance.Scenario.N3;
import static io.omnipaxos.test.conformance.Scenario.N4;
import static io.omnipaxos.test.conformance.Scenario.N5;
import static io.omnipaxos.test.conformance.Scenario.SEED;
import static io.omnipaxos.test.conformance.Scenario.WAIT;
import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A log continues with all its entries in the configuration that its stop-sign names.
 */
class NextConfigurationTests {

	private static final ClusterConfig NEXT = ClusterConfig.of(2, 1, 2, 3);

	@Test
	void theLogGoesOnWhereItEnded() {
		SimulatedCluster cluster = endedAfter("before");

		cluster.nodes().forEach((node) -> cluster.goOn(node.pid(), false));
		SimulatedAppend after = cluster.append(N2, "after");
		cluster.runUntil(Condition.everyNodeDecided("before", "stop-sign", "after"), WAIT);

		assertThat(after.index()).isEqualTo(2);
		assertThat(cluster.node(N1).core().status().isStopped()).isFalse();
	}

	@Test
	void aNodeWithAnEmptyDiskIsGivenWhatTheOthersHave() {
		SimulatedCluster cluster = endedAfter("before");

		cluster.goOn(N3, true);
		cluster.goOn(N1, false);
		cluster.goOn(N2, false);
		cluster.append(N3, "after");

		cluster.runUntil(Condition.everyNodeDecided("before", "stop-sign", "after"), WAIT);
	}

	/** Otherwise, two empty nodes would be a majority, and start a new log. */
	@Test
	void noNodeLeadsWithoutWhatWasDecidedBefore() {
		SimulatedCluster cluster = endedAfter("before");
		cluster.goOn(N2, true);
		cluster.crash(N1);
		cluster.crash(N3);
		cluster.goOn(N3, false);
		cluster.crash(N3);

		cluster.tell(N2, "take over", OmniPaxos::tryBecomeLeader);
		cluster.run(electionRounds(10));
		assertThat(cluster.node(N2).core().status()).satisfies((status) -> {
			assertThat(status.role()).isEqualTo(Role.SYNCING);
			assertThat(status.begun()).isFalse();
		});

		cluster.restart(N3);
		cluster.append(N2, "after");
		cluster.runUntil(Condition.decidedBy(N2, "before", "stop-sign", "after"), WAIT);
		assertThat(cluster.node(N2).core().status().begun()).isTrue();
	}

	/** Two nodes were given the settings of a configuration that had not started. */
	@Test
	void aNodeThatGoesBackHasLearntNothingMeanwhile() {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(5, SEED).ledBy(N2);
		cluster.crash(N5);
		cluster.ledBy(N1).links().isolate(N1);
		cluster.append(N1, "of a leader cut off");
		cluster.run(electionRounds(10));
		cluster.runUntil(Condition.decided(cluster.append(N3, "decided")), WAIT);
		cluster.run(electionRounds(10));

		cluster.restartIn(N2, ClusterConfig.of(2, 1, 2, 3, 4, 5));
		cluster.restartIn(N5, ClusterConfig.of(2, 1, 2, 3, 4, 5));
		cluster.run(electionRounds(10));
		assertThat(cluster.node(N5).core().indexes().decided()).isZero();

		cluster.restartIn(N5, cluster.settings().cluster());
		cluster.links().keepOnly((from, to) -> List.of(N1, N5).containsAll(List.of(from, to)));
		cluster.run(electionRounds(10));
		cluster.restartIn(N2, cluster.settings().cluster());
		cluster.links().healAll();
		cluster.runUntil(Condition.converged(), WAIT);
		assertThat(cluster.node(N5).decided()).startsWith("decided");
	}

	/**
	 * The first configuration has not ended, and three other nodes are still a majority
	 * of it.
	 */
	@Test
	void aNodeThatHasSomethingOfALogIsNotTalkedIntoANewOne() {
		SimulationSettings settings = SimulationSettings.ofNodes(5, SEED)
			.withServer(N1, (server) -> server.withFirstConfigurationId(2));
		SimulatedCluster cluster = SimulatedCluster.of(settings);
		cluster.crash(N1);
		cluster.ledBy(N2);
		cluster.runUntil(Condition.decided(cluster.append(N2, "before")), WAIT);
		cluster.run(electionRounds(3));

		ClusterConfig mistaken = ClusterConfig.of(2, 1, 2);
		cluster.restartIn(N2, mistaken);
		cluster.restartIn(N1, mistaken);
		cluster.append(N1, "in a log of its own");
		cluster.run(electionRounds(10));

		assertThat(cluster.node(N1).core().status().role()).isNotEqualTo(Role.LEADING);
		cluster.restartIn(N2, settings.cluster());
		cluster.append(N2, "after");
		cluster.runUntil(Condition.decidedBy(N2, "before", "after"), WAIT);
	}

	/**
	 * All have accepted the stop-sign. The node that knows that it is decided stops as
	 * soon as the others can't return.
	 */
	@Test
	void aNodeThatCantGoBackKnowsThatTheLogHasEnded() {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(3, SEED).ledBy(N1);
		cluster.reconfigure(N1, NEXT, "");
		cluster.runUntil(everyNode("has accepted it", (node) -> node.storage().stored().acceptedIndex() == 1), WAIT);
		cluster.links().isolate(N1);
		cluster.runUntil(new Condition("N1 knows", (all) -> all.node(N1).core().indexes().decided() == 1), WAIT);
		cluster.run(Timespan.units(3));
		cluster.nodes().forEach((node) -> cluster.crash(node.pid()));
		cluster.links().healAll();

		cluster.nodes().forEach((node) -> cluster.restartIn(node.pid(), NEXT));
		cluster.tell(N1, "take over", OmniPaxos::tryBecomeLeader);
		cluster.runUntil(everyNode("has entered", (node) -> NEXT.equals(node.storage().stored().configuration())),
				WAIT);
		cluster.crash(N1);

		cluster.runUntil(Condition.decided(cluster.append(N2, "after")), WAIT);
	}

	/** Only one other node knows what was decided, and it has no other connections. */
	@Test
	void aNodeThatReachesAQuorumLearnsWhatWasDecidedAndLeads() {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(5, SEED).ledBy(N1);
		for (NodeId laggard : List.of(N4, N5)) {
			cluster.crash(laggard);
		}
		cluster.append(N1, "before");
		cluster.runUntil(Condition.decided(cluster.reconfigure(N1, ClusterConfig.of(2, 1, 2, 3, 4, 5), "")), WAIT);
		cluster.run(electionRounds(2));
		cluster.goOn(N2, true);
		cluster.goOn(N3, true);
		cluster.links().keepOnly((from, to) -> from.equals(N4) || to.equals(N4));

		cluster.nodes().forEach((node) -> cluster.goOn(node.pid(), false));
		cluster.append(N4, "after");

		cluster.runUntil(Condition.decidedBy(N4, "before", "stop-sign", "after"), WAIT);
	}

	/** The owner may stop a node as soon as it is notified of the end. */
	@Test
	void thatALogHasEndedIsOnTheDiskAtOnce() {
		SimulationSettings settings = SimulationSettings.ofNodes(3, SEED)
			.withServer((server) -> server.withResendMessageTickTimeout(1000));
		SimulatedCluster cluster = SimulatedCluster.of(settings).ledBy(N1);

		cluster.runUntil(Condition.decided(cluster.reconfigure(N1, NEXT, "")), WAIT);
		cluster.run(Timespan.units(5));

		for (SimulatedNode node : cluster.nodes()) {
			cluster.crash(node.pid());
			assertThat(node.storage().stored().decidedIndex()).as(node.pid().toString()).isOne();
		}
	}

	/** They were refused when the log ended, and must not return. */
	@Test
	void whatWasLeftUndecidedIsGone() {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(3, SEED).ledBy(N1);
		cluster.links().cut(N1, N2);
		cluster.links().cut(N1, N3);
		for (int i = 0; i < 5; i++) {
			cluster.append(N1, "lost " + i);
		}
		cluster.run(electionRounds(10));
		SimulatedAppend stopSign = cluster.reconfigure(N2, NEXT, "");
		cluster.runUntil(Condition.decided(stopSign), WAIT);
		cluster.run(electionRounds(10));
		assertThat(cluster.node(N1).core().indexes().accepted()).isEqualTo(5);

		cluster.goOn(N1, false);
		cluster.goOn(N2, false);
		cluster.crash(N3);
		cluster.links().healAll();
		cluster.append(N1, "after");

		cluster.runUntil(Condition.decidedBy(N1, "stop-sign", "after"), WAIT);
		cluster.goOn(N3, false);
		cluster.runUntil(Condition.everyNodeDecided("stop-sign", "after"), WAIT);
	}

	/** A snapshot may include the stop-sign after the log has continued. */
	@Test
	void aSnapshotReachesAcrossConfigurations() {
		SimulatedCluster cluster = endedAfter("before");
		cluster.nodes().forEach((node) -> cluster.goOn(node.pid(), false));
		cluster.append(N1, "after");
		cluster.runUntil(Condition.everyRunningNodeDecided(3), WAIT);

		cluster.compact(N1, "snapshot", true, (replica) -> replica.snapshot(null, false));
		cluster.runUntil(Condition.converged(), WAIT);
		assertThat(cluster.node(N1).core().indexes().compacted()).isEqualTo(3);

		cluster.nodes().forEach((node) -> cluster.crash(node.pid()));
		cluster.nodes().forEach((node) -> cluster.restart(node.pid()));
		SimulatedAppend last = cluster.append(N2, "last");
		cluster.runUntil(Condition.decided(last), WAIT);
		assertThat(last.index()).isEqualTo(3);
	}

	private static SimulatedCluster endedAfter(String text) {
		SimulatedCluster cluster = SimulatedCluster.ofNodes(3, SEED).ledBy(N1);
		cluster.append(N1, text);
		SimulatedAppend stopSign = cluster.reconfigure(N1, NEXT, "");
		cluster.runUntil(Condition.decided(stopSign), WAIT);
		cluster.runUntil(Condition.everyRunningNodeDecided(2), WAIT);
		cluster.run(electionRounds(2));
		return cluster;
	}

	private static Condition everyNode(String what, Predicate<SimulatedNode> is) {
		return new Condition("Every node " + what, (cluster) -> cluster.nodes().stream().allMatch(is));
	}

}
