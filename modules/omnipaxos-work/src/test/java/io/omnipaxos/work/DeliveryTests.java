package io.omnipaxos.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.RequestIdReusedException;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.client.Deliveries;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Answers and messages that are repeated, late, or of the wrong type. */
class DeliveryTests {

	/**
	 * A wait may begin at a time that is a little ahead of all clocks, as the leader only
	 * estimates those of the others.
	 */
	private static final Duration OVER_A_DAY = Duration.ofHours(25);

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(new Desk());
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void anAnswerHasTheSameResultAfterTheWorkHasEnded() {
		answer(cluster.work(0).start("same", Desk::decide, "x"));
		assertThat(answer(cluster.work(0).answer("same", "size", Size.LARGE))).isTrue();
		cluster.await("same", State.DONE);

		assertThat(answer(cluster.work(1).answer("same", "size", Size.LARGE))).isTrue();
		assertThat(answer(cluster.work(1).answer("same", "size", Size.SMALL))).isFalse();
	}

	/**
	 * That release did not sort sets and maps, and did not mark the classes of numbers.
	 */
	@Test
	void anAnswerThatThePreviousReleaseHasStoredCanBeRepeated() {
		DurableWork work = cluster.work(0);
		answer(work.start("previous", Desk::decide, "x"));
		Map.of("set", "[\"b\",\"a\"]", "list", "[2,1]", "map", "{\"b\":2,\"a\":1}", "record",
				"{\"tags\":[\"b\",\"a\"],\"sizes\":[2,1]}")
			.forEach((name, json) -> answer(
					cluster.state(0, WorkTable.TYPE).submit(new UserCommand.Answer("previous", name, json))));

		assertThat(answer(work.answer("previous", "set", Set.of("a", "b")))).isTrue();
		assertThat(answer(work.answer("previous", "list", List.of(2L, 1L)))).isTrue();
		assertThat(answer(work.answer("previous", "map", Map.of("a", 1L, "b", 2L)))).isTrue();
		assertThat(answer(work.answer("previous", "record", new Parcel(Set.of("a", "b"), List.of(2L, 1L))))).isTrue();

		assertThat(answer(work.answer("previous", "set", Set.of("a", "c")))).isFalse();
		assertThat(answer(work.answer("previous", "list", List.of(1L, 2L)))).isFalse();
		assertThat(answer(work.answer("previous", "map", Map.of("a", 2L, "b", 1L)))).isFalse();
		assertThat(answer(work.answer("previous", "record", new Parcel(Set.of("a", "b"), List.of(1L, 2L))))).isFalse();
	}

	@Test
	void noNodeTakesAnAnswerOfTheWrongTypeOrAfterTheDeadline() {
		answer(cluster.work(0).start("wrong", Desk::decide, "x"));
		cluster.await("wrong", "size");
		for (int node = 0; node < 3; node++) {
			assertThat(answer(cluster.work(node).answer("wrong", "size", "huge"))).isFalse();
			assertThat(answer(cluster.work(node).answer("wrong", "size", 1))).isFalse();
		}
		cluster.pass(OVER_A_DAY);
		assertThat(answer(cluster.work(0).answer("wrong", "size", Size.SMALL))).isFalse();
		assertThat(answer(cluster.work(0).result("wrong", String.class))).isEqualTo("none");
	}

	@Test
	void anEarlyValueOfTheWrongTypeIsRefused() {
		DurableWork work = cluster.work(0);
		answer(work.start("declared", Desk::collectLater, "x"));
		assertThat(answer(work.answer("declared", "approved", "yes"))).isFalse();
		assertThat(answer(work.answer("declared", "approved", true))).isTrue();
		assertThat(answer(work.send("declared", "count", "many", "a"))).isFalse();
		assertThat(answer(work.send("declared", "count", 2, "a"))).isTrue();
		answer(work.answer("declared", "go", true));
		assertThat(answer(work.result("declared", String.class))).isEqualTo("true 2");
	}

	@Test
	void anEarlyAnswerMayHaveTheTypeOfAnyPath() {
		DurableWork work = cluster.work(0);
		answer(work.start("path", Desk::collectLater, "by size"));
		assertThat(answer(work.answer("path", "approved", Size.LARGE))).isTrue();
		answer(work.answer("path", "go", true));
		assertThat(answer(work.result("path", String.class))).isEqualTo("LARGE");
	}

	/** A newer release may have sent it. */
	@Test
	void aMessageThatTheMethodCannotReadIsKeptUntilItIsReplaced() {
		DurableWork work = cluster.work(0);
		answer(work.start("kept", Desk::receiveLater, "part"));
		assertThat(answer(work.send("kept", "part", "many", "a"))).isTrue();
		assertThat(answer(work.send("kept", "part", 2, "b"))).isTrue();
		answer(work.answer("kept", "go", true));
		assertThat(cluster.await("kept", "part#1").reason()).contains("Integer", "answer 'part#1'");
		assertThat(answer(work.answer("kept", "part#1", "more"))).isFalse();
		assertThat(answer(work.answer("kept", "part#1", 1))).isTrue();
		assertThat(answer(work.result("kept", String.class))).isEqualTo("1 2");
		assertThat(answer(work.answer("kept", "part#1", 1))).isTrue();
	}

	@Test
	void anAnswerThatFirstCameWhileAWrongOneWasReadCanBeRepeatedAfterTheEnd() {
		DurableWork work = cluster.work(0);
		answer(work.start("overtaken", Desk::decideLater, "box"));
		assertThat(answer(work.answer("overtaken", "box", "huge"))).isTrue();
		// As if the method had begun to read between the call's check and its command.
		var table = cluster.state(0, WorkTable.TYPE);
		String key = answer(table.read((works) -> works.work("overtaken").key));
		String json = Values.DEFAULT.write(Size.LARGE);
		String request = new Deliveries.Target("overtaken", key, "", true, null).requestId("answer", "box", json);
		assertThat(answer(table.submit(request, new UserCommand.Answer("overtaken", "box", json)))).isFalse();
		answer(work.answer("overtaken", "go", true));
		cluster.await("overtaken", "box");

		assertThat(answer(work.answer("overtaken", "box", Size.LARGE))).isTrue();
		assertThat(answer(work.result("overtaken", String.class))).isEqualTo("LARGE");
		assertThat(answer(work.answer("overtaken", "box", Size.LARGE))).isTrue();
		assertThat(answer(work.answer("overtaken", "box", Size.SMALL))).isFalse();
	}

	@Test
	void aValueThatWasStoredWithoutItsFinalFieldsCanBeRepeated() {
		DurableWork work = cluster.work(0);
		answer(work.start("final", Desk::decide, "x"));
		var table = cluster.state(0, WorkTable.TYPE);
		var target = new Deliveries.Target("final", answer(table.read((works) -> works.work("final").key)), "", true,
				null);
		String json = "{\"cents\":350,\"type\":\"paid\"}";
		String key = target.requestId("message", "deposit", "m1");
		answer(table.submit(key, new UserCommand.Send("final", "deposit", json, key)));
		answer(table.submit(target.requestId("answer", "rest", json), new UserCommand.Answer("final", "rest", json)));
		answer(work.answer("final", "size", Size.LARGE));
		cluster.await("final", State.DONE);

		Paid paid = new Paid();
		assertThat(answer(work.send("final", "deposit", paid, "m1"))).isTrue();
		assertThat(answer(work.answer("final", "rest", paid))).isTrue();

		paid.cents++;
		assertThat(answer(work.answer("final", "rest", paid))).isFalse();
		assertThat(work.send("final", "deposit", paid, "m1")).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(RequestIdReusedException.class);
	}

	@Test
	void anEarlyAnswerWhoseTypeIsNotKnownDoesNotStopTheTime() {
		answer(cluster.work(0).start("early", Desk::decideLater, "format"));
		cluster.await("early", "go");
		answer(cluster.work(0).answer("early", "format", "huge"));
		answer(cluster.work(0).answer("early", "go", true));
		assertThat(cluster.await("early", "format").reason()).contains("Size");

		cluster.pass(OVER_A_DAY);
		assertThat(answer(cluster.work(0).result("early", String.class))).isEqualTo("none");
	}

	@Test
	void messagesComeOnceAndInTheirOrder() {
		DurableWork work = cluster.work(0);
		answer(work.start("scans", Desk::scans, 4));
		var first = work.send("scans", "scan", 1, "a");
		var wrong = work.send("scans", "scan", "many", "b");
		assertThat(answer(work.send("scans", "scan", 2, "c"))).isTrue();
		assertThat(first).succeedsWithin(Patience.LIMIT).isEqualTo(true);
		assertThat(wrong).succeedsWithin(Patience.LIMIT).isEqualTo(false);
		assertThat(answer(cluster.work(1).send("scans", "scan", 1, "a"))).isTrue();
		answer(work.send("scans", "scan", 2, "d"));
		answer(work.send("scans", "scan", 3, "e"));

		assertThat(answer(work.result("scans", String.class))).isEqualTo("[1, 2, 2, 3]");
		assertThat(answer(work.send("scans", "scan", 3, "e"))).isTrue();
		assertThat(answer(work.send("scans", "scan", 4, "f"))).isFalse();
	}

	@Test
	@Tag("full")
	void repeatedStartsBetweenMessagesDoNotReorderThem() {
		DurableWork work = cluster.work(0);
		List<Integer> scans = IntStream.range(0, 100).boxed().toList();

		for (int scan : scans) {
			var _ = work.start("repeated", Desk::scans, scans.size());
			var _ = work.send("repeated", "scan", scan, "scan-" + scan);
		}

		assertThat(answer(work.result("repeated", String.class))).isEqualTo(scans.toString());
	}

	@Test
	void aStartDoesNotOvertakeEarlierCalls() {
		DurableWork work = cluster.work(0);
		var sent = work.send("late", "scan", 1, "a");
		var cancelled = work.cancel("late");

		assertThat(answer(work.start("late", Desk::scans, 1))).isTrue();

		assertThat(List.of(sent, cancelled)).allSatisfy((call) -> assertThat(call).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("There is no workflow 'late'"));
		cluster.await("late", "scan");
	}

	@Test
	void aQueryDoesNotOvertakeAnErasure() {
		DurableWork work = cluster.work(0);
		answer(work.start("erased", Desk::scans, 0));
		cluster.await("erased", State.DONE);

		var _ = work.erase("erased");

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("erased", String.class)))
			.withMessageContaining("its result was erased");
	}

	@Test
	void theStatusNamesTheMessagesThatAWorkHasNotRead() {
		DurableWork work = cluster.work(0);
		answer(work.start("unread", Desk::receiveLater, "part"));
		List.of("a", "b", "c").forEach((id) -> assertThat(answer(work.send("unread", "part", 1, id))).isTrue());
		answer(work.answer("unread", "go", true));
		assertThat(cluster.await("unread", State.DONE).reason())
			.isEqualTo("ended without reading these messages: 1 of 'part'");
	}

	@Test
	void aWorkRemindsDailyUntilItIsApproved() {
		DurableWork work = cluster.work(0);
		answer(work.start("remind", Desk::remind, "x"));
		for (int day = 1; day <= 2; day++) {
			String step = "approval#" + day;
			patiently().until(() -> answer(work.steps("remind")).stream().anyMatch((one) -> one.name().equals(step)));
			cluster.await("remind", "approval");
			cluster.pass(OVER_A_DAY);
		}
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.answer("remind", "approval", true)))
			.withMessageEndingWith("with steps.next. Pass it with send");
		answer(work.send("remind", "approval", true, "1"));
		assertThat(answer(work.result("remind", int.class))).isEqualTo(2);
	}

	@Test
	void twoBranchesCannotShareTheirMessages() {
		answer(cluster.work(0).start("shared", Desk::shared, "x"));
		assertThat(cluster.await("shared", State.FAILED).reason()).startsWith("Two branches wait for messages");
	}

	enum Size {

		SMALL, LARGE

	}

	record Parcel(Set<String> tags, List<Object> sizes) {
	}

	static class Paid {

		private final String type = "paid";

		public long cents = 350;

		public String getType() {
			return this.type;
		}

	}

	static class Desk {

		@Durable
		String decide(String argument, Steps steps) {
			return steps.await("size", Size.class, Duration.ofDays(1)).map(Size::name).orElse("none");
		}

		@Durable
		String decideLater(String name, Steps steps) {
			steps.await("go", Boolean.class);
			return steps.await(name, Size.class, Duration.ofDays(1)).map(Size::name).orElse("none");
		}

		@Durable
		String collectLater(String path, Steps steps) {
			steps.await("go", Boolean.class);
			return path.equals("by size") ? steps.await("approved", Size.class).name()
					: steps.await("approved", Boolean.class, Duration.ofDays(1000)).orElseThrow() + " "
							+ steps.next("count", int.class);
		}

		@Durable
		String receiveLater(String name, Steps steps) {
			steps.await("go", Boolean.class);
			return steps.next(name, Integer.class) + " " + steps.next(name, Integer.class);
		}

		@Durable
		String scans(Integer count, Steps steps) {
			List<Integer> scans = new ArrayList<>();
			while (scans.size() < count) {
				scans.add(steps.next("scan", Integer.class));
			}
			return scans.toString();
		}

		@Durable
		int remind(String argument, Steps steps) {
			int day = 0;
			while (steps.next("approval", Boolean.class, Duration.ofDays(1)).isEmpty()) {
				steps.run("remind " + ++day, String.class, (key) -> key);
			}
			return day;
		}

		@Durable
		void shared(String argument, Steps steps) {
			steps.all(List.of(1, 2), (part) -> steps.next("scan", Integer.class));
		}

	}

}
