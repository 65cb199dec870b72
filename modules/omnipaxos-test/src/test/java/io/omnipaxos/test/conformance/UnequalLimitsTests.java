package io.omnipaxos.test.conformance;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.conformance.Scenario.N1;
import static io.omnipaxos.test.conformance.Scenario.N2;
import static io.omnipaxos.test.conformance.Scenario.N3;
import static io.omnipaxos.test.conformance.Scenario.N4;
import static io.omnipaxos.test.conformance.Scenario.N5;
import static io.omnipaxos.test.conformance.Scenario.WAIT;
import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;

/**
 * A node with lower limits than the others, for example while settings are being changed.
 */
class UnequalLimitsTests {

	private static final Limits LOW = new Limits(1000, 100_000, 2000, 1000, 4000, 100);

	/** It keeps requesting the log, and must not block the others. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12 })
	void aNodeWithoutRoomForALogLeavesTheLeadToOneThatHasIt(long seed) {
		SimulationSettings settings = SimulationSettings.ofNodes(5, seed)
			.withServer((server) -> server.withElectionTickTimeout(5).withResendMessageTickTimeout(10))
			.withServer(N1, (server) -> server.withLimits(LOW));
		SimulatedCluster cluster = SimulatedCluster.of(settings).ledBy(N2);
		cluster.links().isolate(N2);
		for (int i = 0; i < 20; i++) {
			cluster.append(N2, "undecided " + ".".repeat(900));
		}
		cluster.run(electionRounds(2));
		cluster.nodes().forEach((node) -> cluster.crash(node.pid()));
		cluster.links().healAll();
		cluster.restart(N1);
		cluster.restart(N2);
		cluster.restart(N3);

		cluster.tell(N1, "take over", OmniPaxos::tryBecomeLeader);
		SimulatedAppend append = cluster.append(N3, "after");

		cluster.runUntil(Condition.decided(append), WAIT);
		cluster.restart(N4);
		cluster.restart(N5);
		cluster.runUntil(Condition.converged(), WAIT);
	}

}
