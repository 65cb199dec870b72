package io.omnipaxos.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

import io.omnipaxos.core.ReplicaStatus.Connectivity;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The status of a log whose thread is blocked. */
class HeldUpTests {

	private static final NodeId N1 = new NodeId(1);

	private final FaultyStorageFactory storage = new FaultyStorageFactory();

	private final CompletableFuture<Void> held = new CompletableFuture<>();

	private final CountDownLatch goOn = new CountDownLatch(1);

	@Test
	void aReplicaWhoseThreadIsHeldUpDoesNotLeadUntilItGoesOn() {
		holdUp((node) -> {
			ReplicatedLog<String> log = node.log(TestCluster.TEXTS);
			assertThat(log.leader()).isEmpty();
			assertThat(log.status().role().leads()).isFalse();
			assertThat(log.status().connectivity()).isEqualTo(new Connectivity(false, false, false));
			assertThat(node.failure("texts")).isNull();

			this.goOn.countDown();
			await().until(() -> log.status().role().leads());
			await().until(() -> node.heldUp("texts").isZero());
			resultOf(log.append("goes on"));
		});
	}

	@Test
	void aReplicaThatHasStoppedIsNotHeldUp() {
		holdUp((node) -> {
			this.storage.failWrites("disk full");
			node.log(TestCluster.TEXTS).append("lost");
			this.goOn.countDown();

			await().until(() -> node.failure("texts") != null);
			await().until(() -> node.heldUp("texts").isZero());
		});
	}

	/** Makes a callback wait on the log's thread. */
	private void holdUp(Consumer<OmniPaxosNode> test) {
		try (TestCluster cluster = TestCluster.of(1).with(N1, this.storage).start()) {
			OmniPaxosNode node = cluster.node(N1);
			await().until(() -> node.heldUp("texts").isZero());
			resultOf(cluster.log(N1).append("leading"));
			this.storage.writes().hold();
			cluster.log(N1).append("held up").thenRun(this::awaitGoingOn);
			this.storage.writes().release();
			resultOf(this.held);
			await().until(() -> !node.heldUp("texts").isZero());
			try {
				test.accept(node);
			}
			finally {
				this.goOn.countDown();
			}
		}
	}

	private void awaitGoingOn() {
		this.held.complete(null);
		try {
			this.goOn.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
