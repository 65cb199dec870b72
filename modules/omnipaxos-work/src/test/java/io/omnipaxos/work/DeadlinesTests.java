package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.RunCommand.SetDeadline;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.TimerCommand;
import io.omnipaxos.work.internal.state.TimerCommand.TimeOut;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.UserCommand.PauseMethod;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A work has a deadline at second 20, and is queued behind a pause from second 15 on. */
class DeadlinesTests {

	private static final TimeOut TIME_OUT = new TimeOut("a", 20_000);

	private final WorkTable table = new WorkTable();

	private long index;

	DeadlinesTests() {
		apply(0, new Join("lock", Set.of("renew")));
		apply(0, new Start("a", "renew", "1", null));
		apply(0, new SetDeadline("a", work().turn, 20_000));
		apply(0, store("go", Step.waiting(Kind.ANSWER, "", null)));
		apply(0, new Pause("a", work().turn, false, false));
		apply(0, new PauseMethod("renew", true));
		apply(15, new Answer("a", "go", "1"));
	}

	@Test
	void atLevel7TheCommandCancelsIt() {
		apply(20, TIME_OUT);
		assertThat(work().cancelling).isTrue();
	}

	@Test
	void itIsSparedAndItsRunGetsTheTimeThatWasLeft() {
		spareAndHandOut();
		Applied stored = apply(102, store("charge", new Step(Kind.RUN, Phase.DONE, "go", null, 0, 0, 1000)));
		assertThat(timeOutAfter(stored)).isEqualTo(Duration.ofSeconds(4));
		apply(106, TIME_OUT);
		assertThat(work().cancelling).isTrue();
	}

	@Test
	void itIsCancelledWhenItHasToWaitAgainAlsoIfThatEndsAtOnce() {
		spareAndHandOut();
		apply(100, store("charge", Step.failed("go", "down", 1, Duration.ZERO)));
		assertThat(timeOutAfter(apply(100, new Pause("a", work().turn, false, false)))).isNegative();
		apply(100, new PauseMethod("renew", true));
		apply(100, TimerCommand.Wake.of("a", "charge", 0));
		apply(100, TIME_OUT);
		assertThat(work().cancelling).isTrue();
	}

	private void spareAndHandOut() {
		apply(16, new RaiseLevel(Release.V0_0_8));
		apply(16, new Report(0, 1, Map.of("renew", 1), List.of(), List.of(), List.of(), List.of()));
		apply(20, TIME_OUT);
		apply(100, new PauseMethod("renew", false));
		apply(100, TIME_OUT);
		assertThat(work().cancelling).isFalse();
	}

	private static Duration timeOutAfter(Applied at) {
		return at.schedule()
			.commands()
			.stream()
			.filter((later) -> later.command().equals(TIME_OUT))
			.findFirst()
			.orElseThrow()
			.delay();
	}

	private Work work() {
		return this.table.work("a");
	}

	private Store store(String name, Step step) {
		return new Store("a", work().turn, 1, name, step);
	}

	private Applied apply(int second, WorkCommand<?> command) {
		Applied at = new Applied(this.index, Instant.ofEpochSecond(1000 + second), this.index++);
		command.applyTo(this.table, at);
		return at;
	}

}
