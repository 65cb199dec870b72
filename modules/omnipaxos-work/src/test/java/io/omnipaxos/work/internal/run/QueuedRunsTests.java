package io.omnipaxos.work.internal.run;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkCluster;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/** The count follows real runs, whose steps wait as they do for a connection. */
@Timeout(Patience.SECONDS)
class QueuedRunsTests implements Host {

	private static final String METHOD = "order";

	private final Runs runs = new Runs(new Setup(InstantSource.system()), null);

	private final WorkTable table = new WorkTable();

	private final List<Integer> counts = new ArrayList<>();

	private final CompletableFuture<Claimant> claimant = new CompletableFuture<>();

	private long index;

	@Test
	void aRunCountsForItsMethodWhileItsStepWaits() throws Exception {
		run("alone");

		assertThat(this.counts).containsExactly(0, 1, 0, 0);
	}

	@Durable
	void alone(String argument, Steps steps) {
		steps.run("wait", (key) -> {
			note(METHOD);
			Claimant.current().beginWait();
			note(METHOD);
			note("another");
			Claimant.current().endWait();
			note(METHOD);
		});
	}

	@Test
	void aRunDoesNotCountWhileAnotherOfItsStepsRuns() throws Exception {
		run("branching");

		assertThat(this.counts).containsExactly(1, 0, 1);
	}

	@Durable
	void branching(String argument, Steps steps) {
		CountDownLatch waits = new CountDownLatch(1);
		CountDownLatch seen = new CountDownLatch(1);
		steps.all(List.of(true, false), (waiting) -> {
			if (waiting) {
				steps.run("wait", (key) -> {
					Claimant.current().beginWait();
					waits.countDown();
					seen.await();
					Claimant.current().endWait();
				});
			}
			else {
				WorkCluster.patiently().until(() -> waits.getCount() == 0);
				note(METHOD);
				steps.run("compute", (key) -> note(METHOD));
				note(METHOD);
				seen.countDown();
			}
			return waiting;
		});
	}

	@Test
	void aRunThatHasEndedDoesNotCountThoughItsWaitWasCutShort() throws Exception {
		run("cutShort");

		assertThat(this.runs.queued.count(METHOD)).isZero();
	}

	@Durable
	void cutShort(String argument, Steps steps) {
		steps.run("wait", (key) -> Claimant.current().beginWait());
	}

	/** The thread of a step that ignores its timeout outlives the run. */
	@Test
	void aRunThatHasEndedDoesNotCountThoughItsStepBeginsToWaitLater() throws Exception {
		run("outlived");
		this.claimant.join().beginWait();

		assertThat(this.runs.queued.count(METHOD)).isZero();
	}

	@Durable
	void outlived(String argument, Steps steps) {
		steps.run("outlive", (key) -> this.claimant.complete(Claimant.current()));
	}

	private void note(String method) {
		this.counts.add(this.runs.queued.count(method));
	}

	private void run(String name) throws NoSuchMethodException {
		BeanMethod method = new BeanMethod(METHOD, QueuedRunsTests.class, this,
				QueuedRunsTests.class.getDeclaredMethod(name, String.class, Steps.class), 1);
		method.method().setAccessible(true);
		tell(new WorkerCommand.Join(Worker.newLock(WorkCluster.pid(0), 0), Set.of(METHOD)));
		tell(new UserCommand.Start(name, METHOD, "\"\"", null));
		Work work = this.table.work(name);
		new Run(new Journal(this, work.turn, Objects.requireNonNull(Snapshot.of(name, work)), method)).run();
		assertThat(this.table.work(name).state).isEqualTo(State.DONE);
	}

	@Override
	public Runs runs() {
		return this.runs;
	}

	@Override
	public boolean isHeld() {
		return true;
	}

	@Override
	public boolean isClosing() {
		return false;
	}

	@Override
	public synchronized <R extends @Nullable Object> R tell(Command<WorkTable, R> command) {
		this.index++;
		return command.applyTo(this.table, new Applied(this.index, Instant.ofEpochMilli(this.index), this.index));
	}

	@Override
	public synchronized <R extends @Nullable Object> R read(Function<WorkTable, R> query) {
		return query.apply(this.table);
	}

}
