package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Recovery as in the tutorial: nodes are killed without warning, and no answered write is
 * lost.
 */
@OnSharedCluster
class RecoveryIT {

	private static final int FAIL_OVERS = 3;

	private final SampleCluster cluster;

	RecoveryIT(SampleCluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * A busy machine may delay one fail-over, but not most of them. The limit for each
	 * only distinguishes slow ones from missing ones.
	 */
	@Test
	@Tag("long")
	void theOthersTakeWritesAgainWithinTwoSecondsOfTheLeadersDeath() throws IOException {
		List<Duration> outages = new ArrayList<>();
		Map<String, Object> written = new HashMap<>(this.cluster.leader().client().everything());
		for (int round = 0; round < FAIL_OVERS; round++) {
			SampleNode leader = this.cluster.leader();
			List<KvClient> others = this.cluster.others(leader).stream().map(SampleNode::client).toList();
			for (KvClient other : others) {
				other.put("before-" + round, round).ok();
			}
			leader.kill();
			long killed = System.nanoTime();
			for (int other = 0; other < others.size(); other++) {
				String key = "after-%d-%d".formatted(round, other);
				untilWritten(others.get(other), key, round);
				written.put(key, round);
			}
			outages.add(Duration.ofNanos(System.nanoTime() - killed));
			written.put("before-" + round, round);

			leader.start();
			leader.awaitHealthy();
			assertThat(leader.client().everything()).as("the killed node, restarted").isEqualTo(written);
		}
		System.out.printf("Writes answered by both others after the leader's kill -9: %s%n", outages);
		assertThat(outages).allSatisfy((outage) -> assertThat(outage).isLessThan(Duration.ofSeconds(15)));
		assertThat(outages.stream().sorted().toList().get(FAIL_OVERS / 2)).isLessThan(Duration.ofSeconds(2));
	}

	@Test
	void noAnsweredWriteIsMissingAfterAllNodesWereKilledUnderLoad() throws IOException {
		Writers writers = new Writers(this.cluster);
		try (writers) {
			await().until(() -> writers.answered().size() >= 500);
			this.cluster.nodes().parallelStream().forEach(SampleNode::kill);
		}
		Map<String, Object> answered = writers.answered();

		this.cluster.start();

		for (SampleNode node : this.cluster.nodes()) {
			assertThat(node.client().everything()).containsAllEntriesOf(answered);
		}
		System.out.printf("All killed under load: %d answered writes, all there%n", answered.size());
	}

	@Test
	@Tag("full")
	void everythingIsThereAfterACleanRestart() throws IOException {
		Map<String, Object> written = new HashMap<>(this.cluster.node(1).client().everything());
		this.cluster.node(1).client().put("number", 42).ok();
		this.cluster.node(2).client().put("text", "forty-two").ok();
		this.cluster.node(3).client().put("gone", 1).ok();
		this.cluster.node(1).client().delete("gone").ok();
		written.putAll(Map.of("number", 42, "text", "forty-two"));
		this.cluster.nodes().forEach(SampleNode::stop);

		this.cluster.start();

		for (SampleNode node : this.cluster.nodes()) {
			assertThat(node.client().everything()).isEqualTo(written);
		}
	}

	@Test
	@Tag("full")
	void aNodeThatWasAwayTakesTheSnapshotOfTheOthers() throws IOException {
		Map<String, Object> written = new HashMap<>(this.cluster.leader().client().everything());
		SampleNode away = this.cluster.others(this.cluster.leader()).get(0);
		away.kill();
		SampleNode there = this.cluster.leader();
		for (int write = 0; write < 20; write++) {
			there.client().put("key-" + (write % 3), write).ok();
		}
		there.client().post("log/snapshot").ok();

		away.start();
		away.awaitHealthy();

		written.putAll(Map.of("key-0", 18, "key-1", 19, "key-2", 17));
		assertThat(away.client().everything()).isEqualTo(written);
	}

	private static void untilWritten(KvClient client, String key, Object value) {
		await().atMost(Duration.ofSeconds(30))
			.pollInterval(Duration.ofMillis(10))
			.until(() -> client.put(key, value).isOk());
	}

}
