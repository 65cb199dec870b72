package io.omnipaxos.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class RetentionTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final int RETAINED = 50;

	private static TestCluster retaining(int size) {
		return TestCluster.of(size).building((builder) -> builder.retain("texts", RETAINED));
	}

	private static Consumer<OmniPaxosNode> keepingHistoryAt(NodeId pid) {
		return (node) -> {
			if (node.config().server().pid().equals(pid)) {
				node.log(TestCluster.TEXTS)
					.watch("", new RecordingWatcher(), FollowOptions.DEFAULT.keepingHistory())
					.close();
			}
		};
	}

	@Test
	void oldEntriesExpireAndANewNodeJoins() {
		try (TestCluster cluster = retaining(3).start()) {
			append(cluster.log(N1), 300);
			await().until(() -> cluster.logs().stream().allMatch((log) -> log.indexes().compacted() > 0));
			NodeId joining = new NodeId(4);
			cluster.start(joining);
			resultOf(cluster.node(N1).changeMembers(MemberChange.adding(4), Patience.LIMIT));
			List<LogEntry<String>> seen = RecordingWatcher.of(cluster.log(joining), "").entries;
			assertThat(seen.get(0)).isInstanceOf(LogEntry.Trimmed.class);
			assertThat(seen).contains(new LogEntry.Decided<>(260, "260")).endsWith(new LogEntry.Decided<>(299, "299"));
		}
	}

	@Test
	void aNewNodeJoinsOnceEntriesHaveExpiredBeyondATrim() {
		try (TestCluster cluster = retaining(1).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			append(log, 20);
			await().untilAsserted(() -> assertThat(log.trim(10)).succeedsWithin(Patience.LIMIT));
			append(log, 300);
			await().until(() -> log.indexes().compacted() > 10);
			cluster.start(N2);
			resultOf(cluster.node(N1).changeMembers(MemberChange.adding(2), Patience.LIMIT));
			assertThat(cluster.log(N2).read(0)).containsInstanceOf(LogEntry.Trimmed.class);
		}
	}

	@Test
	void aNodeKeepsTheHistoryForItsListenerEvenIfAnotherOrdersASnapshot() {
		try (TestCluster cluster = retaining(2).preparing(keepingHistoryAt(N2)).start()) {
			append(cluster.log(N1), 300);
			resultOf(cluster.log(N2).readBarrier());
			resultOf(cluster.log(N1).snapshot(false));
			await().during(Duration.ofMillis(200)).until(() -> cluster.log(N2).indexes().compacted() == 0);
		}
	}

	@Test
	void theHistoryExpiresAfterARestartWithoutItsListener() {
		try (TestCluster cluster = retaining(1).preparing(keepingHistoryAt(N1)).start()) {
			append(cluster.log(N1), 300);
			cluster.kill(N1);
			cluster.preparing(keepingHistoryAt(N2)).start(N1);
			await().until(() -> cluster.log(N1).indexes().compacted() > 0);
		}
	}

	/** The writer of a shared directory is such a server. */
	@Test
	void anotherServerInTheSameProcessKeepsTheHistoryToo() {
		try (TestCluster cluster = retaining(1).preparing(keepingHistoryAt(N1)).start();
				OmniPaxosNode writer = cluster.node(N1)
					.another(cluster.node(N1).config())
					.storage(new MemoryStorageFactory())
					.build()) {
			writer.start();
			ReplicatedLog<String> log = writer.log(TestCluster.TEXTS);
			append(log, 300);
			resultOf(log.snapshot(true));
			assertThat(log.indexes().compacted()).isZero();
		}
	}

	@Test
	void noSnapshotTakesTheRetainedEntries() {
		try (TestCluster cluster = retaining(1).with(TextSnapshotter.type()).preparing(keepingHistoryAt(N1)).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.snapshot(false));
			append(log, 300);
			await().until(() -> log.indexes().compacted() > 0);
			resultOf(log.snapshot(false));
			resultOf(log.snapshot(300, true));
			assertThat(log.read(0)).contains(new LogEntry.Snapshotted<>(0, 250, numbers(250)));
			assertThat(RecordingWatcher.of(log, log.position(250)).entries).hasSize(RETAINED)
				.hasOnlyElementsOfType(LogEntry.Decided.class);
		}
	}

	@Test
	void entriesAreKeptForAListenerThatNeedsThemAndATrimTakesRetainedOnes() {
		try (TestCluster cluster = retaining(1).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			RecordingWatcher export = new RecordingWatcher();
			Subscription watch = log.watch("", export, FollowOptions.DEFAULT.named("export").keepingEntries());
			log.pause("export");
			append(log, 300);
			await().during(Duration.ofMillis(200)).until(() -> log.indexes().compacted() == 0);
			log.resume("export");
			await().until(() -> watch.position() == 300);
			assertThat(export.entries).hasSize(300);
			await().until(() -> log.indexes().compacted() > 0);
			resultOf(log.trim(299));
			assertThat(log.read(298)).contains(new LogEntry.Trimmed<>(299));
		}
	}

	@Test
	void aSnapshotDoesNotExpireWithItsSnapshotter() {
		try (TestCluster cluster = retaining(1).with(TextSnapshotter.type()).start()) {
			assertThat(snapshotAfterChanging(cluster, TestCluster.TEXTS)).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withMessageContaining("Give the log its snapshotter again");
		}
	}

	@Test
	void aLaterSnapshotDoesNotPretendToHaveTheExpiredEntries() {
		try (TestCluster cluster = retaining(1).start()) {
			assertThat(snapshotAfterChanging(cluster, TextSnapshotter.type())).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withMessageContaining("have expired");
			assertThat(cluster.log(N1).read(0)).contains(new LogEntry.Trimmed<>(10));
		}
	}

	private static CompletableFuture<Void> snapshotAfterChanging(TestCluster cluster, EntryType<String> type) {
		append(cluster.log(N1), RETAINED + 10);
		resultOf(cluster.log(N1).snapshot(true));
		cluster.kill(N1);
		cluster.with(type).start(N1);
		append(cluster.log(N1), 10);
		return cluster.log(N1).snapshot(true);
	}

	private static void append(ReplicatedLog<String> log, int count) {
		resultOf(log.appendAll(numbers(count)));
	}

	private static List<String> numbers(int count) {
		return IntStream.range(0, count).mapToObj(String::valueOf).toList();
	}

}
