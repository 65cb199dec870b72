package io.omnipaxos.node.internal.log;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FaultyStorageFactory;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.TestCluster;
import io.omnipaxos.support.internal.threads.OccasionalThread;
import io.omnipaxos.test.internal.Patience;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Snapshots are taken while their log keeps running. */
class SnapshotMakerTests {

	private static final NodeId N1 = new NodeId(1);

	@Test
	void appendsAreAnsweredWhileASnapshotterIsAtWork() {
		Held snapshotter = new Held();
		try (TestCluster cluster = TestCluster.of(1).with(typeOf(snapshotter)).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.append("a"));
			CompletableFuture<Void> snapshot = log.snapshot(true);
			resultOf(snapshotter.begun);

			assertThat(resultOf(log.append("b")).index()).isEqualTo(1);
			await().until(() -> cluster.node(N1).heldUp("texts").isZero());
			assertThat(snapshot).isNotDone();

			snapshotter.go.complete(null);
			resultOf(snapshot);
			assertThat(log.read(0)).hasValue(new LogEntry.Snapshotted<>(0, 1, "a"));
			assertThat(log.read(1)).hasValue(new LogEntry.Decided<>(1, "b"));
		}
		finally {
			snapshotter.go.complete(null);
		}
	}

	/** A snapshotter may never return, and the process has to end nevertheless. */
	@Test
	void aNodeStopsWhileASnapshotterIsAtWork() {
		Held snapshotter = new Held();
		TestCluster cluster = TestCluster.of(1).with(typeOf(snapshotter)).start();
		resultOf(cluster.log(N1).append("a"));
		CompletableFuture<Void> snapshot = cluster.log(N1).snapshot(true);
		resultOf(snapshotter.begun);
		try {
			cluster.close();
			await().until(snapshot::isCompletedExceptionally);
		}
		finally {
			snapshotter.go.complete(null);
		}
	}

	@Test
	void aStorageThatIsAwayForAMomentDelaysASnapshot() {
		FaultyStorageFactory storage = new FaultyStorageFactory();
		try (TestCluster cluster = TestCluster.of(1).with(typeOf(new Joined())).with(N1, storage).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.appendAll(List.of("a", "b")));
			storage.failReads(new StorageUnavailableException("the pool is empty", null));
			CompletableFuture<Void> snapshot = log.snapshot(true);
			await().until(() -> storage.failedReads() > 0);
			assertThat(snapshot).isNotDone();

			storage.heal();
			resultOf(snapshot);
			assertThat(log.read(0)).hasValue(new LogEntry.Snapshotted<>(0, 2, "ab"));
		}
	}

	@Test
	void aStateThatIsKeptAllAlongIsTakenAsItIs() {
		Kept keeper = new Kept((index) -> Payload.of(TestCluster.TEXTS.codec().encode("state at " + index)));
		try (TestCluster cluster = TestCluster.of(1).with(typeOf(keeper)).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.appendAll(List.of("a", "b", "c")));
			resultOf(log.snapshot(2, true));
			assertThat(log.read(0)).hasValue(new LogEntry.Snapshotted<>(0, 2, "state at 2"));
		}
	}

	@Test
	void aStateThatCannotReadItsLogForAMomentDelaysItsSnapshot() {
		AtomicBoolean away = new AtomicBoolean(true);
		Kept keeper = new Kept((index) -> {
			if (away.getAndSet(false)) {
				throw new StorageUnavailableException("too many open files", null);
			}
			return Payload.of(TestCluster.TEXTS.codec().encode("state"));
		});
		try (TestCluster cluster = TestCluster.of(1).with(typeOf(keeper)).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.append("a"));
			resultOf(log.snapshot(true));
			assertThat(log.read(0)).hasValue(new LogEntry.Snapshotted<>(0, 1, "state"));
		}
	}

	@Test
	void aStateThatCannotBeWrittenFailsItsSnapshotAlone() {
		IllegalStateException broken = new IllegalStateException("broken");
		Kept keeper = new Kept((index) -> {
			throw broken;
		});
		try (TestCluster cluster = TestCluster.of(1).with(typeOf(keeper)).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.append("a"));
			assertThat(log.snapshot(true)).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.havingCause()
				.isSameAs(broken);
			resultOf(log.append("b"));
		}
	}

	/** The thread waits for the end of a snapshot, which only ticks report. */
	@Test
	void theNextSnapshotIsMadeThoughNoTickCameSinceTheLast() {
		List<Long> made = new CopyOnWriteArrayList<>();
		OccasionalThread thread = new OccasionalThread("snapshots");
		SnapshotMaker maker = new SnapshotMaker((task, log) -> made.add(task.index()), thread, thread,
				new MemoryStorage(), new Inbox(1));

		maker.make(new Over(1));
		await().until(() -> made.contains(1L));
		maker.make(new Over(2));

		await().until(() -> made.contains(2L));
		maker.stop();
		thread.stop();
	}

	private static EntryType<String> typeOf(Snapshotter<String, String> snapshotter) {
		EntryCodec<String> codec = TestCluster.TEXTS.codec();
		return TestCluster.TEXTS.snapshots(snapshotter, codec);
	}

	/** A snapshot that is stored or dropped. */
	private record Over(long index) implements SnapshotTask {

		@Override
		public void fold(SnapshotFolder folder, LogSource source) {
			throw new UnsupportedOperationException();
		}

		@Override
		public void take(long end, SnapshotData state, LogSource source) {
			throw new UnsupportedOperationException();
		}

		@Override
		public void fail(Throwable cause) {
			throw new UnsupportedOperationException(cause);
		}

		@Override
		public boolean isOver() {
			return true;
		}

	}

	private record Kept(LongFunction<Payload> state) implements StateKeeper<String, String> {

		@Override
		public State stateAt(long index, @Nullable Path scratch) {
			return new State(index, SnapshotData.of(this.state.apply(index)));
		}

		@Override
		public boolean hurry(int maxBytes) {
			return true;
		}

		@Override
		public long every() {
			return Long.MAX_VALUE;
		}

	}

	private static class Joined implements Snapshotter<String, String> {

		@Override
		public String create(List<String> entries) {
			return String.join("", entries);
		}

		@Override
		public String merge(String base, String delta) {
			return base + delta;
		}

	}

	/** Works until the test ends it. */
	private static final class Held extends Joined {

		private final CompletableFuture<Void> begun = new CompletableFuture<>();

		private final CompletableFuture<Void> go = new CompletableFuture<>();

		@Override
		public String create(List<String> entries) {
			this.begun.complete(null);
			this.go.join();
			return super.create(entries);
		}

	}

}
