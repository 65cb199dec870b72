package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.CommandCheck;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.RunCommand.Begin;
import io.omnipaxos.work.internal.state.RunCommand.Call;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Mark;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.TimerCommand.Forget;
import io.omnipaxos.work.internal.state.TimerCommand.Wake;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.Expire;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Send;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkerCommand.Close;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The state of the works, which is the same on every node and after a snapshot. */
class WorkTableTests {

	private static final String METHOD = "orders.fulfil";

	@Test
	@Tag("full")
	void commandsDoTheSameOnEveryNode() {
		WorkTable table = CommandCheck.apply(WorkTable.TYPE, new Join("lock 0", Set.of(METHOD)),
				new Start("a", METHOD, "1", Map.of("traceparent", "00-1")), new Start("b", METHOD, "2", null),
				new Start("c", "other", "3", null), store("a", 1, "pay", "\"paid\""),
				new Store("a", 1, 7, "nap", new Step(Kind.SLEEP, Phase.WAITING, "pay", null, 0, 0, 1000)),
				new Pause("a", 1, false, false), new Mark("b", 2, Set.of("pay")),
				new End("b", 2, false, State.FAILED, "broken"), new Retry("b"), new Answer("a", "approval", "true"),
				new Join("lock 11", Set.of(METHOD, "other")), new Close(0, Set.of("b")), new Leave(0),
				new Begin("a", 13, "pay", 1), CommandCheck.after(Duration.ofSeconds(2)), new Cancel("a"));

		assertThat(reports(table).count()).containsEntry(State.RUNNING, 3).containsEntry(State.FAILED, 0);
		assertThat(table.work("a").steps).containsOnlyKeys("pay", "nap", "approval");
		assertThat(table.work("a").steps.get("nap")).extracting(Step::phase).isEqualTo(Phase.DONE);
		assertThat(table.workers()).containsOnlyKeys(11L);
		assertThat(table.workers().get(11L).works()).containsExactlyInAnyOrder("a", "b", "c");
	}

	@Test
	void whatIsTooMuchIsRefusedAndOldResultsAreForgotten() {
		WorkTable table = new WorkTable(new Limits(2, 20, 2, 10, 2, 100, Duration.ofDays(7)));
		apply(table, 0, new Join("lock", Set.of(METHOD)));
		apply(table, 1, new Start("a", METHOD, "1", null));
		apply(table, 2, new Start("b", METHOD, "2", null));
		assertThatExceptionOfType(WorkRefusedException.class)
			.isThrownBy(() -> apply(table, 3, new Start("c", METHOD, "3", null)))
			.withMessage("Too many workflows are in progress: 2 (limit 2), with 4 characters (limit 20)."
					+ " Cancel some, or wait until they end");

		apply(table, 4, store("a", 1, "first", "1234"));
		assertThatExceptionOfType(WorkRefusedException.class)
			.isThrownBy(() -> apply(table, 5, store("a", 1, "second", "1234")))
			.withMessage("The argument and results of a workflow can't have more than 10 characters");
		apply(table, 6, store("a", 1, "second", null));
		assertThatExceptionOfType(WorkRefusedException.class)
			.isThrownBy(() -> apply(table, 7, store("a", 1, "third", null)))
			.withMessage("A workflow can't have more than 2 steps");

		apply(table, 8, new End("a", 1, false, State.DONE, "1"));
		apply(table, 9, new End("b", 2, false, State.DONE, "1"));
		apply(table, 10, new Start("c", METHOD, "3", null));
		apply(table, 11, new End("c", 10, false, State.DONE, "1"));
		assertThat(table.works()).containsOnlyKeys("b", "c");
		assertThatExceptionOfType(WorkRefusedException.class).isThrownBy(() -> apply(table, 12, new Cancel("a")))
			.withMessage("There is no workflow 'a', or it ended more than 7 days ago, or before 2 others");
	}

	@Test
	@Tag("full")
	void aWorkIsForgottenAfterSevenDaysAndNotBecauseOfAClock() {
		List<WorkCommand<?>> work = List.of(new Join("lock", Set.of(METHOD)), new Start("a", METHOD, "1", null),
				new End("a", 1, false, State.DONE, "1"));
		WorkTable table = new WorkTable();
		for (int i = 0; i < work.size(); i++) {
			apply(table, i, work.get(i));
		}
		apply(table, 3, new Start("b", METHOD, "1", null));
		new End("b", 3, false, State.DONE, "1").applyTo(table,
				new Applied(4, Instant.EPOCH.plus(Duration.ofDays(100)), 4));
		assertThat(table.works()).containsOnlyKeys("a", "b");

		assertThat(known(Duration.ofDays(6), work)).containsExactly("a");
		assertThat(known(Duration.ofDays(8), work)).isEmpty();
	}

	private static Set<String> known(Duration later, List<WorkCommand<?>> work) {
		List<Command<? super WorkTable, ?>> commands = new ArrayList<>(work);
		commands.add(CommandCheck.after(later));
		return CommandCheck.apply(WorkTable.TYPE, commands).works().keySet();
	}

	@Test
	void whoHasToAnswerSeesThatThoughTheWorkAlsoWaitsForATime() {
		WorkTable table = new WorkTable();
		apply(table, 0, new Join("lock", Set.of(METHOD)));
		apply(table, 1, new Start("a", METHOD, "1", null));
		apply(table, 2, new Store("a", 1, 7, "nap", new Step(Kind.SLEEP, Phase.WAITING, null, null, 0, 0, 1000)));
		apply(table, 3,
				new Store("a", 1, 7, "approval", new Step(Kind.ANSWER, Phase.WAITING, null, null, 0, 0, Step.NEVER)));

		assertThat(reports(table).status("a")).returns("approval", WorkStatus::step)
			.returns("approval: waits for an answer; nap: waits until 1970-01-01T00:00:01Z", WorkStatus::reason);
	}

	/** Operators have to notice works that may never end. */
	@Test
	void aWorkWhoseStepKeepsFailingIsStuckUntilTheStepSucceeds() {
		WorkTable table = new WorkTable();
		apply(table, 0, new Join("lock", Set.of(METHOD)));
		apply(table, 1, new Start("a", METHOD, "1", null));
		apply(table, 2, new Cancel("a"));
		long turn = 1;
		for (int attempt = 1; attempt <= 10; attempt++) {
			assertThat(reports(table).count()).containsEntry(State.STUCK, 0);
			apply(table, 3L * attempt,
					new Store("a", turn, 7, "refund", Step.failed(null, "closed", attempt, Step.RETRY_PAUSES)));
			apply(table, 3L * attempt + 1, new Pause("a", turn, false, true));
			turn = 3L * attempt + 2;
			if (attempt < 10) {
				apply(table, turn, new Retry("a"));
			}
		}
		assertThat(reports(table).list(State.STUCK, 1)).singleElement()
			.returns("refund", WorkStatus::step)
			.returns("attempt 10 failed: closed", WorkStatus::reason);
		assertThat(reports(table).count()).containsEntry(State.STUCK, 1).containsEntry(State.WAITING, 0);

		apply(table, turn, Wake.of("a", "refund", 0));
		assertThat(reports(table).count()).containsEntry(State.STUCK, 0).containsEntry(State.RUNNING, 1);
	}

	@Test
	void aWorkWhoseMethodNoNodeHasIsStuckUntilOneHasIt() {
		WorkTable table = new WorkTable();
		apply(table, 0, new Start("a", METHOD, "1", null));
		assertThat(reports(table).count()).containsEntry(State.STUCK, 1).containsEntry(State.RUNNING, 0);
		assertThat(reports(table).list(State.STUCK, 1)).singleElement()
			.returns(
					"no node has the method %s. If it was renamed, add @Durable(name = \"%1$s\") to it."
						.formatted(METHOD) + " Instances with omnipaxos.work.run=false don't count",
					WorkStatus::reason);

		apply(table, 1, new Join("lock", Set.of(METHOD)));
		assertThat(reports(table).count()).containsEntry(State.STUCK, 0).containsEntry(State.RUNNING, 1);
	}

	@Test
	void worksAreRefusedWhenAllTogetherAreTooLong() {
		WorkTable table = new WorkTable(new Limits(10, 4, 2, 10, 2, 100, Duration.ofDays(7)));
		apply(table, 0, new Start("a", METHOD, "123", null));
		assertThatExceptionOfType(WorkRefusedException.class)
			.isThrownBy(() -> apply(table, 1, new Start("b", METHOD, "1", null)))
			.withMessageContaining("in progress: 1 (limit 10), with 4 characters (limit 4)");
	}

	@Test
	@Tag("full")
	void soManyWorksBeginInEachSecondUntilTheLimitIsRemoved() {
		List<Command<? super WorkTable, ?>> commands = new ArrayList<>(
				List.of(new Limit(METHOD, 0, 2), new Join("lock", Set.of(METHOD))));
		"abcdefg".chars().forEach((id) -> commands.add(new Start(Character.toString(id), METHOD, "1", null)));
		commands.add(CommandCheck.after(Duration.ofMillis(1500)));
		WorkTable table = CommandCheck.apply(WorkTable.TYPE, commands);
		assertThat(table.workers().get(1L).works()).containsExactlyInAnyOrder("a", "b", "c", "d");

		apply(table, 100, new Limit(METHOD, 0, 0));
		assertThat(reports(table).count()).containsEntry(State.RUNNING, 7);
		assertThat(table.gates()).isEmpty();
	}

	@Test
	void aWorkExpiresAfterSevenDaysThoughItIsStillStored() {
		WorkTable table = new WorkTable();
		apply(table, 0, new Join("lock", Set.of(METHOD)));
		apply(table, 1, new Start("a", METHOD, "1", null));
		apply(table, 2, new End("a", 1, false, State.DONE, "1"));
		apply(table, 3, new Start("b", METHOD, "1", null));
		apply(table, 4, new End("b", 3, false, State.DONE, "1"));
		Instant later = Instant.EPOCH.plus(Duration.ofDays(8));
		Reports reports = new Reports(table, later.toEpochMilli());
		assertThat(reports.find("b")).as("only the clock says that the time has passed").isPresent();

		apply(table, 5, new Forget());
		assertThat(reports.find("b")).isEmpty();
		assertThat(reports.list(State.DONE, 10)).isEmpty();
		apply(table, 6, new Expire("b"));
		assertThat(table.works()).containsOnlyKeys("b");
		new Expire("b").applyTo(table, new Applied(7, later, 7));
		assertThat(table.works()).isEmpty();
	}

	/** The state has forgotten its request id by then. */
	@Test
	@Tag("full")
	void aMessageIsStoredOnceForAsLongAsItsWorkIsInProgress() {
		WorkTable table = CommandCheck.apply(WorkTable.TYPE, new Start("a", METHOD, "1", null),
				new Send("a", "scan", "1", "first"), new Send("a", "scan", "1", "second"),
				new Send("a", "scan", "1", "first"));
		assertThat(table.work("a").inbox).hasSize(2);
	}

	/** After a restore, the parent makes its calls again, at other indexes. */
	@Test
	@Tag("full")
	void aChildHasTheSameKeyInEveryHistoryOfItsParent() {
		List<Command<? super WorkTable, ?>> backup = List.of(new Join("lock", Set.of(METHOD)),
				new Start("a", METHOD, "1", null), new Start("b", METHOD, "1", null));
		List<Command<? super WorkTable, ?>> calls = List.of(call("a", 1, "pay"), call("a", 1, "ship"),
				call("b", 2, "pay"));
		List<Command<? super WorkTable, ?>> lost = new ArrayList<>(backup);
		lost.addAll(calls);
		List<Command<? super WorkTable, ?>> restored = new ArrayList<>(backup);
		restored.addAll(List.of(calls.get(1), calls.get(2), calls.get(0)));

		assertThat(keys(restored, "a/pay", "a/ship", "b/pay")).doesNotHaveDuplicates()
			.isEqualTo(keys(lost, "a/pay", "a/ship", "b/pay"));
	}

	/** Services would take the steps for those that were undone. */
	@Test
	void aChildThatStartsAgainAfterItWasUndoneHasAnotherKey() {
		WorkTable table = withChild(new Limits(10, 1000, 10, 1000, 0, 1000, Duration.ofDays(7)));
		String first = table.work("a/part").key;
		apply(table, 3, new Cancel("a/part"));
		apply(table, 4, new End("a/part", table.work("a/part").turn, true, State.CANCELLED, "undone"));
		assertThat(table.works()).containsOnlyKeys("a");
		apply(table, 5, new Mark("a", 1, Set.of("part")));
		apply(table, 6, new End("a", 1, false, State.FAILED, "broken"));
		apply(table, 7, new Retry("a"));

		apply(table, 8, call("a", table.work("a").turn, "part"));
		assertThat(table.work("a/part").key).isNotEqualTo(first);
	}

	@Test
	void aChildThatWasRetriedAloneIsKeptUntilItsParentHasItsResult() {
		WorkTable table = withFailedChild();
		apply(table, 5, new Mark("a", 1, Set.of("part")));
		apply(table, 6, new End("a", 1, false, State.FAILED, "broken"));
		apply(table, 7, new Retry("a/part"));
		apply(table, 8, new End("a/part", 7, false, State.DONE, "42"));
		apply(table, 9, new Forget());
		assertThat(reports(table).count()).containsEntry(State.WAITING, 0);
		assertThat(reports(table).list(State.DONE, 10)).extracting(WorkStatus::id).containsExactly("a/part");

		apply(table, 10, new Retry("a"));
		apply(table, 11, call("a", 10, "part"));
		apply(table, 12, new Pause("a", 10, false, false));
		apply(table, 13, new Forget());
		apply(table, 14, new Forget());
		assertThat(table.works()).containsOnlyKeys("a");
		assertThat(table.work("a").state).isEqualTo(State.RUNNING);
		assertThat(table.work("a").step("part")).returns(Phase.DONE, Step::phase).returns("42", Step::text);
	}

	@Test
	void aChildWhoseResultIsTooLongDoesNotRunAgainAndIsUndoneWithItsParent() {
		WorkTable table = withChild(new Limits(10, 1000, 10, 10, 10, 1000, Duration.ofDays(7)));
		apply(table, 3, new End("a/part", 2, false, State.DONE, "1234567890"));
		apply(table, 4, new Mark("a", 1, Set.of("part")));
		apply(table, 5, new End("a", 1, false, State.FAILED, "too long"));
		apply(table, 6, new Forget());
		apply(table, 7, new Retry("a"));
		apply(table, 8, call("a", 7, "part"));
		assertThat(table.work("a/part").state).isEqualTo(State.DONE);
		assertThat(table.work("a").step("part").text()).isEqualTo(Failure.NO_ROOM_FOR_RESULT);

		apply(table, 9, new Cancel("a"));
		assertThat(table.work("a/part")).matches((child) -> child.cancelling && child.state == State.RUNNING);
	}

	@Test
	void aFailedChildIsGivenUpIfAnyAncestorContinuesWithoutIt() {
		WorkTable table = withFailedChild();
		apply(table, 5, new Retry("a/part"));
		apply(table, 6, call("a/part", 5, "part"));
		apply(table, 7, new End("a/part/part", 6, false, State.FAILED, "broken"));
		apply(table, 8, new End("a/part", 5, false, State.FAILED, "broken"));
		assertThat(reports(table).isGivenUp("a/part/part")).isTrue();

		apply(table, 9, new End("a", 1, false, State.FAILED, "broken"));
		assertThat(reports(table).isGivenUp("a/part/part")).isFalse();
	}

	@Test
	void aChildIsStartedThoughItsStepTakesTheLastRoom() {
		WorkTable table = withChild(new Limits(10, 4, 2, 10, 2, 100, Duration.ofDays(7)));
		apply(table, 3, new Cancel("a"));
		assertThat(table.work("a/part").cancelling).isTrue();
	}

	/** The parent "a" still has its first turn. */
	private static WorkTable withChild(Limits limits) {
		WorkTable table = new WorkTable(limits);
		apply(table, 0, new Join("lock", Set.of(METHOD)));
		apply(table, 1, new Start("a", METHOD, "1", null));
		apply(table, 2, call("a", 1, "part"));
		return table;
	}

	private static WorkTable withFailedChild() {
		WorkTable table = withChild(Limits.DEFAULT);
		apply(table, 3, new End("a/part", 2, false, State.FAILED, "broken"));
		return table;
	}

	private static List<String> keys(List<Command<? super WorkTable, ?>> commands, String... ids) {
		WorkTable table = CommandCheck.apply(WorkTable.TYPE, commands);
		return Stream.of(ids).map((id) -> table.work(id).key).toList();
	}

	private static Call call(String id, long turn, String step) {
		return new Call(new Store(id, turn, 7, step, Step.waiting(Kind.CHILD, null, null)), id + "/" + step, METHOD,
				"1");
	}

	private static Reports reports(WorkTable table) {
		return new Reports(table, 0);
	}

	private static Store store(String id, long turn, String step, @Nullable String result) {
		return new Store(id, turn, 7, step, new Step(Kind.RUN, Phase.DONE, null, result, 0, 0, 0));
	}

	private static void apply(WorkTable table, long index, Command<WorkTable, ?> command) {
		command.applyTo(table, new Applied(index, Instant.EPOCH, index));
	}

}
