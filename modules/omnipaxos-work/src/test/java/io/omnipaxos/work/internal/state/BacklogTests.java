package io.omnipaxos.work.internal.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.state.ArchiveCommand.Admit;
import io.omnipaxos.work.internal.state.ArchiveCommand.LeaveTable;
import io.omnipaxos.work.internal.state.ArchiveCommand.OpenBacklog;
import io.omnipaxos.work.internal.state.ArchiveCommand.TakeBack;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.Report.Returned;
import io.omnipaxos.work.internal.state.RunCommand.Call;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The order and the positions in the backlog of a method. */
class BacklogTests {

	private final WorkTable table = new WorkTable();

	private long index;

	BacklogTests() {
		apply(new Join("lock", Set.of("mail", "campaign")));
		apply(new UseTable());
		apply(new RaiseLevel(Release.V0_0_8));
		report(2, List.of());
		start("early");
		apply(new OpenBacklog("mail"));
		start("first");
		start("second");
	}

	/** The first one may still have its row, behind which a search would continue. */
	@Test
	void aWorkThatIsTakenBackGetsAPositionThatNoOtherHasHad() {
		Long used = this.table.work("first").position;
		apply(new Admit("mail", 0, Admit.ALL, 1));
		report(0, List.of(new Returned("early", this.table.work("early").turn)));
		apply(new TakeBack("mail", 0));

		assertThat(backlog().present.values()).containsExactly("early", "second");
		assertThat(this.table.work("early").position).isNotEqualTo(used).isGreaterThan(backlog().passed);
	}

	@Test
	void childrenAndRetriedWorksWaitBehindIt() {
		apply(new Start("parent", "campaign", "1", null));
		call("parent", "mail");
		apply(new End("early", this.table.work("early").turn, false, State.FAILED, "broken"));
		apply(new Retry("early"));

		assertThat(backlog().present.values()).containsExactly("first", "second", "parent/step", "early");
	}

	@Test
	void aChildPassesTheBacklogOfItsAncestor() {
		call("early", "mail");

		assertThat(this.table.work("early/step").state).isEqualTo(State.RUNNING);
	}

	@Test
	void aKeyKeepsItsOrderWhenTheLogLeavesTheTable() {
		apply(new LimitKeys("mail", "", 1));
		IntStream.range(0, KeyLimits.LONG_QUEUE + 10).forEach((number) -> start("w" + number));
		apply(new Admit("mail", 0, Admit.ALL, KeyLimits.LONG_QUEUE + 5));
		assertThat(this.table.archive.backlogs).hasSize(2);
		apply(new LeaveTable());

		List<String> order = new ArrayList<>();
		for (Set<String> held = this.table.workers().get(0L).works(); !held.isEmpty();) {
			String id = held.iterator().next();
			order.add(id);
			apply(new End(id, this.table.work(id).turn, false, State.DONE, null));
		}
		assertThat(order.subList(3, order.size()))
			.isEqualTo(IntStream.range(0, KeyLimits.LONG_QUEUE + 10).mapToObj((number) -> "w" + number).toList());
	}

	private Backlog backlog() {
		return this.table.archive.backlogs.get("mail");
	}

	private void start(String id) {
		apply(new Start(id, "mail", "1", null));
	}

	private void call(String id, String method) {
		apply(new Call(new Store(id, this.table.work(id).turn, 7, "step", Step.waiting(Step.Kind.CHILD, "", null)),
				id + "/step", method, "2"));
	}

	private void report(int room, List<Returned> returned) {
		apply(new Report(0, this.index, Map.of("mail", room, "campaign", 1), returned, List.of(), List.of(),
				List.of()));
	}

	private void apply(WorkCommand<?> command) {
		command.applyTo(this.table, new Applied(this.index, Instant.EPOCH, this.index++));
	}

}
