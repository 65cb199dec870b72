package io.omnipaxos.work;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.state.Work;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Works that begin again under their id. */
class RestartTests {

	private static final Counters counters = new Counters();

	private static WorkCluster cluster;

	private static DurableWork work;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(counters);
		work = cluster.work(0);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void eachMessageComesOnceAndEachRoundHasItsOwnKeysAndChildren() {
		answer(work.start("parent", Counters::parent, ""));
		cluster.await("parent/letters", "letter");
		for (String letter : List.of("a", "b", "a", "c", "b", ".")) {
			assertThat(answer(cluster.work(1).send("parent/letters", "letter", letter, letter))).isTrue();
		}

		assertThat(answer(work.result("parent", String.class))).isEqualTo("ABC");
		assertThat(counters.keys).hasSize(6).doesNotHaveDuplicates();
		assertThat(answer(work.result("parent/letters#2/capital", String.class))).isEqualTo("C");
	}

	@Test
	void eachRoundTakesItsOwnAnswerAndOnlyTheLastIsUndone() {
		answer(work.start("asks", Counters::ask, 0));
		for (int round : List.of(1, 2)) {
			assertThat(answer(work.answer("asks", "go", true))).isTrue();
			answer(work.awaitProgress("asks", "round", Integer.class, (now) -> now == round));
		}
		answer(work.cancel("asks"));

		cluster.await("asks", State.CANCELLED);
		assertThat(counters.undone).containsExactly(2);
	}

	@Test
	void aBranchCannotRestart() {
		answer(work.start("branch", Counters::inBranch, 0));
		assertThat(cluster.await("branch", State.FAILED).reason())
			.contains("steps.restart can't be called in a branch");
	}

	@Test
	void anArgumentOfAnotherTypeIsRefused() {
		answer(work.start("wrong", Counters::wrong, 0));
		assertThat(cluster.await("wrong", State.FAILED).reason()).contains("Integer");
	}

	@Test
	void onlyTheKeysOfTheLatestMessagesAreKept() {
		Work endless = new Work();
		for (int message = 0; message < 3500; message++) {
			endless.messageKeys = Objects.requireNonNullElseGet(endless.messageKeys, TreeSet::new);
			endless.messageKeys.add("m" + message);
			endless.restart("0", new Applied(message, Instant.EPOCH, 0));
		}
		assertThat(endless.hasGotMessage("m2500")).isTrue();
		assertThat(endless.hasGotMessage("m1500")).isFalse();
	}

	static class Counters {

		final Queue<String> keys = new ConcurrentLinkedQueue<>();

		final Queue<Integer> undone = new ConcurrentLinkedQueue<>();

		@Durable
		String parent(String seen, Steps steps) {
			return steps.call("letters", Counters::letters, seen, String.class);
		}

		@Durable
		String letters(String seen, Steps steps) {
			String letter = steps.next("letter", String.class);
			if (letter.equals(".")) {
				return seen;
			}
			steps.run("note", this.keys::add);
			return steps.restart(seen + steps.call("capital", Counters::capital, letter, String.class));
		}

		@Durable
		String capital(String letter, Steps steps) {
			steps.run("note", this.keys::add);
			return letter.toUpperCase(Locale.ROOT);
		}

		@Durable
		void ask(Integer round, Steps steps) {
			steps.onCancel("undo", (key) -> this.undone.add(round));
			steps.publish("round", round);
			steps.await("go", Boolean.class);
			steps.restart(round + 1);
		}

		@Durable
		void inBranch(Integer round, Steps steps) {
			steps.all(() -> steps.restart(round));
		}

		@Durable
		void wrong(Integer round, Steps steps) {
			steps.restart("next");
		}

	}

}
