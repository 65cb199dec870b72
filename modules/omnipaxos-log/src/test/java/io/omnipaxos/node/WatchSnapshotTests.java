package io.omnipaxos.node;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Slow clients hold as many copies of a snapshot as the heap allows. */
@Tag("full")
class WatchSnapshotTests {

	private static final int ENTRIES = 20;

	private final TestCluster cluster = TestCluster.of(1).with(TextSnapshotter.type()).start();

	private final ReplicatedLog<String> log = this.cluster.logs().get(0);

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	@BeforeEach
	void holdSnapshots() {
		resultOf(this.log.appendAll(Collections.nCopies(ENTRIES, "x".repeat(100_000))));
		resultOf(this.log.snapshot(ENTRIES, true));
		long fitting = Runtime.getRuntime().maxMemory() / 32 / this.log.indexes().snapshotSize();
		AtomicInteger held = new AtomicInteger();
		for (int client = 0; client < fitting; client++) {
			this.log.watch("", (entry, position) -> {
				held.incrementAndGet();
				this.released.join();
			});
		}
		await().until(() -> held.get() == fitting);
	}

	@AfterEach
	void stop() {
		this.released.complete(true);
		this.cluster.close();
	}

	@Test
	void furtherClientsGetTheSnapshotAfterThem() {
		List<Subscription> waiting = Stream.generate(this::waitingClient).limit(20).toList();

		this.released.complete(true);

		await().until(() -> waiting.stream().allMatch((watch) -> watch.position() == ENTRIES));
	}

	@Test
	void aWaitingClientCanLeave() {
		Subscription waiting = waitingClient();
		waiting.close();
		assertThat(waiting.ended()).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void neitherEntriesNorWatchesWithRetriesWait() {
		Subscription current = this.log.watch(this.log.position(ENTRIES), new RecordingWatcher());
		Subscription retried = this.log.watch("", new RecordingWatcher(), FollowOptions.DEFAULT.retrying());
		resultOf(this.log.append("a"));

		assertThat(current.reached(ENTRIES + 1)).succeedsWithin(Patience.LIMIT);
		assertThat(retried.reached(ENTRIES + 1)).succeedsWithin(Patience.LIMIT);
	}

	private Subscription waitingClient() {
		Subscription watch = this.log.watch("", (entry, position) -> assertThat(this.released).isDone());
		// The first answer may precede the watch's first step.
		resultOf(watch.reached(0));
		assertThat(resultOf(watch.reached(0))).isZero();
		return watch;
	}

}
