package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.client.DefaultDurableWork;
import io.omnipaxos.work.internal.client.Inspector;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** The first of several branches, and time limits. */
class RaceTests {

	private static final Duration DAY = Duration.ofDays(1);

	private static final Racers racers = new Racers();

	private static WorkCluster cluster;

	private static DurableWork work;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(racers);
		work = cluster.work(0);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void theLosersAreInterruptedAndUndoneOnceAlsoIfTheWorkIsCancelledLater() {
		answer(work.start("mixed", Racers::mixed, "x"));
		cluster.await("mixed/child", "go");
		patiently().until(() -> racers.of("mixed").contains("hangs"));
		answer(work.answer("mixed", "offer", "cheap"));

		cluster.await("mixed", "end");
		cluster.await("mixed/child", State.CANCELLED);
		assertThat(racers.of("mixed")).containsExactly("hangs", "interrupted", "undo step");
		assertThat(answer(work.answer("mixed", "other offer", "late"))).isFalse();
		assertThat(answer(work.steps("mixed"))).filteredOn((step) -> step.state() == State.CANCELLED)
			.extracting(StepStatus::name)
			.containsExactlyInAnyOrder("hang", "child", "other offer");

		answer(work.cancel("mixed"));
		cluster.await("mixed", State.CANCELLED);
		assertThat(racers.of("mixed")).containsExactly("hangs", "interrupted", "undo step", "undo cheap");
	}

	@Test
	void failedBranchesDropOutAndARetryLetsThemRaceAgain() {
		answer(work.start("failing", Racers::failing, "x"));
		assertThat(cluster.await("failing", State.FAILED).reason()).contains("a is down");

		racers.of("failing").add("b");
		answer(work.retry("failing"));
		assertThat(result("failing")).isEqualTo("b");
	}

	@Test
	void aLoopTakesABacklogOfMessagesInTheOrderOfTheirArrival() {
		answer(work.start("backlog", Racers::select, 12));
		send("backlog", "012abcd3e45f");
		answer(work.answer("backlog", "go", true));

		assertThat(result("backlog")).isEqualTo("012abcd3e45f");
	}

	@Test
	void aLoopThatAlreadyWaitsTakesThemInThatOrderToo() {
		answer(work.start("waiting", Racers::select, 12));
		answer(work.answer("waiting", "go", true));
		cluster.await("waiting", State.WAITING);
		send("waiting", "0a12bcd3e45f");

		assertThat(result("waiting")).isEqualTo("0a12bcd3e45f");
	}

	private static void send(String id, String characters) {
		characters.chars()
			.mapToObj(Character::toString)
			.forEach((one) -> answer(work.send(id, one.matches("\\d") ? "digit" : "letter", one, one)));
	}

	@Test
	void aBranchThatTimesOutKeepsWhatItHasCollectedInEveryRun() {
		answer(work.start("batch", Racers::batch, "x"));
		List.of("a", "b").forEach((item) -> answer(work.send("batch", "item", item, item)));
		patiently().until(() -> answer(work.steps("batch")).size() == 4);
		cluster.await("batch", State.WAITING);
		cluster.pass(DAY.plusHours(1));
		cluster.await("batch", "go");
		answer(work.send("batch", "item", "c", "c"));
		answer(work.answer("batch", "go", true));

		assertThat(result("batch")).isEqualTo("[a, b] true c");
	}

	@Test
	void aMessageWhoseStepIsInterruptedIsKept() {
		answer(work.start("kept", Racers::handle, "x"));
		answer(work.send("kept", "item", "a", "a"));
		patiently().until(() -> answer(work.steps("kept")).stream().anyMatch((step) -> step.state() == State.RUNNING));
		answer(work.answer("kept", "stop", "now"));

		assertThat(result("kept")).isEqualTo("a");
	}

	@Test
	void aTimeLimitInterruptsAStepAndUndoesASaga() {
		answer(work.start("saga", Racers::saga, "x"));

		assertThat(cluster.await("saga", State.CANCELLED).reason()).contains("'limit'", "has not ended within");
		assertThat(racers.of("saga")).endsWith("undo inner", "undo outer");
		Inspector inspector = ((DefaultDurableWork) work).inspection();
		assertThat(answer(inspector.details("saga", false)).orElseThrow().attempts()).last()
			.satisfies((timeout) -> assertThat(timeout.line()).contains("Racers.saga("));
	}

	@Test
	void theStatusNamesTheStepThatHasFailedWithinItsTime() {
		answer(work.start("declined", Racers::declined, "x"));
		assertThat(cluster.await("declined", State.FAILED).step()).isEqualTo("pay");
	}

	@Test
	void aLoserIsUndoneAfterItsChild() {
		answer(work.start("trip", Racers::trip, "x"));
		cluster.await("trip/seat", "go");
		answer(work.answer("trip", "stop", "stopped"));
		cluster.await("trip/seat", State.FAILED);
		patiently().untilAsserted(() -> assertThat(cluster.status("trip").reason()).contains("undone: [trip/seat]"));

		racers.of("trip").add("repaired");
		answer(work.retry("trip/seat"));
		assertThat(result("trip")).isEqualTo("stopped");
		assertThat(racers.of("trip")).containsExactly("repaired", "undo seat", "undo flight");
	}

	@Test
	void timeLimitsInBranchesAreIndependent() {
		answer(work.start("each", Racers::each, "x"));
		cluster.await("each/a", "go");
		cluster.await("each/b", "go");
		answer(work.answer("each/a", "go", "in time"));
		cluster.await("each/a", State.DONE);
		cluster.await("each", State.WAITING);
		cluster.pass(DAY.plusHours(1));

		assertThat(result("each")).isEqualTo("[in time, late]");
		cluster.await("each/b", State.CANCELLED);
	}

	@Test
	void aDeadlineUndoesAWorkThatWaitsOrHasFailedButNoneThatIsDone() {
		List.of("waits", "fails", "ends").forEach((id) -> answer(work.start(id, Racers::limited, id)));
		cluster.await("waits/child", "go");
		cluster.await("fails", State.FAILED);
		cluster.await("ends", State.DONE);
		cluster.pass(DAY.plusHours(1));

		for (String id : List.of("waits", "fails")) {
			assertThat(cluster.await(id, State.CANCELLED).reason()).contains("The deadline of PT24H has passed");
			assertThat(racers.of(id)).containsExactly("undo");
		}
		assertThat(racers.of("ends")).isEmpty();
	}

	@Test
	void aStepChoosesItsPause() {
		answer(work.start("busy", Racers::busy, "x"));
		cluster.await("busy", "ask");
		assertThat(answer(cluster.state(0, WorkTable.TYPE).read((table) -> table.work("busy").step("ask"))).millis())
			.isEqualTo(Duration.ofDays(300).toMillis());
	}

	@Test
	void inAUnitTestABranchWithoutItsValueLoses() {
		assertThat(racers.select(2, new TestSteps().answer("go", true).send("digit", "1").send("letter", "a")))
			.isEqualTo("a1");
		assertThat(racers.each("x", new TestSteps().answer("b", "in time"))).isEqualTo("[late, in time]");
		assertThat(racers.mixed("x", new TestSteps().answer("race", 2).answer("offer", "cheap").answer("end", true)))
			.isEqualTo("cheap");
	}

	private static String result(String id) {
		return answer(work.result(id, String.class));
	}

	static class Racers {

		private final Map<String, Queue<String>> calls = new ConcurrentHashMap<>();

		Queue<String> of(String id) {
			return this.calls.computeIfAbsent(id, (any) -> new ConcurrentLinkedQueue<>());
		}

		private void compensate(Steps steps, String name) {
			steps.onCancel(name, (key) -> of(steps.id()).add(name));
		}

		private String hang(Steps steps) {
			return steps.run("hang", String.class, (key) -> {
				of(steps.id()).add("hangs");
				try {
					return new CompletableFuture<String>().get();
				}
				finally {
					of(steps.id()).add("interrupted");
				}
			});
		}

		@Durable
		String mixed(String argument, Steps steps) {
			String winner = steps.first("race", List.of("step", "child", "offer", "other offer"), (name) -> {
				if (name.equals("step")) {
					compensate(steps, "undo step");
					return hang(steps);
				}
				return name.equals("child") ? steps.call(name, Racers::child, name, String.class)
						: steps.await(name, String.class);
			});
			compensate(steps, "undo " + winner);
			steps.await("end", Boolean.class);
			return winner;
		}

		@Durable
		String child(String argument, Steps steps) {
			return steps.await("go", String.class);
		}

		@Durable
		String failing(String argument, Steps steps) {
			return steps.first("race", List.of("a", "b"), (name) -> steps.attempts(1).run(name, String.class, (key) -> {
				if (!of(steps.id()).contains(name)) {
					throw new IllegalStateException(name + " is down");
				}
				return name;
			}));
		}

		@Durable
		String select(Integer count, Steps steps) {
			steps.await("go", Boolean.class);
			StringBuilder seen = new StringBuilder();
			for (int i = 0; i < count; i++) {
				String next = steps.first("either " + i, () -> steps.next("letter", String.class),
						() -> steps.next("digit", String.class));
				seen.append(next);
			}
			return seen.toString();
		}

		@Durable
		String batch(String argument, Steps steps) {
			List<String> items = new ArrayList<>();
			try {
				return steps.within("window", DAY, () -> {
					while (true) {
						items.add(steps.next("item", String.class));
					}
				});
			}
			catch (StepFailedException ex) {
				steps.await("go", Boolean.class);
				return items + " " + ex.isCausedBy(TimeoutException.class) + " " + steps.next("item", String.class);
			}
		}

		@Durable
		String handle(String argument, Steps steps) {
			steps.first("race", () -> steps.next("item", String.class) + hang(steps),
					() -> steps.await("stop", String.class));
			return steps.next("item", String.class);
		}

		@Durable(undoOn = TimeoutException.class)
		String saga(String argument, Steps steps) {
			compensate(steps, "undo outer");
			return steps.within("limit", Duration.ofMillis(200), () -> {
				compensate(steps, "undo inner");
				return hang(steps);
			});
		}

		@Durable
		String declined(String argument, Steps steps) {
			return steps.within("limit", DAY, () -> steps.attempts(1).run("pay", String.class, (key) -> {
				throw new IllegalStateException("Declined");
			}));
		}

		@Durable
		String trip(String argument, Steps steps) {
			return steps.first("race", () -> steps.await("stop", String.class), () -> {
				compensate(steps, "undo flight");
				return steps.call("seat", Racers::seat, steps.id(), String.class);
			});
		}

		@Durable
		String seat(String trip, Steps steps) {
			steps.attempts(1).onCancel("undo seat", (key) -> {
				if (!of(trip).contains("repaired")) {
					throw new IllegalStateException("The airline is down");
				}
				of(trip).add("undo seat");
			});
			return steps.await("go", String.class);
		}

		@Durable
		String each(String argument, Steps steps) {
			return steps.all(List.of("a", "b"), (name) -> {
				try {
					return steps.within("limit " + name, DAY,
							() -> steps.call(name, Racers::child, name, String.class));
				}
				catch (StepFailedException ex) {
					return "late";
				}
			}).toString();
		}

		@Durable
		String limited(String what, Steps steps) {
			steps.deadline(DAY);
			compensate(steps, "undo");
			if (what.equals("fails")) {
				throw new IllegalStateException("A bug");
			}
			return what.equals("waits") ? steps.call("child", Racers::child, what, String.class) : what;
		}

		@Durable
		void busy(String argument, Steps steps) {
			steps.run("ask", (key) -> {
				throw new RetryAfterException(Duration.ofDays(300), null);
			});
		}

	}

}
