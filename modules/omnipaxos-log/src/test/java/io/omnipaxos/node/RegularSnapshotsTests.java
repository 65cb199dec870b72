package io.omnipaxos.node;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

class RegularSnapshotsTests {

	private static final Limits SMALL_PIECES = new Limits(1000, 100_000, 100_000, 200, 100_000, 100_000);

	private final AtomicBoolean fails = new AtomicBoolean();

	private final AtomicInteger failures = new AtomicInteger();

	private final EntryType<String> texts = TextSnapshotter.type(() -> {
		if (this.fails.get()) {
			this.failures.incrementAndGet();
			throw new IllegalStateException("The test wants it");
		}
	});

	/** Number of pieces of a snapshot that still fit. */
	private final AtomicInteger room = new AtomicInteger(Integer.MAX_VALUE);

	private final StorageFactory storage = new Disk() {

		@Override
		public Storage open(String log) {
			return new StorageDecorator(super.open(log)) {

				@Override
				public boolean hasRoomForSnapshot(long bytes) {
					return RegularSnapshotsTests.this.room.getAndUpdate((left) -> Math.max(left - 1, 0)) > 0;
				}

			};
		}

	};

	@Test
	void aLogIsFoldedEachTimeItHasGrownByAsMuch() {
		try (OmniPaxosNode node = start(100)) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.appendAll(texts(0, 99)));
			resultOf(log.append("99"));
			await().untilAsserted(() -> assertThat(log.indexes().compacted()).isBetween(99L, 100L));
			resultOf(log.appendAll(texts(100, 250)));
			await().untilAsserted(() -> assertThat(log.indexes().compacted()).isBetween(200L, 250L));

			long compacted = log.indexes().compacted();
			assertThat(log.read(0)).hasValue(new LogEntry.Snapshotted<>(0, compacted, texts(0, (int) compacted)));
		}
	}

	@Test
	void aLogThatGrewBeforeIsFoldedAfterTheStart() {
		try (OmniPaxosNode node = start(1000)) {
			resultOf(node.log(this.texts).appendAll(texts(0, 200)));
		}
		try (OmniPaxosNode node = start(100)) {
			await().untilAsserted(() -> assertThat(node.log(this.texts).indexes().compacted()).isPositive());
		}
	}

	@Test
	void oneThatFailsIsTriedAgainWhenTheLogHasGrown() {
		this.fails.set(true);
		try (OmniPaxosNode node = start(100)) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.appendAll(texts(0, 150)));
			assertThat(log.snapshot(true)).failsWithin(Duration.ofSeconds(30));
			assertThat(log.indexes().compacted()).isZero();

			this.fails.set(false);
			resultOf(log.appendAll(texts(150, 300)));
			await().untilAsserted(() -> assertThat(log.indexes().compacted()).isGreaterThan(200));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 2 })
	void oneThatDoesNotFitTheDiskIsTriedAgainWhenTheLogHasGrown(int pieces) {
		this.room.set(pieces);
		try (OmniPaxosNode node = start(1000)) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.appendAll(texts(0, 150)));
			assertThat(log.snapshot(true)).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withMessageContaining("There is no space for the");
			assertThat(log.indexes().compacted()).isZero();

			this.room.set(Integer.MAX_VALUE);
			resultOf(log.appendAll(texts(150, 1100)));
			await().untilAsserted(() -> assertThat(log.indexes().compacted()).isGreaterThan(200));
		}
	}

	@Test
	void aLogInMemoryIsFoldedByBytesLongBeforeItIsFull() {
		try (OmniPaxosNode node = start(100_000, new MemoryStorageFactory("data", 0, 100_000))) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.appendAll(Collections.nCopies(40, "x".repeat(900))));

			await().untilAsserted(() -> assertThat(log.indexes().compacted()).isPositive());
		}
	}

	@Test
	void oneThatFailsIsTriedAgainAlthoughAFullLogCannotGrow() {
		this.fails.set(true);
		try (OmniPaxosNode node = start(100_000, new MemoryStorageFactory("data", 0, 500))) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.append("x".repeat(900)));
			await().until(() -> this.failures.get() > 0);

			this.fails.set(false);

			resultOf(log.append("more"));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 900 })
	@Tag("full")
	void bySizeALogWaitsUntilItsEntriesAreAsLargeAsItsSnapshot(int length) {
		String text = "x".repeat(length);
		try (OmniPaxosNode node = start(builder(this.storage).snapshotEvery(10).snapshotBySize())) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.appendAll(Collections.nCopies(100, text)));
			await().until(() -> log.indexes().compacted() > 0);
			long first = log.indexes().compacted();

			await().pollInterval(Duration.ofMillis(10)).until(() -> {
				resultOf(log.appendAll(Collections.nCopies(2, text)));
				return log.indexes().compacted() > first;
			});
			assertThat(log.indexes().compacted()).isGreaterThan(first * 17 / 10);
		}
	}

	@Test
	@Tag("full")
	void bySizeARestartDoesNotWriteALargeSnapshotAgain() {
		String large = "x".repeat(900);
		try (OmniPaxosNode node = start(1000)) {
			ReplicatedLog<String> log = node.log(this.texts);
			resultOf(log.appendAll(Collections.nCopies(100, large)));
			resultOf(log.snapshot(true));
			resultOf(log.appendAll(Collections.nCopies(20, large)));
		}
		try (OmniPaxosNode node = start(builder(this.storage).snapshotEvery(10).snapshotBySize())) {
			ReplicatedLog<String> log = node.log(this.texts);
			long first = log.indexes().compacted();
			resultOf(log.readBarrier());

			await().pollInterval(Duration.ofMillis(10)).until(() -> {
				resultOf(log.appendAll(Collections.nCopies(2, large)));
				return log.indexes().compacted() > first;
			});
			assertThat(log.indexes().compacted()).isGreaterThan(180);
		}
	}

	@Test
	void noEntriesAtAllAreNoInterval() {
		assertThatIllegalArgumentException().isThrownBy(() -> start(0)).withMessageContaining("at least one");
	}

	private OmniPaxosNode start(long every) {
		return start(every, this.storage);
	}

	private OmniPaxosNode start(long every, StorageFactory storage) {
		return start(builder(storage).snapshotEvery(every));
	}

	private OmniPaxosNode.Builder builder(StorageFactory storage) {
		return OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1),
					ServerConfig.of(new NodeId(1)).withElectionTickTimeout(5).withLimits(SMALL_PIECES)))
			.storage(storage)
			.log(this.texts);
	}

	private static OmniPaxosNode start(OmniPaxosNode.Builder builder) {
		OmniPaxosNode node = builder.build();
		node.start();
		return node;
	}

	private static List<String> texts(int from, int to) {
		return IntStream.range(from, to).mapToObj(Integer::toString).toList();
	}

}
