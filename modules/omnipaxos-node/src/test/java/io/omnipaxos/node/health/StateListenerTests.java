package io.omnipaxos.node.health;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Which failed listeners take down a node that has restarted with one entry. */
class StateListenerTests {

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private final MemoryStorageFactory storage = new MemoryStorageFactory();

	private final OmniPaxosNode node = build();

	private final ReplicatedLog<String> log = this.node.log(WORDS);

	private final NodeHealth health = new NodeHealth(this.node);

	@BeforeEach
	void restart() {
		try (OmniPaxosNode before = build()) {
			before.start();
			before.log(WORDS).append("old").join();
		}
		this.node.start();
	}

	@AfterEach
	void stop() {
		this.node.close();
	}

	@Test
	void aListenerThatFailsInItsReplayTakesTheNodeDown() {
		awaitFailure(this.log.follow(0, failingAt("old")));
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void aListenerThatFailsLaterOnlyTakesTheNodeDownOnceItIsQueried() {
		Subscription export = this.log.follow(0, failingAt("new"));
		this.log.append("new").join();
		awaitFailure(export);
		awaitHealth(null);

		assertThat(export.read(() -> 1)).failsWithin(Patience.LIMIT);
		awaitHealth(HealthCode.STATE_FAILED);
	}

	@Test
	void aListenerOfAnotherThreadOrOfALaterTimeIsOnlyStateIfItSaysSo() {
		awaitFailure(this.log.follow(0, failingAt("old"), FollowOptions.DEFAULT.inBackground()));
		awaitFailure(
				CompletableFuture.supplyAsync(() -> this.log.follow(0, failingAt("old")), DaemonThread::run).join());
		this.health.includeNewListeners();
		awaitFailure(this.log.follow(0, failingAt("old")));
		awaitHealth(null);

		this.log.follow(0, failingAt("old"), FollowOptions.DEFAULT.asState());
		awaitHealth(HealthCode.STATE_FAILED);
	}

	private static LogListener<String> failingAt(String word) {
		return (entry) -> {
			if (entry instanceof LogEntry.Decided<String> decided && decided.value().equals(word)) {
				throw new IllegalStateException("a bug");
			}
		};
	}

	private static void awaitFailure(Subscription subscription) {
		await().until(() -> subscription.failure().isPresent());
	}

	private void awaitHealth(@Nullable HealthCode code) {
		await().untilAsserted(() -> {
			this.health.check();
			HealthReason reason = this.health.reason(this.log);
			assertThat((reason != null) ? reason.code() : null).isEqualTo(code);
		});
	}

	private OmniPaxosNode build() {
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
			.storage(this.storage)
			.tickInterval(Timings.TICK)
			.log(WORDS)
			.build();
	}

}
