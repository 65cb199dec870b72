package io.omnipaxos.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class WatchTests {

	private final TestCluster cluster = TestCluster.of(1).with(TestCluster.TEXTS.named("watched")).start();

	private final ReplicatedLog<String> log = this.cluster.logs().get(0);

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	@AfterEach
	void stop() {
		this.released.complete(true);
		this.cluster.close();
	}

	@Test
	@Tag("full")
	void tenThousandWatchesShareTheirThreadsAndEachGetsAllEntriesInOrder() {
		Set<Thread> threads = ConcurrentHashMap.newKeySet();
		List<CompletableFuture<String>> seen = new ArrayList<>();
		for (int i = 0; i < 10_000; i++) {
			StringBuilder texts = new StringBuilder();
			seen.add(this.log.watch("", (entry, position) -> {
				threads.add(Thread.currentThread());
				texts.append(((LogEntry.Decided<String>) entry).value());
			}).read(10, texts::toString));
		}
		IntStream.range(0, 10).forEach((digit) -> resultOf(this.log.append(String.valueOf(digit))));
		assertThat(seen).extracting(TestCluster::resultOf).containsOnly("0123456789");
		assertThat(threads).hasSizeLessThanOrEqualTo(1000);
		assertThat(this.log.subscriptions()).hasSize(1);
	}

	@Test
	void blockedWatchersHoldUpNoOtherAndMissNothing() {
		List<RecordingWatcher> slow = Stream.generate(RecordingWatcher::new).limit(100).toList();
		slow.forEach((watcher) -> this.log.watch("", (entry, position) -> {
			this.released.join();
			watcher.onEntry(entry, position);
		}));
		// They exceed what is kept in the memory for a watch.
		IntStream.range(0, 20).forEach((number) -> resultOf(this.log.append(number + "x".repeat(5000))));
		List<LogEntry<String>> all = RecordingWatcher.of(this.log, "").entries;
		assertThat(all).hasSize(20);
		this.released.complete(true);
		await().until(() -> slow.stream().allMatch((watcher) -> watcher.entries.equals(all)));
	}

	@Test
	void closingDoesNotWaitForABlockedWatcherButItsEndDoes() {
		CompletableFuture<Boolean> called = new CompletableFuture<>();
		Subscription watch = this.log.watch("", (entry, position) -> {
			called.complete(true);
			this.released.join();
		});
		resultOf(this.log.append("a"));
		resultOf(called);
		watch.close();
		assertThat(watch.ended()).isNotDone();
		this.released.complete(true);
		assertThat(watch.ended()).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void theWatchOfAClientThatHasLeftIsForgotten() {
		Subscription watch = resultOf(CompletableFuture.supplyAsync(() -> this.log.watch(null, (entry, position) -> {
			throw new IOException("Broken pipe");
		}), DaemonThread::run));
		resultOf(this.log.append("a"));
		assertThat(watch.ended()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withRootCauseInstanceOf(IOException.class);
		assertThat(this.log.subscriptions()).isEmpty();
	}

	@Test
	void aWatchMayCloseItselfAndEndsWithItsNode() {
		CompletableFuture<Subscription> own = new CompletableFuture<>();
		own.complete(this.log.watch("", (entry, position) -> own.join().close()));
		Subscription other = this.log.watch("", new RecordingWatcher());
		resultOf(this.log.appendAll(List.of("a", "b")));
		assertThat(own.join().ended()).succeedsWithin(Patience.LIMIT);
		assertThat(own.join().position()).isEqualTo(1);
		this.cluster.close();
		assertThat(other.ended()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(ReplicaStoppedException.class);
	}

}
