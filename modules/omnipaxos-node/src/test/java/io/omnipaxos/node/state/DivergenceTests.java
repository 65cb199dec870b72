package io.omnipaxos.node.state;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.node.state.StateStatus.Condition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Nodes whose states become different detect and report it. */
class DivergenceTests {

	private static final AtomicInteger CALLS = new AtomicInteger();

	private static final AtomicInteger DAY = new AtomicInteger();

	private final Queue<Divergence> told = new ConcurrentLinkedQueue<>();

	private final StateType<Words> type = StateType.of(Words.class, Say.class, Guess.class, Today.class)
		.onDivergence(this.told::add);

	/**
	 * The tests compare: after a digest that a busy machine has delayed, nodes wait for
	 * minutes.
	 */
	private final StateCluster<Words> cluster = new StateCluster<>(3, this.type.comparedEvery(Duration.ofHours(1)));

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aNodeThatDiffersFromTheMajoritySaysSo() {
		guess(1);

		Awaitility.await()
			.until(() -> List.of(1L, 2L, 3L)
				.stream()
				.filter((pid) -> this.cluster.state(pid).status().condition() == Condition.DIVERGED)
				.count() == 1);
		Awaitility.await().until(() -> this.told.size() == 3);
		assertThat(this.told).allSatisfy((divergence) -> {
			assertThat(divergence.differing()).hasSize(1);
			assertThat(divergence.commands()).contains("guess (1)");
		});
		assertThat(this.told).filteredOn(Divergence::here).hasSize(1);
	}

	/** It continues from there, also after a restart. */
	@Test
	void aNodeThatDiffersCanTakeTheStateOfTheOthers() {
		guess(1);
		long different = awaitDifferent();

		answer(this.cluster.state(different).takeFromOthers());

		assertThat(this.cluster.state(different).status().condition()).isEqualTo(Condition.RUNNING);
		answer(this.cluster.state(different).submit(new Say("b")));
		this.cluster.restart(different);
		answer(this.cluster.state(different).submit(new Say("c")));
		this.cluster.state(different).read((words) -> words.said.size()).join();
		Awaitility.await()
			.until(() -> List.of(1L, 2L, 3L)
				.stream()
				.map((pid) -> answer(this.cluster.state(pid).digest()))
				.distinct()
				.count() == 1);
	}

	/** The wrong state had replaced the whole log before anyone knew. */
	@Test
	void whatWasTakenFromTheOthersStaysAfterARestart() {
		answer(this.cluster.state(1).submit(new Say("a")));
		takeSnapshots();
		CALLS.set(0);
		answer(this.cluster.state(1).submit(new Guess(1)));
		takeSnapshots();
		compare();
		long different = awaitDifferent();

		answer(this.cluster.state(different).takeFromOthers());
		this.cluster.restart(different);

		assertThat(this.cluster.state(different).read((words) -> Set.copyOf(words.said)).join())
			.containsExactlyInAnyOrder("a", "guess 1");
	}

	/** No snapshot can include a change that nothing follows. */
	@Test
	void aStateCanBeTakenWhereMembersHaveChangedLast() {
		answer(this.cluster.state(1).submit(new Say("a")));
		answer(this.cluster.node(1).changeMembers(MemberChange.removing(3), Duration.ofSeconds(20)));

		answer(this.cluster.state(1).takeFromOthers());
		assertThat(this.cluster.state(1).read((words) -> Set.copyOf(words.said)).join()).containsExactly("a");
	}

	/** Another node could get it instead of commands. */
	@Test
	void aNodeThatDiffersTakesNoSnapshots() {
		guess(1);
		long different = awaitDifferent();

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.log(different).snapshot(true)))
			.withMessageContaining("State words differs from the majority");
	}

	/** Its state is rebuilt, and may be as wrong as before. */
	@Test
	void aNodeThatDiffersTakesNoSnapshotsAfterARestart() {
		guess(1);
		long different = awaitDifferent();
		CALLS.set(0);
		this.cluster.restart(different);
		this.cluster.state(different).read((words) -> words.said.size()).join();

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.log(different).snapshot(true)))
			.withMessageContaining("State words differs from the majority");
	}

	private void guess(int different) {
		answer(this.cluster.state(1).submit(new Say("a")));
		CALLS.set(0);
		answer(this.cluster.state(1).submit(new Guess(different)));
		awaitApplied();
		compare();
	}

	/** A node answers no question that arrives together with its first entry. */
	private void awaitApplied() {
		for (long pid = 1; pid <= 3; pid++) {
			answer(this.cluster.state(pid).read((words) -> words.said.size()));
		}
	}

	/** Each node has applied everything that was submitted by then. */
	private void takeSnapshots() {
		for (long pid = 1; pid <= 3; pid++) {
			this.cluster.state(pid).read((words) -> words.said.size()).join();
			answer(this.cluster.log(pid).snapshot(true));
		}
	}

	@SuppressWarnings("unchecked")
	private void compare() {
		answer(((ReplicatedLog<byte[]>) this.cluster.log(1)).append(StateEntryCodec.encode(new Comparison())));
	}

	private long awaitDifferent() {
		return Awaitility.await()
			.until(() -> List.of(1L, 2L, 3L)
				.stream()
				.filter((pid) -> this.cluster.state(pid).status().condition() == Condition.DIVERGED)
				.findFirst(), Optional::isPresent)
			.orElseThrow();
	}

	/** As with a clock: the answers of callers are right, and can't be repeated. */
	@Test
	void aCommandThatDoesOtherwiseWhenItIsAppliedAgainCanBeLivedWith() {
		// Only a large state is applied again for its first snapshot.
		String large = "a".repeat(300_000);
		DAY.set(1);
		answer(this.cluster.state(1).submit(new Today()));
		awaitApplied();
		compare();
		awaitComparison();
		DAY.set(2);
		this.cluster.restart(3);
		this.cluster.state(3).read((words) -> words.said.size()).join();
		answer(this.cluster.state(1).submit(new Say(large)));
		compare();
		Awaitility.await().until(() -> this.cluster.state(3).status().condition() == Condition.DIVERGED);

		answer(this.cluster.state(3).takeFromOthers());
		answer(this.cluster.log(1).snapshot(true));
		this.cluster.restart(1);

		for (long pid = 1; pid <= 3; pid++) {
			assertThat(this.cluster.state(pid).read((words) -> Set.copyOf(words.said)).join())
				.containsExactlyInAnyOrder("day 1", large);
		}
	}

	@Test
	void withoutRoomForACopyAStartFindsSuchACommand() {
		DAY.set(1);
		answer(this.cluster.state(1).submit(new Today()));
		awaitApplied();
		compare();
		awaitComparison();
		DAY.set(2);
		PrintStream usual = System.err;
		ByteArrayOutputStream logged = new ByteArrayOutputStream();
		System.setErr(new PrintStream(logged, true, StandardCharsets.UTF_8));
		try {
			this.cluster.stop(1);
			this.cluster.start(1, (state) -> Room.of(state.log()).measured("other", Runtime.getRuntime().maxMemory()));
			Awaitility.await()
				.untilAsserted(() -> assertThat(logged.toString(StandardCharsets.UTF_8))
					.contains("State words, rebuilt at the start, differs"));
		}
		finally {
			System.setErr(usual);
		}
	}

	/** A question, and three answers. */
	private void awaitComparison() {
		Awaitility.await().until(() -> this.cluster.log(1).indexes().decided() >= 5);
		this.cluster.state(1).read((words) -> words.said.size()).join();
	}

	@Test
	void withoutAMajorityAllAreTold() {
		guess(3);

		Awaitility.await().until(() -> this.told.size() == 3);
		assertThat(this.told).allSatisfy((divergence) -> assertThat(divergence.differing()).hasSize(3));
		assertThat(this.cluster.state(1).status().condition()).isEqualTo(Condition.RUNNING);
	}

	/** The same words in another order are the same state. */
	@Test
	@Tag("full")
	void nodesThatAgreeSayNothing() {
		for (long pid = 1; pid <= 3; pid++) {
			this.cluster.restart(pid, this.type.comparedEvery(Duration.ofMillis(50)));
		}
		// The first digest loads classes, and the pause after one is a multiple of its
		// time.
		answer(this.cluster.state(1).digest());
		for (int i = 0; i < 100; i++) {
			answer(this.cluster.state(1 + i % 3).submit(new Say("word-" + i)));
		}
		this.cluster.restart(2);
		// It ignores questions from before its start.
		this.cluster.state(2).read((words) -> words.said.size()).join();
		long asked = this.cluster.log(1).indexes().decided();
		answer(this.cluster.state(1).submit(new Say("last")));
		// After a digest that was delayed, the leader would only ask in minutes.
		compare();

		// A question and three answers follow.
		Awaitility.await().until(() -> this.cluster.log(1).indexes().decided() >= asked + 5);
		assertThat(this.told).isEmpty();
	}

	static class Words {

		private final Set<String> said = new HashSet<>();

	}

	record Say(String word) implements Command<Words, Boolean> {

		@Override
		public Boolean applyTo(Words words, Applied at) {
			return words.said.add(this.word);
		}

	}

	/** Uses a clock. */
	record Today() implements Command<Words, Boolean> {

		@Override
		public Boolean applyTo(Words words, Applied at) {
			return words.said.add("day " + DAY);
		}

	}

	/** Uses information that only one node has, or that differs between nodes. */
	record Guess(int different) implements Command<Words, Boolean> {

		@Override
		public Boolean applyTo(Words words, Applied at) {
			return words.said.add("guess " + Math.min(CALLS.getAndIncrement(), this.different));
		}

	}

}
