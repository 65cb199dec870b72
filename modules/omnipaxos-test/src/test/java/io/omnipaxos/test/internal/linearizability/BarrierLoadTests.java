package io.omnipaxos.test.internal.linearizability;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.LinkFaults;
import io.omnipaxos.test.internal.simulation.SimulatedBarrier;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Ten thousand barriers per second, with a unit of simulated time as a millisecond.
 */
class BarrierLoadTests {

	private static final long SEED = 42;

	private static final int MILLISECONDS = 300;

	private static final int BARRIERS_A_MILLISECOND = 10;

	private static final Timespan WAIT = Timespan.electionRounds(50);

	private final SimulatedCluster cluster = SimulatedCluster
		.of(SimulationSettings.ofNodes(3, SEED).withServer((server) -> server.withElectionTickTimeout(10)))
		.ledBy(new NodeId(1));

	/** A message takes one millisecond. No barrier waits for the answer to another. */
	@Test
	void everyNodeReachesEachBarrierAfterOneRoundTrip() {
		List<SimulatedBarrier> barriers = new ArrayList<>();
		for (int millisecond = 0; millisecond < MILLISECONDS; millisecond++) {
			int askedBefore = Math.max(0, barriers.size() - BARRIERS_A_MILLISECOND);
			assertThat(barriers.subList(0, askedBefore)).allMatch(SimulatedBarrier::isReached);
			barriers.addAll(askForAMillisecond());
		}
	}

	@Test
	void everyBarrierIsReachedAlthoughMessagesAreLost() {
		this.cluster.links().faults(new LinkFaults(0.1, 0.05, 0.2, 25, false));

		List<SimulatedBarrier> barriers = askAllTheTime();

		this.cluster.links().faults(LinkFaults.NONE);
		for (SimulatedBarrier barrier : barriers) {
			this.cluster.runUntil(Condition.reached(barrier), WAIT);
		}
		assertThat(barriers).hasSize(MILLISECONDS * BARRIERS_A_MILLISECOND).allMatch(SimulatedBarrier::isReached);
	}

	private List<SimulatedBarrier> askAllTheTime() {
		List<SimulatedBarrier> barriers = new ArrayList<>();
		for (int millisecond = 0; millisecond < MILLISECONDS; millisecond++) {
			barriers.addAll(askForAMillisecond());
		}
		return barriers;
	}

	private List<SimulatedBarrier> askForAMillisecond() {
		List<SimulatedBarrier> barriers = new ArrayList<>();
		for (int i = 0; i < BARRIERS_A_MILLISECOND; i++) {
			barriers.add(this.cluster.readBarrier(new NodeId(1 + i % 3)));
		}
		this.cluster.run(Timespan.units(1));
		return barriers;
	}

}
