package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.omnipaxos.sample.kv.ChangingCluster.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Members change while clients use all nodes, including the removed one: they notice a
 * delay, but no error. The settings of all nodes remain unchanged, also after restarts.
 */
@Tag("long")
class LiveMembersIT {

	private static final Configuration FIRST = new Configuration(1, "1,2,3");

	private static final String SECRET = "--omnipaxos.transport.secret=what every node of it knows by now";

	private static final long SEED = 45;

	private static final int SOME = 50;

	@Test
	void aNewNodeTakesThePlaceOfAFollower() throws IOException {
		try (ChangingCluster cluster = started("replaced-follower", 1, 2, 3)) {
			int leaving = (leader(cluster, 1) == 3) ? 2 : 3;
			try (Clients clients = new Clients(cluster, 1, 2, 3)) {
				start(cluster, 4);
				clients.awaitWrites();
				change(cluster, 1, Map.of("add", "4", "remove", leaving));
			}
			assertSameLog(cluster, 1, 4, 5 - leaving);
		}
	}

	@Test
	void theLeaderIsReplacedAndAllNodesAreRestartedWithTheirOldSettings() throws IOException {
		try (ChangingCluster cluster = started("replaced-leader", 1, 2, 3)) {
			int leaving = leader(cluster, 1);
			List<Integer> staying = Stream.of(1, 2, 3).filter((pid) -> pid != leaving).toList();
			try (Clients clients = new Clients(cluster, 1, 2, 3)) {
				start(cluster, 4);
				clients.awaitWrites();
				change(cluster, staying.get(0), Map.of("add", "4", "remove", leaving));
			}
			cluster.stop(leaving);
			for (int pid : List.of(4, staying.get(0), staying.get(1))) {
				cluster.stop(pid);
				start(cluster, pid);
				cluster.node(pid).awaitHealthy();
				cluster.client(pid).put("restarted-" + pid, pid).ok();
			}
			assertSameLog(cluster, staying.get(0), staying.get(1), 4);
		}
	}

	@Test
	void aNodeThatLostItsStorageGetsItsVoteBack() throws IOException {
		try (ChangingCluster cluster = started("lost-storage", 1, 2, 3)) {
			try (Clients clients = new Clients(cluster, 1, 2)) {
				cluster.kill(3);
				cluster.loseDisk(3);
				start(cluster, 3);
				clients.awaitWrites();
				change(cluster, 2, Map.of("add", 3));
			}
			cluster.node(3).awaitHealthy();
			cluster.kill(1);
			cluster.node(3).awaitHealthy();
			cluster.client(3).put("votes", 3).ok();
			assertSameLog(cluster, 2, 3);
		}
	}

	@Test
	void oneNodeBecomesThreeAndOneAgain() throws IOException {
		Configuration alone = new Configuration(1, "1");
		try (ChangingCluster cluster = new ChangingCluster("one-to-three")) {
			cluster.start(UnpackedSample.program(), alone, List.of(1), SECRET);
			cluster.node(1).awaitHealthy();
			try (Clients clients = new Clients(cluster, 1)) {
				cluster.start(UnpackedSample.program(), alone, List.of(2, 3), SECRET);
				change(cluster, 1, Map.of("add", "2,3"));
				clients.awaitWrites();
				change(cluster, 2, Map.of("remove", "2,3"));
			}
			cluster.stop(2, 3);
			cluster.client(1).put("alone", 1).ok();
		}
	}

	/** Every node is started like the first ones, also after changes. */
	private static ChangingCluster started(String name, int... pids) {
		ChangingCluster cluster = new ChangingCluster(name);
		for (int pid : pids) {
			start(cluster, pid);
		}
		for (int pid : pids) {
			cluster.node(pid).awaitHealthy();
		}
		return cluster;
	}

	private static void start(ChangingCluster cluster, int pid) {
		cluster.start(UnpackedSample.program(), FIRST, List.of(pid), SECRET);
	}

	private static int leader(ChangingCluster cluster, int pid) throws IOException {
		return cluster.client(pid).status().get("leader").intValue();
	}

	/** Repeats the request until it is complete, like an operator. */
	private static void change(ChangingCluster cluster, int pid, Map<String, ?> what) {
		await().atMost(ChangingCluster.PATIENCE).until(() -> {
			KvClient.Answer answer = cluster.client(pid).operate(what);
			assertThat(answer.status()).as(answer.toString()).isIn(200, 503);
			return answer.isOk();
		});
	}

	private static void assertSameLog(ChangingCluster cluster, Integer... pids) {
		await().atMost(ChangingCluster.PATIENCE).untilAsserted(() -> {
			List<JsonNode> log = cluster.client(pids[0]).log(0);
			assertThat(log).isNotEmpty();
			for (int pid : pids) {
				assertThat(cluster.client(pid).log(0)).as("the log of node " + pid).isEqualTo(log);
			}
		});
	}

	/** Clients before, during and after a change, none of which gets an error. */
	private static final class Clients implements AutoCloseable {

		private final KvWorkload workload;

		Clients(ChangingCluster cluster, Integer... pids) {
			this.workload = new KvWorkload(Stream.of(pids).map(cluster::node).toList(), SEED);
			awaitWrites();
		}

		void awaitWrites() {
			this.workload.awaitWrites(SOME);
		}

		@Override
		public void close() {
			awaitWrites();
			this.workload.close();
			Map<String, Long> outcomes = new TreeMap<>(this.workload.outcomes());
			System.out.printf("Members changed: %s, %d ms without an answered write%n", outcomes,
					this.workload.history().longestGap().toMillis());
			assertThat(outcomes).containsOnlyKeys("read ok", "write ok");
			assertThat(this.workload.history().keysNotLinearizable()).isEmpty();
		}

	}

}
