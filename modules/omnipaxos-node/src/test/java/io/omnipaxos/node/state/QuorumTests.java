package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Inventory.Restock;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Nodes whose callers prefer to ask another one instead of waiting. */
class QuorumTests {

	private static final StateType<Inventory> INVENTORY = StateType.of(Inventory.class, Restock.class);

	private final LocalNetwork network = new LocalNetwork();

	@Test
	void aNodeThatStartsRefusesAtOnceUntilItHearsOthers() {
		try (OmniPaxosNode first = node(1, 2); OmniPaxosNode second = node(2, 2)) {
			Replicated<Inventory> inventory = INVENTORY.on(first);
			INVENTORY.on(second);
			first.start();
			CompletableFuture<Integer> refused = inventory.submit(new Restock("book", 1));
			assertThat(refused).isCompletedExceptionally();
			assertThat(refused).failsWithin(Duration.ZERO)
				.withThrowableThat()
				.havingCause()
				.isInstanceOf(NoQuorumException.class);
			assertThat(inventory.log().readBarrier()).isCompletedExceptionally();

			second.start();
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(inventory.submit(new Restock("book", 1))).succeedsWithin(Patience.LIMIT));
		}
	}

	/** Health reads the same status, and must not invite requests that are refused. */
	@Test
	@Tag("full")
	void aNodeThatReportsAQuorumDoesNotRefuseUntilItsNextTick() {
		try (OmniPaxosNode first = builder(1, 2).tickInterval(Duration.ofMillis(100)).build();
				OmniPaxosNode second = node(2, 2)) {
			Replicated<Inventory> inventory = INVENTORY.on(first);
			INVENTORY.on(second);
			second.start();
			first.start();
			Awaitility.await()
				.pollInterval(Duration.ofMillis(1))
				.until(() -> inventory.log().status().connectivity().prepareQuorum());
			assertThat(inventory.log().readBarrier().isCompletedExceptionally()).as("refused").isFalse();
		}
	}

	@Test
	void aNodeThatIsAloneRefusesNobody() {
		try (OmniPaxosNode node = node(1, 1)) {
			Replicated<Inventory> inventory = INVENTORY.on(node);
			node.start();
			assertThat(inventory.submit(new Restock("book", 1))).succeedsWithin(Patience.LIMIT);
		}
	}

	private OmniPaxosNode node(long pid, int size) {
		return builder(pid, size).build();
	}

	private OmniPaxosNode.Builder builder(long pid, int size) {
		ClusterConfig cluster = ClusterConfig.of(1, LongStream.rangeClosed(1, size).toArray());
		return OmniPaxosNode.builder(new OmniPaxosConfig(cluster, Timings.server(new NodeId(pid))))
			.storage(new MemoryStorageFactory("data-" + pid, 0))
			.transport(this.network.transport())
			.refuseWithoutQuorum()
			.log(INVENTORY.log());
	}

}
