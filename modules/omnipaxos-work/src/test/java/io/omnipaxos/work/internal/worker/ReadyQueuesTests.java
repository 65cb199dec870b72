package io.omnipaxos.work.internal.worker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.CommandCheck;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.state.Report;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.PauseMethod;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import io.omnipaxos.work.internal.view.Reports;
import io.omnipaxos.work.internal.worker.SimulatedWorkers.Call;
import io.omnipaxos.work.internal.worker.SimulatedWorkers.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Where and when jobs run in a cluster, on simulated time in milliseconds. */
class ReadyQueuesTests {

	private static final int MINUTE = 60_000;

	private SimulatedWorkers cluster = cluster(3, 6);

	@Test
	void shortJobsDoNotWaitForCommits() {
		this.cluster = cluster(3, 50);
		this.cluster.enqueue("short", 8000, 1);
		this.cluster.pass(1000);
		assertThat(this.cluster.calls("short")).as("480 without prefetching").isGreaterThan(3000);
	}

	@Test
	void prefetchingAlsoGrowsIfCommitsAreSlow() {
		this.cluster = cluster(3, 400);
		this.cluster.enqueue("short", 3000, 1);
		this.cluster.pass(15_000);
		assertThat(this.cluster.calls("short")).isEqualTo(3000);
		assertThat(this.cluster.returned).isZero();
	}

	@Test
	void aJobBeginsAtOnceBehindLongJobsOfAnotherMethod() {
		this.cluster.enqueue("long", 100, MINUTE);
		this.cluster.pass(3000);
		this.cluster.enqueue("short", 10);
		this.cluster.pass(6);
		assertThat(this.cluster.calls("short")).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "2000, 100", "60000, 3000", "3000, 3000" })
	@Tag("full")
	void twoBacklogsShareTheSlots(int slow, int quick) {
		for (int job = 0; job < 500; job++) {
			this.cluster.enqueue("long", slow / 2 + job * 37L % 100 * slow / 100);
		}
		this.cluster.pass(1000);
		this.cluster.enqueue("short", 6000, quick);
		this.cluster.pass(15L * slow);
		assertThat(100 * this.cluster.calls("short") * quick / (15L * slow * 24)).as("percent").isBetween(35L, 65L);
		assertThat(this.cluster.returned).isLessThan(this.cluster.calls.size());
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 500 })
	void newWorkersGetTheirShareAtOnceAlsoAfterJobsHaveSlowedDown(int quickBefore) {
		this.cluster = cluster(1, 6);
		this.cluster.enqueue("long", quickBefore, 1);
		this.cluster.enqueue("long", 64, MINUTE);
		this.cluster.pass(5000);
		List.of(1, 2, 3).forEach((any) -> this.cluster.join());
		this.cluster.pass(20);
		assertThat(this.cluster.calls("long")).isEqualTo(quickBefore + 32);
	}

	@Test
	void aBacklogBehindLongJobsCostsNoCommands() {
		this.cluster.enqueue("long", 100, MINUTE);
		this.cluster.enqueue("short", 100, MINUTE);
		this.cluster.pass(5000);
		int commands = this.cluster.index;
		this.cluster.pass(MINUTE / 2);
		assertThat(this.cluster.index).isEqualTo(commands);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2000 })
	void aJobOnAnIdleClusterCostsTwoCommands(int duration) {
		int commands = this.cluster.index;
		this.cluster.enqueue("short", duration);
		this.cluster.pass(10_000);
		assertThat(this.cluster.index - commands).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 500, 2000 })
	void theRateIsReachedHoweverLongJobsTake(int duration) {
		this.cluster.enqueue("rated", 300, duration);
		this.cluster.pass(20_000 - 1);
		assertThat(this.cluster.calls("rated")).isBetween(180L, 200L);
	}

	@Test
	void aCrashOnlyCountsAgainstHeldJobsAndTheyComeFirst() {
		this.cluster = cluster(1, 6);
		this.cluster.enqueue("long", 100, MINUTE);
		this.cluster.pass(1000);
		this.cluster.leave(this.cluster.nodes.get(0));
		assertThat(this.cluster.table.works().values()).filteredOn((work) -> work.starts != null).hasSize(8);
		assertThat(count()).containsEntry(State.STUCK, 100).containsEntry(State.WAITING, 0);
		this.cluster.join();
		this.cluster.pass(1000);
		List<String> ids = this.cluster.calls.stream().map((call) -> call.run().id()).toList();
		assertThat(ids.subList(8, ids.size())).isEqualTo(ids.subList(0, 8));
		assertThat(count()).containsEntry(State.RUNNING, 100).containsEntry(State.STUCK, 0);
	}

	@Test
	void aWorkerPassesOverJobsThatFailedThereUntilAnOperatorRetriesThem() {
		this.cluster = cluster(1, 6);
		Node first = this.cluster.nodes.get(0);
		String failed = this.cluster.enqueue("short", 500);
		this.cluster.failing.add(failed);
		this.cluster.join().frozenUntil = MINUTE;
		this.cluster.pass(10);
		this.cluster.enqueue("short", 20, 1);
		this.cluster.pass(5000);
		assertThat(this.cluster.calls).extracting(Call::worker).containsOnly(first.number);
		assertThat(this.cluster.open()).as("eight at the frozen worker, and the failed one").isEqualTo(9);
		this.cluster.apply(new Retry(failed));
		this.cluster.pass(1000);
		assertThat(this.cluster.table.work(failed).state).isEqualTo(State.DONE);
	}

	@Test
	void undoingComesFirstAndPassesAPauseButNeedsRoom() {
		this.cluster = cluster(1, 6);
		this.cluster.enqueue("long", 20, 1000);
		String last = this.cluster.enqueue("long", 1000);
		this.cluster.apply(new PauseMethod("long", true));
		this.cluster.apply(new Cancel(last));
		this.cluster.pass(900);
		assertThat(this.cluster.table.work(last).state).isEqualTo(State.WAITING);
		this.cluster.pass(200);
		assertThat(this.cluster.table.work(last).state).isEqualTo(State.CANCELLED);
		assertThat(this.cluster.calls).hasSize(8);
	}

	@Test
	void aJobThatWasHandedOutBeforeItsMethodGotARateGoesBackOnce() {
		String id = this.cluster.enqueue("long", 10);
		WorkTable table = this.cluster.table;
		Work work = table.work(id);

		this.cluster.apply(new Limit("long", 0, 1));
		assertThat(RunStart.of(Ticket.of(id, work), table)).returns(true, RunStart::goesBack);

		this.cluster.apply(new Pause(id, work.turn, true, true));
		assertThat(RunStart.of(Ticket.of(id, work), table)).returns(false, RunStart::goesBack)
			.returns(true, RunStart::expected);
	}

	@Test
	@Tag("full")
	void commandsDoTheSameOnEveryNodeAndAfterASnapshot() {
		WorkTable table = CommandCheck.apply(WorkTable.TYPE, new Limit("mail", 0, 2), new Start("a", "mail", "1", null),
				new Join("lock", Set.of("mail")), new Start("b", "mail", "1", null), new Start("c", "mail", "1", null),
				new Start("d", "other", "1", null), new RaiseLevel(Release.V0_0_8),
				new Report(2, 2, Map.of("mail", 1), List.of(new Report.Returned("b", 3)), List.of(), List.of(),
						List.of(new End("a", 2, true, State.DONE, null))),
				new Report(2, 1, Map.of("mail", 8), List.of(), List.of(), List.of(), List.of()),
				CommandCheck.after(Duration.ofSeconds(5)));
		assertThat(table.workers().get(2L).works()).containsExactly("b");
		assertThat(new Reports(table, 0).count()).containsEntry(State.WAITING, 1).containsEntry(State.STUCK, 1);
	}

	private Map<State, Integer> count() {
		return new Reports(this.cluster.table, this.cluster.now).count();
	}

	private static SimulatedWorkers cluster(int workers, int commit) {
		SimulatedWorkers cluster = new SimulatedWorkers(0, commit);
		cluster.raiseLevel();
		for (int i = 0; i < workers; i++) {
			cluster.join();
		}
		cluster.pass(100);
		return cluster;
	}

}
