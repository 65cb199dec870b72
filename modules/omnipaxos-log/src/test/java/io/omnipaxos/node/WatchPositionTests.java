package io.omnipaxos.node;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogEntry.Decided;
import io.omnipaxos.core.LogEntry.Snapshotted;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.TestCluster.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class WatchPositionTests {

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	@Test
	void aNodeThatLagsAcceptsAPositionOnceItHasCaughtUp() {
		try (TestCluster cluster = TestCluster.steady(3).start()) {
			ReplicatedLog<String> leader = cluster.log(cluster.leader());
			NodeId late = cluster.follower();
			cluster.network().isolate(late);
			resultOf(leader.appendAll(List.of("a", "b")));
			RecordingWatcher resumed = new RecordingWatcher();
			Subscription watch = cluster.log(late).watch(RecordingWatcher.of(leader, "").position + "\r\n", resumed);
			CompletableFuture<Long> accepted = watch.reached(0);
			resultOf(leader.append("c"));
			assertThat(accepted).isNotDone();
			cluster.network().healAll();
			resultOf(watch.reached(3));
			assertThat(resumed.entries).containsExactly(new Decided<>(2, "c"));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 5 })
	void aPositionOfAnotherLogIsRefusedWhateverTheLengthOfThisOne(int length) {
		try (TestCluster one = TestCluster.of(1).start(); TestCluster other = TestCluster.of(1).start()) {
			resultOf(one.log(N1).appendAll(List.of("a", "a")));
			resultOf(other.log(N1).appendAll(Collections.nCopies(length, "a")));
			assertRefused(other.log(N1), one.log(N1).position(2));
		}
	}

	/**
	 * As after the restore of a whole disk or database, which keeps the identity of the
	 * log.
	 */
	@Test
	void aPositionAfterAnotherEntryOfTheSameLogIsRefused() {
		try (TestCluster cluster = TestCluster.of(1).with(TextSnapshotter.type()).start()) {
			ReplicatedLog<String> log = cluster.log(N1);
			resultOf(log.appendAll(List.of("a", "a", "a")));
			String lost = log.position(2).replaceFirst("-2$", "-9");
			assertRefused(log, lost);
			for (long compacted = 2; compacted <= 3; compacted++) {
				resultOf(log.snapshot(compacted, true));
				assertRefused(log, lost);
			}
		}
	}

	@Test
	void positionsAtASnapshotAreValidOnNodesWithAndWithoutIt() {
		try (TestCluster cluster = TestCluster.steady(2).with(TextSnapshotter.type()).start()) {
			resultOf(cluster.log(N2).append("a"));
			resultOf(cluster.log(N1).append("b"));
			String within = cluster.log(N1).position(1);
			String ofEntry = RecordingWatcher.of(cluster.log(N1), "").position;
			resultOf(cluster.log(N1).snapshot(2, true));
			RecordingWatcher late = RecordingWatcher.of(cluster.log(N1), within);
			assertThat(late.entries).containsExactly(new Snapshotted<>(0, 2, List.of("a", "b")));
			cluster.kill(N1);
			cluster.start(N1);
			resultOf(cluster.log(N1).append("c"));
			for (ReplicatedLog<String> log : cluster.logs()) {
				for (String position : List.of(ofEntry, late.position)) {
					assertThat(RecordingWatcher.of(log, position).entries).containsExactly(new Decided<>(2, "c"));
				}
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "17", "null", "p0-1-1-1-1", "p1-1-1-1", "p1-1-1-0-0", "p99999999999999999999-1-1-1-1",
			"p1-1-vvvvvvvvvvvvv-1-1", "p1-1-1-1-1\nERROR", "123e4567-e89b-12d3-a456-426614174000" })
	void garbageIsRefusedAtOnce(String text) {
		ReplicatedLog<String> log = TestCluster.of(1).build(N1).log(TestCluster.TEXTS);
		assertThatIllegalArgumentException().isThrownBy(() -> log.watch(text, new RecordingWatcher()))
			.withMessageContaining("is no position")
			.withMessageNotContaining("\n");
		assertThat(log.subscriptions()).isEmpty();
	}

	private static void assertRefused(ReplicatedLog<String> log, String position) {
		RecordingWatcher watcher = new RecordingWatcher();
		Subscription watch = log.watch(position, watcher);
		assertThat(watch.reached(0)).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(UnknownPositionException.class);
		assertThat(watch.failure()).containsInstanceOf(UnknownPositionException.class);
		assertThat(watcher.entries).isEmpty();
	}

}
