package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.ArchiveCommand.OpenBacklog;
import io.omnipaxos.work.ArchiveCommand.UseTable;
import io.omnipaxos.work.RunCommand.Call;
import io.omnipaxos.work.RunCommand.End;
import io.omnipaxos.work.RunCommand.Pause;
import io.omnipaxos.work.RunCommand.Store;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.UserCommand.Start;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.WorkerCommand.Join;
import io.omnipaxos.work.WorkerCommand.LimitKeys;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How many works of a backlog may follow one that is in the heap. */
class MethodLoadTests {

	/** A single work exceeds the share. */
	private static final Shares SHARES = new Shares(100, 50, Duration.ZERO, Duration.ofSeconds(30));

	private final WorkTable table = new WorkTable();

	private long index;

	MethodLoadTests() {
		apply(new Join("lock", Set.of("order", "part")));
		apply(new Start("a", "order", "1", null));
	}

	@Test
	void noneFollowsAParentWhoseChildIsQueued() {
		apply(new Call(waiting(Step.waiting(Kind.CHILD, "", null)), "a/step", "part", "1"));
		apply(new Pause("a", 1, false, false));

		assertThat(room(0)).isZero();
	}

	@Test
	void retriesOnlyHoldBackTheirMethodInACrowdedHeap() {
		apply(waiting(Step.failed("", "down", 1, Duration.ofMinutes(1))));
		apply(new Pause("a", 1, false, false));

		assertThat(room(59)).isEqualTo(50);
		assertThat(room(60)).isZero();
	}

	@Test
	void failedWorksOnlyHoldItBackAfterTheWarningAndBeforeARefusal() {
		apply(new End("a", 1, false, State.FAILED, "broken"));

		assertThat(room(89)).isEqualTo(50);
		assertThat(room(90)).isZero();
	}

	@Test
	void aChildInABacklogHoldsBackFurtherParentsButNotThatBacklog() {
		callKeyed("part", Release.V0_1_0);

		assertThat(this.table.work("a/step").position).isNotNull();
		assertThat(room(0)).isZero();
		assertThat(Objects.requireNonNull(MethodLoad.of(this.table, 0, SHARES).get("part")).roomFor("part", SHARES, 95))
			.isPositive();
	}

	@Test
	void aChildPassesTheBacklogOfItsParentsMethod() {
		callKeyed("order", Release.V0_1_0);

		assertThat(this.table.work("a/step").state).isEqualTo(State.RUNNING);
	}

	@Test
	void aChildPassesEveryBacklogWhileThePreviousReleaseMayApplyTheLog() {
		callKeyed("part", FormatLevel.FIRST);

		assertThat(this.table.work("a/step").state).isEqualTo(State.RUNNING);
	}

	private void callKeyed(String method, int formatLevel) {
		this.table.formatLevel = formatLevel;
		apply(new UseTable());
		apply(new LimitKeys(method, "", 1));
		apply(new OpenBacklog(method));
		apply(new Call(waiting(Step.waiting(Kind.CHILD, "", null)), "a/step", method, "2"));
		apply(new Pause("a", 1, false, false));
	}

	private static Store waiting(Step step) {
		return new Store("a", 1, 7, "step", step);
	}

	private int room(int level) {
		assertThat(this.table.footprint.ofOpen()).isGreaterThan(SHARES.bytes());
		return Objects.requireNonNull(MethodLoad.of(this.table, 0, SHARES).get("order")).roomForStarts(SHARES, level);
	}

	private void apply(WorkCommand<?> command) {
		command.applyTo(this.table, new Applied(this.index, Instant.EPOCH, this.index++));
	}

}
