package io.omnipaxos.autoconfigure;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.inspect.LogTicks;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The test takes the looks of the watch, and notes its exits. */
@Tag("full")
class FailureWatchTests {

	private static final NodeId ONE = new NodeId(1);

	private static final EntryType<String> WORDS = EntryType.of(String.class).named("words");

	private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();

	private final List<String> exits = new CopyOnWriteArrayList<>();

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private volatile @Nullable RuntimeException fault;

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable part : this.opened) {
			part.close();
		}
		this.ticks.shutdown();
	}

	@Test
	void aFailedStorageEndsTheProcessOnce() {
		OmniPaxosNode node = start(faulty("disk"), 1);
		FailureWatch watch = watch(node);
		lookOften(watch, 3);
		assertThat(this.exits).isEmpty();

		failWith(node, new StorageException("No space left on device", null));
		lookOften(watch, 3);

		assertThat(this.exits).containsExactly("its log words has stopped: 75");
	}

	@Test
	void anInstanceOnADatabaseEndsAfterAnyFailureOfALog() {
		OmniPaxosNode node = start(faulty(StorageFactory.IN_MEMORY_ID_PREFIX + "copy"), 1);
		FailureWatch watch = watch(node, ClusterMode.DATABASE);
		lookOften(watch, 3);
		assertThat(this.exits).isEmpty();

		failWith(node, new StorageDamagedException("bit", null));
		lookOften(watch, 3);

		assertThat(this.exits).containsExactly("its log words has stopped: 1");
	}

	@Test
	void aNodeInMemoryStays() {
		OmniPaxosNode node = start(faulty(StorageFactory.IN_MEMORY_ID_PREFIX + "heap"), 1);

		failWith(node, new IllegalStateException("bug"));
		lookOften(watch(node), 3);

		assertThat(this.exits).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aNodeThatNeedsAPersonStays(boolean damaged) {
		OmniPaxosNode node = start(faulty("disk"), 1);

		failWith(node,
				damaged ? new StorageDamagedException("bit", null) : LogDivergedException.afterOlderCopy("words"));
		lookOften(watch(node), 3);

		assertThat(this.exits).isEmpty();
	}

	@Test
	void aNodeWithoutAMajorityStaysUntilItsTicksEnd() {
		OmniPaxosNode node = start(faulty("disk"), 1, 2, 3);
		FailureWatch watch = watch(node);
		for (int look = 0; look < 40; look++) {
			long before = LogTicks.givenTo(node);
			await().pollInterval(Duration.ofMillis(2)).until(() -> LogTicks.givenTo(node) > before);
			watch.look();
		}
		assertThat(this.exits).isEmpty();

		this.ticks.shutdownNow();
		await().until(this.ticks::isTerminated);
		lookOften(watch, 40);

		assertThat(this.exits).containsExactly("its scheduler runs no ticks: 75");
	}

	@Test
	void aNodeThatTheApplicationHasStoppedEndsNothing() {
		OmniPaxosNode node = start(faulty("disk"), 1);
		assertThat(node.log(WORDS).append("a")).succeedsWithin(Patience.LIMIT);

		node.stop(Duration.ZERO);
		lookOften(watch(node), 40);

		assertThat(this.exits).isEmpty();
	}

	private OmniPaxosNode start(StorageFactory storage, long... members) {
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, members), Timings.server(ONE)))
			.tickInterval(Timings.TICK)
			.scheduler(this.ticks)
			.transport(new LocalNetwork().transport())
			.storage(storage)
			.log(WORDS)
			.build();
		this.opened.push(() -> node.stop(Duration.ZERO));
		node.start();
		return node;
	}

	private FailureWatch watch(OmniPaxosNode node) {
		return watch(node, ClusterMode.STATIC);
	}

	private FailureWatch watch(OmniPaxosNode node, ClusterMode mode) {
		ScheduledExecutorService blocked = Executors.newSingleThreadScheduledExecutor();
		Semaphore end = new Semaphore(0);
		blocked.execute(end::acquireUninterruptibly);
		FailureWatch watch = new FailureWatch(blocked, mode, () -> node, () -> false,
				(reason, status) -> this.exits.add(reason + ": " + status));
		this.opened.push(end::release);
		this.opened.push(watch);
		watch.start();
		return watch;
	}

	private static void lookOften(FailureWatch watch, int times) {
		for (int look = 0; look < times; look++) {
			watch.look();
		}
	}

	private void failWith(OmniPaxosNode node, RuntimeException cause) {
		this.fault = cause;
		assertThat(node.log(WORDS).append("a")).failsWithin(Patience.LIMIT);
		await().until(() -> node.failure("words") != null);
	}

	private StorageFactory faulty(String id) {
		return new StorageFactoryDecorator(new MemoryStorageFactory("base", 0)) {

			@Override
			public String storageId() {
				return id;
			}

			@Override
			public Storage open(String log) {
				return new StorageDecorator(super.open(log)) {

					@Override
					public void write(List<StorageOp> ops) {
						RuntimeException cause = FailureWatchTests.this.fault;
						if (cause != null) {
							throw cause;
						}
						super.write(ops);
					}

				};
			}

		};
	}

}
