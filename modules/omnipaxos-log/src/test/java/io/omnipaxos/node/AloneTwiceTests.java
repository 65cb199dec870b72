package io.omnipaxos.node;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.omnipaxos.node.TestCluster.TEXTS;
import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Two operators, or a client that retries, ask the same node to continue alone. */
@Timeout(90)
class AloneTwiceTests {

	private static final NodeId LAST = new NodeId(3);

	private final FaultyStorageFactory storage = new FaultyStorageFactory();

	private final TestCluster cluster = TestCluster.of(3).with(LAST, this.storage);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aRequestThatArrivesDuringAnotherKeepsTheLastCopy() {
		OmniPaxosNode node = this.cluster.start().node(LAST);
		resultOf(node.log(TEXTS).append("before"));
		this.cluster.allBut(LAST).forEach(this.cluster::kill);
		await().until(node::canContinueAlone);
		CompletableFuture<ClusterConfig> first;
		CompletableFuture<ClusterConfig> second;

		this.storage.writes().hold();
		try {
			first = node.continueAlone();
			await().until(this.storage.writes()::isHolding);
			second = node.continueAlone();
		}
		finally {
			this.storage.writes().release();
		}

		assertThat(resultOf(second)).isEqualTo(resultOf(first));
		resultOf(node.log(TEXTS).append("after"));
		assertThat(node.log(TEXTS).readDecidedSuffix(0).toString()).contains("before", "after");
	}

}
