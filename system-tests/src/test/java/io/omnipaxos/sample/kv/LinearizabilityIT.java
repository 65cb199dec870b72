package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Clients use all nodes while nodes are killed and suspended, the leader and others.
 * Other nodes replace them in time. The results of the clients have to be possible with a
 * store on a single machine, and every answered write is in the log once. Each
 * reservation is executed once, with the results of a sequential order.
 */
@OnSharedCluster
class LinearizabilityIT {

	private static final long SEED = 42;

	private static final int A_GOOD_DEAL = 100;

	/** The maximum wait in the sample, and some time for a busy machine. */
	private static final Duration ANSWER_BOUND = Duration.ofSeconds(8);

	/** Longer than the replacement of a leader takes. */
	private static final Duration PAUSE = Duration.ofSeconds(3);

	@Test
	@Tag("full")
	void historyIsLinearizableWhileLeadersAreKilledAndPaused(SampleCluster cluster) throws IOException {
		check(cluster, (workload) -> {
			restart(workload, cluster.leader());
			pause(workload, cluster.leader());
		});
	}

	/** Also limits the time without writes, so it needs the machine for itself. */
	@Test
	@Tag("long")
	void historiesAreLinearizableAndAppendsStandOnce(SampleCluster cluster) throws IOException {
		check(cluster, (workload) -> {
			assertThat(restart(workload, cluster.leader())).isLessThan(ANSWER_BOUND);
			pause(workload, cluster.leader());
			pause(workload, cluster.others(cluster.leader()).get(0));
		});
	}

	private static void check(SampleCluster cluster, Consumer<KvWorkload> faults) throws IOException {
		long start = LogCheck.awaitSameEnd(cluster);
		KvWorkload workload = new KvWorkload(cluster.nodes(), SEED);
		Reservations reservations = new Reservations(cluster, "atlas");
		try (reservations; workload) {
			workload.awaitWrites(A_GOOD_DEAL);
			faults.accept(workload);
		}
		cluster.nodes().forEach(SampleNode::awaitHealthy);

		System.out.println("Killed and paused: " + workload.outcomes());
		LogCheck.check(cluster, workload.history(), start);
		reservations.check();
	}

	/** Returns the longest time without an answered write. */
	private static Duration restart(KvWorkload workload, SampleNode node) {
		long begun = System.nanoTime();
		node.kill();
		workload.awaitWrites(A_GOOD_DEAL);
		Duration gap = workload.history().longestGap(begun, System.nanoTime());
		System.out.printf("Node killed: %d ms without an answered write%n", gap.toMillis());
		node.start();
		node.awaitHealthy();
		workload.awaitWrites(A_GOOD_DEAL);
		return gap;
	}

	private static void pause(KvWorkload workload, SampleNode node) {
		long until = System.nanoTime() + PAUSE.toNanos();
		node.pause();
		await().atMost(PAUSE.multipliedBy(3)).until(() -> System.nanoTime() > until);
		node.resume();
		workload.awaitWrites(A_GOOD_DEAL);
	}

}
