package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The disk of a node is full: its replica stops with this reason, and the others
 * continue. After space was freed, the node restarts with all its data.
 * <p>
 * Run by {@code .ci/run long}.
 */
@Tag("long")
class FullDiskIT {

	private static final long SEED = 45;

	private static final int A_GOOD_DEAL = 100;

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	@Test
	void aNodeWhoseDiskIsFullStopsAndComesBackWhenThereIsRoom() throws IOException {
		SampleCluster cluster = new SampleCluster("full-disk");
		try (SmallDisk first = new SmallDisk(cluster.dataDirectory(1));
				SmallDisk second = new SmallDisk(cluster.dataDirectory(2));
				SmallDisk third = new SmallDisk(cluster.dataDirectory(3));
				cluster) {
			cluster.start();
			KvWorkload workload = new KvWorkload(cluster.nodes(), SEED, Duration.ofMillis(5));
			try (workload) {
				workload.awaitWrites(A_GOOD_DEAL);
				for (SampleNode full : List.of(cluster.leader(), cluster.others(cluster.leader()).get(0))) {
					SmallDisk disk = List.of(first, second, third).get(cluster.pidOf(full) - 1);
					disk.fill();
					awaitStorageFailure(full);
					cluster.leaderAmong(cluster.others(full));
					workload.awaitWrites(A_GOOD_DEAL);

					disk.free();
					full.stop();
					full.start();
					full.awaitHealthy();
					workload.awaitWrites(A_GOOD_DEAL);
				}
			}
			System.out.println("Disks full: " + workload.outcomes());
			LogCheck.check(cluster, workload.history(), 0);
		}
	}

	@Test
	void nodesThatExitOnFailureOnlyNeedRestartsAfterAllDisksWereFull() throws IOException {
		SampleCluster cluster = new SampleCluster("full-disks", "--omnipaxos.shutdown.exit-on-failure=true");
		try (SmallDisk first = new SmallDisk(cluster.dataDirectory(1));
				SmallDisk second = new SmallDisk(cluster.dataDirectory(2));
				SmallDisk third = new SmallDisk(cluster.dataDirectory(3));
				cluster) {
			cluster.start();
			KvWorkload workload = new KvWorkload(cluster.nodes(), SEED, Duration.ofMillis(5));
			try (workload) {
				workload.awaitWrites(A_GOOD_DEAL);
				for (SmallDisk disk : List.of(first, second, third)) {
					disk.fill();
				}
				// Whether a start succeeds depends on the free space within the files.
				AtomicInteger restarts = new AtomicInteger();
				await().atMost(PATIENCE).until(() -> restarts.addAndGet(supervise(cluster)) >= 9);
				for (SmallDisk disk : List.of(first, second, third)) {
					disk.free();
				}
				await().atMost(PATIENCE).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
					supervise(cluster);
					return areHealthy(cluster);
				});
				workload.awaitWrites(A_GOOD_DEAL);
			}
			assertThat(cluster.nodes()).anyMatch((node) -> node.output().contains("exits to be restarted"));
			LogCheck.check(cluster, workload.history(), 0);
		}
	}

	/** Starts the nodes that have ended, and returns their number. */
	private static int supervise(SampleCluster cluster) {
		List<SampleNode> ended = cluster.nodes().stream().filter((node) -> !node.isAlive()).toList();
		ended.forEach(SampleNode::start);
		return ended.size();
	}

	private static boolean areHealthy(SampleCluster cluster) throws IOException {
		for (SampleNode node : cluster.nodes()) {
			if (node.client().get("actuator/health").status() != 200) {
				return false;
			}
		}
		return true;
	}

	private static void awaitStorageFailure(SampleNode node) throws IOException {
		await().untilAsserted(() -> {
			KvClient.Answer health = node.client().get("actuator/health");
			assertThat(health.status()).isEqualTo(503);
			assertThat(health.body().toString()).contains("storage-failed");
			assertThat(node.output()).contains("this node's replica has failed and stopped");
		});
		assertThat(node.client().put("key", 1).text("reason")).isEqualTo("stopped");
	}

}
