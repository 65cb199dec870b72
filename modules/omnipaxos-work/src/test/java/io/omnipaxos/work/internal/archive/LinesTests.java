package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.archive.Lines.Member;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.state.ArchiveCommand.OpenBacklog;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.Line;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.RunCommand.Call;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.PauseMethod;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Which works leave the heap, and how many may enter it. */
class LinesTests {

	/** About ten works fit into the budget. */
	private static final Shares SHARES = new Shares(55_000, 50, Duration.ofSeconds(30));

	private static final String ARGUMENT = '"' + "x".repeat(10_000) + '"';

	private final WorkTable table = new WorkTable();

	private long index;

	LinesTests() {
		apply(new Join("lock", Set.of("order", "part")));
		apply(new UseTable());
	}

	@Test
	void nothingLeavesWithinItsShare() {
		raise();
		IntStream.range(0, 5).forEach((i) -> fail("order", "failed " + i));
		assertThat(lines(0).surplus()).isEmpty();
	}

	@Test
	void theLargestLineLosesWhatItNeedsLastAndLeavesOthersTheirRoom() {
		raise();
		sleep("part", "other", Duration.ofDays(9));
		IntStream.rangeClosed(1, 12).forEach((days) -> sleep("order", "day " + days, Duration.ofDays(days)));
		fail("order", "failed");
		assertThat(lines(0).surplus()).extracting(Member::id)
			.startsWith("failed", "day 12", "day 11")
			.endsWith("day 5")
			.doesNotContain("other");
		assertThat(lines(95).roomForBacklog("part")).isPositive();
	}

	@Test
	void onlyWorksThatAreNeededEarlierKeepRowsOut() {
		raise();
		IntStream.range(0, 5).forEach((i) -> sleep("order", "sleeper " + i, Duration.ofSeconds(20)));
		Line line = new Line(Line.Kind.RESTING, "order");
		assertThat(lines(0).roomAt(line, 19_999)).isPositive();
		assertThat(lines(0).roomAt(line, 20_000)).isNotPositive();
	}

	@Test
	void theQueueOfAPausedMethodKeepsNoCancelledRowOut() {
		raise();
		IntStream.range(0, 5).forEach((i) -> sleep("order", "queued " + i, Duration.ofDays(1)));
		sleep("order", "cancelled", Duration.ofDays(1));
		apply(new PauseMethod("order", true));
		room(0);
		IntStream.range(0, 5).forEach((i) -> apply(new Retry("queued " + i)));
		apply(new Cancel("cancelled"));
		Work cancelled = this.table.work("cancelled");
		assertThat(lines(0).roomAt(new Line(Line.Kind.RESTING, "order"), 0)).isNotPositive();
		assertThat(lines(0).roomAt(Line.of(this.table, "cancelled", cancelled), 0)).isPositive();
	}

	@Test
	void whatWorkersHoldOnlyCountsInACrowdedHeap() {
		raise();
		IntStream.range(0, 6).forEach((i) -> start("order", "running " + i));
		assertThat(lines(49).roomForBacklog("order")).isPositive();
		assertThat(lines(50).roomForBacklog("order")).isNotPositive();
	}

	@Test
	void aChildCountsWithTheParentThatItKeepsInTheHeap() {
		raise();
		IntStream.range(0, 12).forEach((i) -> call("parent " + i, "part"));
		IntStream.range(0, 12).forEach((i) -> pause("parent " + i + "/step", Duration.ofDays(1)));
		assertThat(lines(0).surplus()).isNotEmpty().allMatch((member) -> member.method().equals("part"));
	}

	@Test
	void worksThatCannotLeaveHoldBackOnlyTheirMethodBeforeARefusal() {
		IntStream.range(0, 12).forEach((i) -> fail("order", "failed " + i));
		assertThat(lines(89).roomForBacklog("order")).isPositive();
		assertThat(lines(90).roomForBacklog("order")).isZero();
		assertThat(lines(90).roomForBacklog("part")).isPositive();
	}

	@Test
	void aChildWithAKeyWaitsInTheBacklogOfAnotherMethod() {
		raise();
		assertThat(callKeyed("part").position).isNotNull();
	}

	@Test
	void aChildPassesTheBacklogOfItsParentsMethod() {
		raise();
		assertThat(callKeyed("order").state).isEqualTo(State.RUNNING);
	}

	@Test
	void aChildPassesEveryBacklogWhileThePreviousReleaseMayApplyTheLog() {
		assertThat(callKeyed("part").state).isEqualTo(State.RUNNING);
	}

	private Work callKeyed(String method) {
		apply(new LimitKeys(method, "", 1));
		start("order", "a");
		apply(new OpenBacklog(method));
		call("a", method);
		return this.table.work("a/step");
	}

	private void raise() {
		apply(new RaiseLevel(Release.V0_0_8));
		room(100);
	}

	private void room(int works) {
		apply(new Report(0, this.index, Map.of("order", works, "part", works), List.of(), List.of(), List.of(),
				List.of()));
	}

	private void start(String method, String id) {
		apply(new Start(id, method, ARGUMENT, null));
	}

	private void fail(String method, String id) {
		start(method, id);
		apply(new End(id, this.table.work(id).turn, false, State.FAILED, "broken"));
	}

	private void sleep(String method, String id, Duration time) {
		start(method, id);
		pause(id, time);
	}

	private void pause(String id, Duration time) {
		apply(store(id, "sleep", Step.waiting(Kind.SLEEP, "", time)));
		apply(new Pause(id, this.table.work(id).turn, false, false));
	}

	private void call(String id, String method) {
		start("order", id);
		apply(new Call(store(id, "step", Step.waiting(Kind.CHILD, "", null)), id + "/step", method, "2"));
		apply(new Pause(id, this.table.work(id).turn, false, false));
	}

	private Store store(String id, String name, Step step) {
		return new Store(id, this.table.work(id).turn, 7, name, step);
	}

	private Lines lines(int level) {
		assertThat(this.table.heapBytes()).isPositive();
		return new Lines(this.table, SHARES, 0, level);
	}

	private void apply(WorkCommand<?> command) {
		command.applyTo(this.table, new Applied(this.index, Instant.EPOCH, this.index++));
	}

}
