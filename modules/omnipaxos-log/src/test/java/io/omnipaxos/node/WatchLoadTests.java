package io.omnipaxos.node;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Many watches leave their node alone. */
class WatchLoadTests {

	private final AtomicInteger reading = new AtomicInteger();

	private final AtomicInteger mostReading = new AtomicInteger();

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

	private final TestCluster cluster = TestCluster.of(1).with(new NodeId(1), stalling()).start();

	private final ReplicatedLog<String> log = this.cluster.logs().get(0);

	private volatile boolean stalls;

	@AfterEach
	void stop() {
		this.released.complete(true);
		this.cluster.close();
	}

	@Test
	void watchesReadTheStorageOneAtATimeAndHoldUpNoneThatIsUpToDate() {
		resultOf(this.log.append("old"));
		Subscription live = this.log.watch("", (entry, position) -> {
		});
		resultOf(live.reached(1));
		this.stalls = true;
		List<Subscription> resuming = watches(200, () -> {
		});
		await().until(() -> this.reading.get() == 1);
		resultOf(this.log.append("new"));
		resultOf(live.reached(2));

		this.released.complete(true);
		resuming.forEach((watch) -> resultOf(watch.reached(2)));
		assertThat(this.mostReading).hasValue(1);
		assertThat(this.threads).hasSizeLessThan(100);
	}

	@Test
	@Tag("full")
	void theThreadsOfBlockedWatchersEndAlthoughEntriesKeepComing() {
		List<Subscription> watches = watches(100, this.released::join);
		resultOf(this.log.append("first"));
		await().until(() -> this.threads.size() == 100);
		this.released.complete(true);

		await().until(() -> {
			resultOf(watches.get(99).reached(resultOf(this.log.append("next")).index()));
			return this.threads.stream().filter(Thread::isAlive).count() < 50;
		});
	}

	private List<Subscription> watches(int count, Runnable call) {
		return Stream.generate(() -> this.log.watch("", (entry, position) -> {
			this.threads.add(Thread.currentThread());
			call.run();
		})).limit(count).toList();
	}

	private StorageFactoryDecorator stalling() {
		return new StorageFactoryDecorator(new MemoryStorageFactory()) {

			@Override
			public Storage open(String name) {
				return new StorageDecorator(super.open(name)) {

					@Override
					public List<Entry> entries(long from, long to, long maxBytes) {
						stall();
						return super.entries(from, to, maxBytes);
					}

				};
			}

		};
	}

	private void stall() {
		if (this.stalls && Thread.currentThread().getName().startsWith("omnipaxos-watch")) {
			this.mostReading.accumulateAndGet(this.reading.incrementAndGet(), Math::max);
			this.released.join();
			this.reading.decrementAndGet();
		}
	}

}
