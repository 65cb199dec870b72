package io.omnipaxos.work.internal.previous;

import java.time.Instant;
import java.util.Set;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.previous.Permits.Holder;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Three runs that were admitted before their method got a rate of one. */
class PermitsTests {

	private final WorkTable table = new WorkTable();

	private final Permits permits = this.table.history().activity.permits;

	private final Holder first = new Holder("a", 1);

	private final Holder second = new Holder("b", 2);

	private final Holder third = new Holder("c", 3);

	private long index;

	@BeforeEach
	void request() {
		apply(new Join("lock", Set.of("mail")));
		apply(new Start("a", "mail", "1", null));
		apply(new Start("b", "mail", "1", null));
		apply(new Start("c", "mail", "1", null));
		apply(new Limit("mail", 0, 1));
		apply(this.first.request());
		apply(this.second.request());
		apply(this.third.request());
	}

	@Test
	void runsGetThePermitInTurnAlsoIfCommandsAreRepeated() {
		apply(this.first.request());
		assertThat(has(this.first)).isTrue();
		assertThat(has(this.second)).isFalse();

		apply(this.first.giveBack());
		apply(this.first.giveBack());
		assertThat(has(this.second)).isTrue();
		assertThat(has(this.third)).isFalse();
	}

	@Test
	void aPermitThatIsNotGivenBackIsFreeASecondAfterItsRun() {
		this.permits.reclaim(this.table, 0);
		apply(new End("a", 1, false, State.DONE, null));
		this.permits.reclaim(this.table, Permits.KEPT.toNanos());
		assertThat(has(this.second)).isFalse();

		this.permits.reclaim(this.table, 2 * Permits.KEPT.toNanos());
		assertThat(has(this.second)).isTrue();
		assertThat(has(this.third)).isFalse();
	}

	@Test
	void nothingWaitsOnceTheRateIsRemoved() {
		apply(new Limit("mail", 0, 0));
		this.permits.reclaim(this.table, 0);
		assertThat(has(this.third)).isTrue();
	}

	private void apply(WorkCommand<?> command) {
		command.applyTo(this.table, new Applied(this.index++, Instant.EPOCH, 0));
	}

	private boolean has(Holder run) {
		return this.permits.find(run).orElseThrow().isDone();
	}

}
