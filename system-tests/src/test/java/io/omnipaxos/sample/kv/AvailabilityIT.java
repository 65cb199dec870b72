package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Clients always get an answer in time, also while nodes are stopped or suspended. */
@OnSharedCluster
@Tag("long")
class AvailabilityIT {

	/** The maximum wait in the sample, and some time for a busy machine. */
	private static final Duration ANSWER_BOUND = Duration.ofSeconds(8);

	private final SampleCluster cluster;

	AvailabilityIT(SampleCluster cluster) {
		this.cluster = cluster;
	}

	@Test
	void aNodeWithoutQuorumSaysSoAtOnceAndComesBack() throws IOException {
		this.cluster.node(1).client().put("alone", "before").ok();
		this.cluster.node(2).kill();
		this.cluster.node(3).kill();
		KvClient alone = this.cluster.node(1).client();

		await().atMost(ANSWER_BOUND.multipliedBy(3)).until(() -> refusal(alone).equals("no-quorum"));
		assertThat(alone.get("actuator/health").status()).isEqualTo(503);
		KvClient.Answer write = alone.put("alone", "during");
		assertThat(write.text("reason")).isEqualTo("no-quorum");
		assertThat(write.text("outcome")).isEqualTo("not-written");
		KvClient.Answer read = alone.get("kv/alone");
		assertThat(read.status()).isEqualTo(503);
		assertThat(read.retryAfter()).isPresent();
		assertThat(alone.get("kv/alone?consistency=local").value()).isEqualTo("before");

		this.cluster.node(2).start();
		this.cluster.node(2).awaitHealthy();
		this.cluster.node(1).awaitHealthy();
		assertThat(alone.get("kv/alone").value()).isEqualTo("before");
		alone.put("alone", "after").ok();
		assertThat(this.cluster.node(2).client().get("kv/alone").value()).isEqualTo("after");
	}

	/** Writes, and returns the reason for the refusal, which has to arrive in time. */
	private static String refusal(KvClient client) throws IOException {
		long start = System.nanoTime();
		KvClient.Answer answer = client.put("another-key", "during");
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(ANSWER_BOUND);
		assertThat(answer.status()).isEqualTo(503);
		assertThat(answer.retryAfter()).isPresent();
		return answer.text("reason");
	}

	/**
	 * The others accepted writes while it was suspended. When it continues, it still
	 * believes that it leads, and must not answer a read with its own data.
	 */
	@Test
	void aLeaderThatStoodStillIsReplacedAndAnswersNothingStale() throws IOException {
		SampleNode paused = this.cluster.leader();
		paused.client().put("replaced", "before").ok();
		paused.pause();
		for (SampleNode other : this.cluster.others(paused)) {
			await().atMost(Duration.ofSeconds(30)).until(() -> other.client().put("replaced", "during").isOk());
		}

		paused.resume();
		await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			KvClient.Answer read = paused.client().get("kv/replaced");
			assertThat(read.isOk() ? read.value() : "during").isEqualTo("during");
			assertThat(read.isOk()).isTrue();
		});
		paused.client().put("replaced", "after").ok();
		assertThat(this.cluster.others(paused).get(0).client().get("kv/replaced").value()).isEqualTo("after");
	}

	@Test
	void writesGoOnWhileAFollowerStandsStillAndItCatchesUp() throws IOException {
		SampleNode leader = this.cluster.leader();
		SampleNode paused = this.cluster.others(leader).get(0);
		paused.pause();
		long index = 0;
		for (int write = 0; write < 50; write++) {
			index = leader.client().put("missed", write).index();
		}
		paused.resume();
		assertThat(paused.client().get("kv/missed?min-index=" + index).value()).isEqualTo(49);
		assertThat(paused.client().everything()).containsEntry("missed", 49);
	}

}
