package io.omnipaxos.node.state;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Inventory.Reservation;
import io.omnipaxos.node.state.Inventory.Reserve;
import io.omnipaxos.node.state.Inventory.Restock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Snapshots keep the log short, and callers notice nothing. */
class SnapshotTests {

	private static final int STOCK = 100_000;

	private final StateCluster<Inventory> cluster = new StateCluster<>(3,
			StateType.of(Inventory.class, Restock.class, Reserve.class), 200);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aNodeStartsWithItsLastSnapshotAndWhatFollowed() {
		answer(this.cluster.state(1).submit(new Restock("book", STOCK)));
		Reservation first = answer(this.cluster.state(2).submit("first", new Reserve("book", 1)));
		reserve(1, 1000);
		Awaitility.await().until(() -> this.cluster.log(1).indexes().compacted() > 200);
		this.cluster.restart(1);

		assertThat(this.cluster.state(1).read((it) -> it.stock("book")).join()).isEqualTo(STOCK - 1001);
		assertThat(answer(this.cluster.state(1).submit("first", new Reserve("book", 1)))).isEqualTo(first);
	}

	/**
	 * One after the other, each created from the commands since the last, once the state
	 * is large.
	 */
	@Test
	void eachSnapshotHoldsWhatCameSinceTheLast() {
		answer(this.cluster.state(1).submit(new Restock("book", STOCK)));
		for (int i = 1; i <= 10; i++) {
			reserve(1, 10);
			if (i == 5) {
				answer(this.cluster.state(1).submit(new Restock("a".repeat(300_000), 1)));
			}
			answer(this.cluster.log(1).snapshot(true));
		}
		this.cluster.restart(1);

		assertThat(this.cluster.state(1).read((it) -> it.stock("book")).join()).isEqualTo(STOCK - 100);
		assertThat(this.cluster.log(1).indexes().compacted()).isGreaterThanOrEqualTo(102);
	}

	/** However many request ids it contains. */
	@Test
	@Tag("full")
	void commandsAreNotAppliedAgainForTheSnapshotOfASmallState() {
		try (StateCluster<Tally> tally = new StateCluster<>(1, StateType.of(Tally.class, Count.class))) {
			for (int i = 0; i < 10; i++) {
				count(tally.state(1), 500 * i, 500 * (i + 1));
				answer(tally.log(1).snapshot(true));
			}

			assertThat(tally.log(1).indexes().snapshotSize()).isGreaterThan(256 << 10);
			assertThat(Count.applied).hasValue(5000);
		}
	}

	private static void count(Replicated<Tally> tally, int from, int to) {
		IntStream.range(from, to)
			.mapToObj((number) -> tally.submit("a-request-with-a-long-id-%040d".formatted(number), new Count()))
			.toList()
			.forEach(StateCluster::answer);
	}

	/**
	 * What it had submitted just before its connection was lost is decided without it,
	 * and no longer in the log when it returns: the snapshot contains the answers.
	 * Without room for a copy, the node first drops its old state.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 0, 1L << 40 })
	@Tag("full")
	void aNodeThatGetsASnapshotAnswersWhatItCovers(long sizeOfState) {
		answer(this.cluster.state(1).submit(new Restock("book", STOCK)));
		NodeId leader = Awaitility.await()
			.until(() -> this.cluster.log(1).leader(), (found) -> found.isPresent())
			.get();
		long follower = leader.value() % 3 + 1;
		answer(this.cluster.state(follower).read((it) -> it.stock("book")));
		this.cluster.network().cut(leader, new NodeId(follower));
		this.cluster.network().cut(new NodeId(follower % 3 + 1), new NodeId(follower));
		List<CompletableFuture<Reservation>> waiting = new ArrayList<>();
		for (int i = 0; i < 50; i++) {
			waiting.add(this.cluster.state(follower).submit(new Reserve("book", 1)));
		}
		long other = follower % 3 + 1;
		reserve((other == leader.value()) ? other : leader.value(), 1500);
		Awaitility.await().until(() -> this.cluster.log(leader.value()).indexes().compacted() > 200);
		Room.of(this.cluster.log(follower)).measured(this.cluster.log(follower).name(), sizeOfState);
		this.cluster.network().healAll();

		waiting.forEach((call) -> assertThat(answer(call).accepted()).isTrue());
		assertThat(this.cluster.state(follower).read((it) -> it.stock("book")).join()).isEqualTo(STOCK - 1550);
	}

	/** Its callers would get the error that their answers are unknown. */
	@Test
	void aSnapshotDoesNotOvertakeTheStateOfItsNode() {
		answer(this.cluster.state(1).submit(new Restock("book", STOCK)));
		CountDownLatch end = new CountDownLatch(1);
		CompletableFuture<Boolean> query = StateCluster.holdUp(this.cluster.state(1), end);
		List<CompletableFuture<Reservation>> calls = new ArrayList<>();
		for (int i = 0; i < 3000; i++) {
			calls.add(this.cluster.state(1).submit(new Reserve("book", 1)));
		}
		Awaitility.await().until(() -> this.cluster.log(1).indexes().decided() > 3000);
		CompletableFuture<Void> snapshot = this.cluster.log(1).snapshot(true);
		this.cluster.state(2).read((it) -> it.stock("book")).join();

		assertThat(snapshot).isNotDone();
		end.countDown();
		assertThat(answer(query)).isTrue();
		assertThat(calls).allSatisfy((call) -> assertThat(answer(call).accepted()).isTrue());
		answer(snapshot);
	}

	/** It only grows, and its owner should know before the disk is full. */
	@Test
	void saysWhyTheLogGrowsWhereNoSnapshotCanBeTaken() {
		try (StateCluster<Pile> pile = new StateCluster<>(1, StateType.of(Pile.class, Halve.class, Refill.class), 50)) {
			Replicated<Pile> state = pile.state(1);
			submit(state, new Halve(), 99);
			assertThat(state.status().problem()).isNull();
			submit(state, new Halve(), 1);
			Awaitility.await()
				.untilAsserted(() -> assertThat(state.status().problem())
					.contains("Snapshots fail, so the log keeps growing", "Pile.parts"));
			assertThat(state.status().condition()).isEqualTo(StateStatus.Condition.RUNNING);

			submit(state, new Refill(), 50);
			Awaitility.await().until(() -> state.status().problem() == null);
		}
	}

	@Test
	void saysSoWhereTheReasonHasNoWords() {
		StateStore<Pile> store = new StateStore<>() {

			@Override
			public Pile create() {
				return new Pile();
			}

			@Override
			public Capture capture(Pile pile) {
				throw new NullPointerException();
			}

			@Override
			public Pile restore(InputStream in) {
				return new Pile();
			}

		};
		StateType<Pile> type = StateType.of(Pile.class, store, List.of(Refill.class));
		try (StateCluster<Pile> pile = new StateCluster<>(1, type, 50)) {
			submit(pile.state(1), new Refill(), 100);
			Awaitility.await()
				.untilAsserted(() -> assertThat(pile.state(1).status().problem()).contains("NullPointerException"));
		}
	}

	private static void submit(Replicated<Pile> state, Command<Pile, ?> command, int times) {
		for (int i = 0; i < times; i++) {
			answer(state.submit(command));
		}
	}

	static class Pile {

		private List<String> parts = new ArrayList<>(List.of("a", "b"));

	}

	record Halve() implements Command<Pile, Integer> {

		@Override
		public Integer applyTo(Pile pile, Applied at) {
			pile.parts = pile.parts.subList(0, 1);
			return pile.parts.size();
		}

	}

	record Refill() implements Command<Pile, Integer> {

		@Override
		public Integer applyTo(Pile pile, Applied at) {
			pile.parts = new ArrayList<>(List.of("a", "b"));
			return pile.parts.size();
		}

	}

	private void reserve(long pid, int times) {
		List<CompletableFuture<Reservation>> answers = new ArrayList<>();
		for (int i = 0; i < times; i++) {
			answers.add(this.cluster.state(pid).submit(new Reserve("book", 1)));
		}
		answers.forEach(StateCluster::answer);
	}

	static class Tally {

		private int count;

	}

	record Count() implements Command<Tally, Integer> {

		private static final AtomicInteger applied = new AtomicInteger();

		@Override
		public Integer applyTo(Tally tally, Applied at) {
			applied.incrementAndGet();
			return ++tally.count;
		}

	}

}
