package io.omnipaxos.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.test.internal.Timings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The thread that reads from a peer only answers heartbeats, so a log that is blocked
 * delays no other one.
 */
class StandInTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final EntryType<String> TEXTS = EntryType.of(String.class).named("texts");

	private static final EntryType<String> OTHERS = EntryType.of(String.class).named("others");

	private static final String READER = "reader";

	private final LocalNetwork network = new LocalNetwork();

	private final List<ExecutorService> readers = new ArrayList<>();

	private final List<OmniPaxosNode> nodes = new ArrayList<>();

	private final CountDownLatch goOn = new CountDownLatch(1);

	@AfterEach
	void stop() {
		this.goOn.countDown();
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
		this.readers.forEach(ExecutorService::shutdown);
	}

	@Test
	void theThreadThatReadsFromAPeerNeitherWritesNorRunsCallbacks() {
		Set<String> threads = ConcurrentHashMap.newKeySet();
		Runnable note = () -> threads.add(Thread.currentThread().getName());
		ReplicatedLog<String> log = start(N1, writing("texts", note), TEXTS).log(TEXTS);
		start(N2, writing("texts", note), TEXTS);
		for (int i = 0; i < 200; i++) {
			resultOf(log.append("text").thenRun(note));
		}
		assertThat(threads).contains("omnipaxos-texts-1").doesNotContain(READER);
	}

	@Test
	void aDiskThatHangsHoldsNoOtherLogUp() {
		OmniPaxosNode node = start(N1, memory(), TEXTS, OTHERS);
		start(N2, writing("texts", this::hang), TEXTS, OTHERS);
		resultOf(node.log(OTHERS).append("before"));
		CompletableFuture<Appended> hanging = node.log(TEXTS).append("hangs");
		for (int i = 0; i < 100; i++) {
			resultOf(node.log(OTHERS).append("goes on"));
		}
		assertThat(hanging).isNotDone();
	}

	@Test
	void aCallbackThatBlocksHoldsNoOtherLogUp() {
		OmniPaxosNode node = start(N1, memory(), TEXTS, OTHERS);
		CompletableFuture<Void> blocked = new CompletableFuture<>();
		// Before it can be decided, as the callback would block this thread otherwise.
		node.log(TEXTS).append("blocks").thenRun(() -> {
			blocked.complete(null);
			hang();
		});
		start(N2, memory(), TEXTS, OTHERS);
		resultOf(blocked);
		for (int i = 0; i < 100; i++) {
			resultOf(node.log(OTHERS).append("goes on"));
		}
	}

	@Test
	void aWriteThatFailsStopsTheReplica() {
		ReplicatedLog<String> log = start(N1, memory(), TEXTS).log(TEXTS);
		OmniPaxosNode failing = start(N2, writing("texts", () -> {
			if (log.indexes().decided() > 0) {
				throw new StorageException("disk full", null);
			}
		}), TEXTS);
		resultOf(log.append("stored"));
		await().until(() -> {
			log.append("lost");
			return failing.failure("texts") != null;
		});
		assertThat(failing.failure("texts")).hasMessage("disk full");
	}

	@Test
	void aCallbackMayStopTheNode() {
		OmniPaxosNode node = start(N1, memory(), TEXTS);
		start(N2, memory(), TEXTS);
		CompletableFuture<Boolean> own = new CompletableFuture<>();
		await().until(() -> {
			node.log(TEXTS).append("last").thenRun(() -> {
				if (Thread.currentThread().getName().equals("omnipaxos-texts-1")) {
					own.complete(node.isOwnThread());
					node.stop(Duration.ZERO);
				}
			});
			return own.isDone();
		});
		assertThat(own).isCompletedWithValue(true);
		await().until(() -> node.log(TEXTS).append("too late").isCompletedExceptionally());
	}

	private void hang() {
		try {
			this.goOn.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private OmniPaxosNode start(NodeId pid, StorageFactory storage, EntryType<?>... logs) {
		ServerConfig server = Timings.server(pid);
		OmniPaxosNode.Builder builder = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2), server))
			.storage(storage)
			.transport(new Streams(this.network.transport()))
			.tickInterval(Timings.TICK);
		for (EntryType<?> log : logs) {
			builder.log(log);
		}
		OmniPaxosNode node = builder.build();
		this.nodes.add(node);
		node.start();
		return node;
	}

	private static StorageFactory memory() {
		return new MemoryStorageFactory("data", 0);
	}

	/** Returns storages, one of which runs an action before each write of entries. */
	private static StorageFactory writing(String slow, Runnable before) {
		return new StorageFactoryDecorator(memory()) {

			@Override
			public Storage open(String log) {
				return new StorageDecorator(super.open(log)) {

					@Override
					public void write(List<StorageOp> ops) {
						if (log.equals(slow) && ops.stream().anyMatch(StorageOp.Append.class::isInstance)) {
							before.run();
						}
						super.write(ops);
					}

				};
			}

		};
	}

	/** Has a thread for each peer, like streams. */
	private final class Streams extends TransportDecorator {

		private final Map<NodeId, ExecutorService> threads = new ConcurrentHashMap<>();

		Streams(Transport transport) {
			super(transport);
		}

		@Override
		public void start(LocalNode self, TransportHandler handler) {
			self.peers().addresses().keySet().forEach((peer) -> {
				ExecutorService reader = Executors.newSingleThreadExecutor((task) -> new Thread(task, READER));
				StandInTests.this.readers.add(reader);
				this.threads.put(peer, reader);
			});
			super.start(self, new TransportHandler() {

				@Override
				public void received(String log, List<Envelope> messages) {
					Streams.this.threads.get(messages.get(0).from()).execute(() -> handler.take(log, messages).run());
				}

				@Override
				public void connected(NodeId peer) {
					handler.connected(peer);
				}

				@Override
				public void disconnected(NodeId peer) {
					handler.disconnected(peer);
				}

			});
		}

	}

}
