package io.omnipaxos.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Empty nodes can't tell whether their cluster is new. */
class ClusterStartTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final NodeId N3 = new NodeId(3);

	private static final Duration SOME_ELECTIONS = Duration.ofMillis(500);

	private final TestCluster cluster = TestCluster.of(3);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	private void waitsFor(NodeId missing, NodeId present) {
		await().during(SOME_ELECTIONS)
			.until(() -> this.cluster.log(present).leader().isEmpty()
					&& this.cluster.node(present).awaitedNodes(TestCluster.TEXTS.name()).contains(missing));
	}

	@Test
	void aNewClusterStartsWithAllOfItsNodes() {
		this.cluster.start(N1);
		this.cluster.start(N2);
		CompletableFuture<Appended> append = this.cluster.log(N1).append("first");

		waitsFor(N3, N1);
		assertThat(append).isNotDone();

		this.cluster.start(N3);
		resultOf(append);
		assertThat(this.cluster.node(N1).awaitedNodes(TestCluster.TEXTS.name())).isEmpty();
	}

	@Test
	@Tag("full")
	void emptyNodesDoNotReplaceTheLogOfANodeThatIsMissing() {
		this.cluster.start();
		resultOf(this.cluster.log(N1).append("kept"));
		await().until(() -> this.cluster.log(N1).indexes().decided() == 1);
		this.cluster.close();
		this.cluster.with(N2, new MemoryStorageFactory("other-2", 0)).with(N3, new MemoryStorageFactory("other-3", 0));
		this.cluster.start(N2);
		this.cluster.start(N3);
		waitsFor(N1, N2);

		this.cluster.start(N1);

		assertThat(resultOf(this.cluster.log(N2).append("next")).index()).isPositive();
		resultOf(this.cluster.log(N1).awaitDecided(1));
		assertThat(this.cluster.log(N2).read(0)).contains(this.cluster.log(N1).read(0).orElseThrow());
	}

	@Test
	void aMajorityOfNodesThatHaveTheLogNeedsNoOther() {
		this.cluster.start();
		resultOf(this.cluster.log(N1).append("first"));
		await().until(() -> this.cluster.logs().stream().allMatch((log) -> log.indexes().decided() == 1));
		this.cluster.close();

		this.cluster.start(N1);
		this.cluster.start(N2);
		resultOf(this.cluster.log(N1).append("second"));
	}

	/** The missing node runs another release, or failed shortly after its start. */
	@Test
	@Tag("full")
	void aMajorityStartsALogThatANodeLacksOnceOtherLogsHaveStarted() {
		EntryType<String> other = EntryType.of(String.class).named("other");
		try (OmniPaxosNode first = node(N1, other); OmniPaxosNode second = node(N2, other)) {
			first.start();
			second.start();
			this.cluster.start(N3);

			resultOf(first.log(TestCluster.TEXTS).append("one"));
			resultOf(first.log(other).append("two"));
		}
	}

	private OmniPaxosNode node(NodeId pid, EntryType<String> other) {
		return OmniPaxosNode.builder(new OmniPaxosConfig(this.cluster.config(), ServerConfig.of(pid)))
			.storage(new MemoryStorageFactory("two-logs-" + pid, 0))
			.transport(this.cluster.network().transport())
			.tickInterval(Duration.ofMillis(10))
			.log(TestCluster.TEXTS)
			.log(other)
			.build();
	}

}
