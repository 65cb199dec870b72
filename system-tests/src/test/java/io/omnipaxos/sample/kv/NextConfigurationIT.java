package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.util.List;

import io.omnipaxos.released.NeedsPreviousRelease;
import io.omnipaxos.sample.kv.ChangingCluster.Configuration;
import io.omnipaxos.sample.kv.KvClient.Answer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A log continues with other nodes, and keeps all decided entries, whatever storages they
 * have or have lost. See docs/inside/ending-a-configuration.md.
 */
@Tag("long")
class NextConfigurationIT {

	private static final Configuration FIRST = new Configuration(1, "1,2,3");

	/** Machine 4 was used in a test with the same names, and still has its data. */
	@Test
	void aNodeThatBringsAnotherLogAlongTakesNoPart() throws IOException {
		Configuration next = new Configuration(2, "1,2,4");
		try (ChangingCluster cluster = new ChangingCluster("another-log")) {
			cluster.start(new Configuration(1, "1,2"), 1, 2);
			cluster.start(new Configuration(1, "4"), 4);
			write(cluster, 1, "a", "b", "c");
			write(cluster, 4, "tried0", "tried1");
			end(cluster, next, 1, 2);
			cluster.stop(1, 2, 4);

			cluster.start(next, 1, 2, 4);
			write(cluster, 1, "d");
			assertThat(cluster.node(4).awaitExit()).isNotZero();
			assertThat(cluster.node(4).output()).contains("belongs to configuration 1 of {4}");

			cluster.loseDisk(4);
			cluster.start(next, 4);
			cluster.node(4).awaitHealthy();
			assertThat(keys(cluster, 4)).isEqualTo(keys(cluster, 1)).containsExactly("a", "b", "c", "d");
		}
	}

	/** Node 3 is late, and would form a majority with the new disk of node 1. */
	@Test
	void oneLostDiskUndoesNoDecidedWrite() throws IOException {
		Configuration next = new Configuration(2, "1,2,3");
		try (ChangingCluster cluster = new ChangingCluster("lost-disk")) {
			cluster.start(FIRST, 1, 2, 3);
			cluster.node(3).awaitHealthy();
			end(cluster, next, 1, 2, 3);
			cluster.stop(1, 2, 3);
			cluster.start(next, 1, 2);
			write(cluster, 1, "answered");
			cluster.kill(1, 2);
			cluster.loseDisk(1);

			cluster.start(UnpackedSample.program(), next, List.of(1, 3), "--kv.timeout=1s");
			cluster.node(1).awaitServing();
			cluster.node(3).awaitServing();
			for (int i = 0; i < 20; i++) {
				assertThat(cluster.client(3).put("instead", 1).isOk()).isFalse();
			}
			await().atMost(ChangingCluster.PATIENCE)
				.untilAsserted(() -> assertThat(cluster.client(1).get("actuator/health").body().toString())
					.contains("storage-replaced"));

			cluster.start(next, 2);
			write(cluster, 3, "later");
			assertThat(keys(cluster, 3)).startsWith("answered").contains("later");
			cluster.node(2).awaitHealthy();
			assertThat(keys(cluster, 2)).isEqualTo(keys(cluster, 3));
		}
	}

	/** Node 3 runs the previous release, and is paused while the configuration ends. */
	@Test
	@NeedsPreviousRelease
	void aNodeThatMissedTheEndLearnsItFromTheNextConfiguration() throws IOException {
		Configuration next = new Configuration(2, "1,2,3");
		try (ChangingCluster cluster = new ChangingCluster("missed-end")) {
			cluster.start(FIRST, 1, 2);
			cluster.start(UnpackedSample.previous(), FIRST, List.of(3));
			write(cluster, 3, "before");
			cluster.node(1).awaitHealthy();
			cluster.node(3).pause();
			end(cluster, next, 1, 2);
			cluster.stop(1, 2);
			cluster.start(next, 1, 2);
			write(cluster, 1, "meanwhile");

			cluster.node(3).resume();
			cluster.awaitEnd(3);

			cluster.stop(3);
			cluster.start(UnpackedSample.previous(), next, List.of(3));
			write(cluster, 3, "after");
			assertThat(keys(cluster, 3)).containsExactly("before", "meanwhile", "after");
		}
	}

	/** Writes keys at a node that may not be ready yet. */
	private static void write(ChangingCluster cluster, int pid, String... keys) throws IOException {
		cluster.node(pid).awaitHealthy();
		for (String key : keys) {
			cluster.client(pid).put(key, pid).ok();
		}
	}

	/**
	 * Ends the first configuration, and waits until the running nodes know it. Repeats
	 * the request, because the leader may have changed.
	 */
	private static void end(ChangingCluster cluster, Configuration next, Integer... running) {
		await().atMost(ChangingCluster.PATIENCE)
			.until(() -> cluster.client(1).endFor(next.id(), next.nodes()), Answer::isOk);
		cluster.awaitEnd(running);
	}

	/** Returns the written keys, in the order of a node's log. */
	private static List<String> keys(ChangingCluster cluster, int pid) throws IOException {
		return cluster.client(pid)
			.log(0)
			.stream()
			.map((line) -> line.get("entry"))
			.filter((entry) -> !entry.isNull())
			.map((entry) -> entry.get("key"))
			.map(JsonNode::stringValue)
			.toList();
	}

}
