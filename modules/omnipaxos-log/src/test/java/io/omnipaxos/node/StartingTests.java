package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.LongStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** A node that can't start reports the reason, and leaves nothing behind. */
class StartingTests {

	private static final NodeId N1 = new NodeId(1);

	@Test
	void anAppendBeforeTheStartSaysWhereItBelongs() {
		assertThat(TestCluster.of(1).build(N1).log(TestCluster.TEXTS).append("early")).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("ApplicationRunner");
	}

	@Test
	void aClusterNeedsATransport() {
		OmniPaxosNode node = OmniPaxosNode.builder(TestCluster.of(3).build(N1).config())
			.storage(new MemoryStorageFactory("data", 0))
			.log(TestCluster.TEXTS)
			.build();
		assertThatIllegalStateException().isThrownBy(node::start).withMessageContaining("transport");
	}

	@Test
	void aNodeWhoseSchedulerIsShutDownIsLeftWithNothingRunning() {
		FaultyStorageFactory storage = new FaultyStorageFactory();
		ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
		scheduler.shutdown();
		OmniPaxosNode node = OmniPaxosNode.builder(TestCluster.of(1).build(N1).config())
			.storage(storage)
			.scheduler(scheduler)
			.log(TestCluster.TEXTS)
			.build();
		assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(node::start);
		assertThat(storage.open()).isEmpty();
	}

	@Test
	void aNodeThatLacksALibraryIsLeftWithNothingRunning() {
		FaultyStorageFactory storage = new FaultyStorageFactory();
		OmniPaxosNode node = OmniPaxosNode.builder(TestCluster.of(1).build(N1).config())
			.storage(storage)
			.transport(new IncompleteTransport())
			.log(TestCluster.TEXTS)
			.build();
		CompletableFuture<Long> waiting = node.log(TestCluster.TEXTS).follow(0, (entry) -> {
		}).reached(1);
		assertThatExceptionOfType(NoClassDefFoundError.class).isThrownBy(node::start);
		assertThat(storage.open()).isEmpty();
		assertThat(waiting).isCompletedExceptionally();
	}

	@Test
	void aClusterMayBeKnownOnlyWhenItsNodesAreStarted() {
		LocalNetwork network = new LocalNetwork();
		List<OmniPaxosNode> nodes = LongStream.rangeClosed(1, 4).mapToObj((pid) -> {
			ServerConfig server = Timings.server(new NodeId(pid));
			return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, pid), server))
				.storage(new MemoryStorageFactory("data-" + pid, 0))
				.transport(network.transport())
				.log(TestCluster.TEXTS)
				.build();
		}).toList();
		try {
			nodes.forEach((node) -> node.start(ClusterConfig.of(1, 1, 2, 3), Map.of()));

			assertThat(nodes).allSatisfy((node) -> {
				assertThat(node.log(TestCluster.TEXTS).append("found")).succeedsWithin(Patience.LIMIT);
				assertThat(node.config().cluster()).isEqualTo(ClusterConfig.of(1, 1, 2, 3));
			});
			assertThat(nodes.get(3).log(TestCluster.TEXTS).status().learner()).isTrue();
		}
		finally {
			nodes.forEach((node) -> node.stop(Duration.ZERO));
		}
	}

	/** Was built without everything that it needs. */
	private static final class IncompleteTransport extends TransportDecorator {

		IncompleteTransport() {
			super(new LocalNetwork().transport());
		}

		@Override
		public void start(LocalNode self, TransportHandler handler) {
			throw new NoClassDefFoundError("com/example/Wire");
		}

	}

}
