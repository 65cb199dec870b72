package io.omnipaxos.test.conformance;

import java.util.List;
import java.util.Random;

import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.LinkFaults;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.conformance.Scenario.N1;
import static io.omnipaxos.test.conformance.Scenario.N2;
import static io.omnipaxos.test.conformance.Scenario.N3;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes replace their snapshots by those of others, while entries are appended, messages
 * are lost, and nodes crash. A piece is shorter than an entry.
 */
class RenewalConformanceTests {

	private static final List<NodeId> NODES = List.of(N1, N2, N3);

	private static final int ENTRIES = 150;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 })
	void theLogGoesOnFromTheSnapshotOfAnotherNode(long seed) {
		SimulatedCluster cluster = SimulatedCluster
			.of(SimulationSettings.ofNodes(3, seed)
				.withServer((server) -> server.withElectionTickTimeout(10)
					.withResendMessageTickTimeout(20)
					.withLimits(new Limits(256, 100_000, 100_000, 40, 2000, 100))))
			.ledBy(N1);
		cluster.links().faults(new LinkFaults(0.05, 0.05, 1, 20, false));
		goThroughFaults(cluster, new Random(seed));

		NODES.forEach(cluster::restart);
		cluster.links().faults(LinkFaults.NONE);
		cluster.runUntil(Condition.everyRunningNodeDecided(1), Timespan.ticks(2000));
		cluster.run(Timespan.ticks(500));
		NODES.forEach((node) -> assertRenewed(cluster, node));
		assertThat(NODES)
			.allSatisfy((node) -> assertThat(cluster.node(node).core().indexes().decided()).isGreaterThan(ENTRIES / 2));
	}

	private static void goThroughFaults(SimulatedCluster cluster, Random random) {
		for (int i = 0; i < ENTRIES; i++) {
			cluster.append(N1, i + "-".repeat(20));
			NodeId node = NODES.get(random.nextInt(3));
			NodeId other = NODES.get((NODES.indexOf(node) + 1 + random.nextInt(2)) % 3);
			switch (random.nextInt(12)) {
				case 0, 1 -> cluster.tell(node, "renew", (replica) -> renew(replica, other));
				case 2 -> cluster.tell(node, "snapshot here", (replica) -> replica.snapshot(null, true));
				case 3 -> cluster.restart(node);
				default -> {
				}
			}
			cluster.run(Timespan.ticks(random.nextInt(20)));
		}
	}

	private static void assertRenewed(SimulatedCluster cluster, NodeId node) {
		long before = compacted(cluster, node);
		cluster.append(N1, "after");
		cluster.run(Timespan.ticks(100));
		NodeId other = NODES.get((NODES.indexOf(node) + 1) % 3);
		cluster.tell(node, "renew", (replica) -> renew(replica, other));
		cluster.runUntil(new Condition("the snapshot is there", (all) -> compacted(all, node) > before),
				Timespan.ticks(3000));
	}

	private static void renew(OmniPaxos replica, NodeId other) {
		try {
			replica.renew(other);
		}
		catch (CompactionException ex) {
			assertThat(ex.reason()).isEqualTo(CompactionException.Reason.ALREADY_COMPACTED);
		}
	}

	private static long compacted(SimulatedCluster cluster, NodeId node) {
		return cluster.node(node).core().indexes().compacted();
	}

}
