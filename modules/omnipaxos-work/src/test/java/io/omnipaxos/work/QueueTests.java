package io.omnipaxos.work;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.Inspection.Cause;
import io.omnipaxos.work.internal.Inspection.Selection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.WorkDetails.StepRow;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.state.ReadyQueues;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Methods with a backlog, as their users and operators see them. */
class QueueTests {

	private final Semaphore service = new Semaphore(0);

	private final Queue<String> calls = new ConcurrentLinkedQueue<>();

	private final WorkCluster cluster = new WorkCluster(new Mails());

	private final DurableWork work = this.cluster.work(0);

	private final Inspection inspection = ((Inspection.Source) this.cluster.work(1)).inspection();

	@AfterEach
	void stop() {
		this.cluster.close();
		this.service.release(1000);
	}

	@Test
	@Tag("full")
	void aBacklogBlocksNoOtherMethodAndEveryNodeSeesIt() {
		IntStream.range(0, 3).forEach((node) -> answer(this.cluster.stop(node)));
		this.cluster.runner(0).virtualThreads(false);
		this.cluster.startAgain(0);
		IntStream.range(0, 230)
			.mapToObj((to) -> this.work.start("m" + to, "send", "ann"))
			.toList()
			.forEach(WorkCluster::answer);
		answer(this.work.start("offer", "offer", "bob"));
		this.cluster.await("offer", "accepted");
		patiently().untilAsserted(
				() -> assertThat(row("send")).returns(200, MethodRow::running).returns(30, MethodRow::queued));
		assertThat(row("offer")).returns(1, MethodRow::waiting).returns(0, MethodRow::queued);
		this.cluster.pass(Duration.ofMinutes(6));
		assertThat(row("send").queuedMillis()).isGreaterThanOrEqualTo(Duration.ofMinutes(6).toMillis());

		// A workflow counts as running before its step begins, and a pause would stop it
		// there.
		patiently().until(() -> this.service.getQueueLength() == 200);
		pause("send");
		this.service.release(230);
		patiently().until(() -> answer(this.work.count()).get(State.RUNNING) == 0);
		assertThat(this.service.availablePermits()).isEqualTo(30);
		answer(this.work.resume("send"));
		patiently().until(() -> this.calls.size() == 230);
	}

	@Test
	@Tag("full")
	void aNodeLimitsTheJobsOfAMethodAndTheirAgeOutlastsIt() {
		for (int job = 0; job < 30; job++) {
			answer(this.work.enqueue("export", job));
		}
		patiently().untilAsserted(
				() -> assertThat(row("export")).returns(24, MethodRow::running).returns(6, MethodRow::queued));
		patiently().until(() -> this.service.getQueueLength() == 24);
		for (int job = 0; job < 30; job++) {
			answer(this.work.enqueue("call", job));
		}
		patiently().until(() -> this.service.getQueueLength() == 54);

		List<CompletableFuture<Void>> stops = IntStream.range(0, 3).mapToObj(this.cluster::stop).toList();
		patiently().until(() -> answer(this.work.count()).get(State.STUCK) == 6);
		IntStream.range(0, 9).forEach((job) -> answer(this.work.enqueue("export", job)));
		this.cluster.pass(Duration.ofMinutes(6));
		this.service.release(54);
		stops.forEach(WorkCluster::answer);
		this.cluster.startAgain(0);

		patiently().until(() -> row("export").queued() == 7);
		assertThat(row("export").queuedMillis()).isGreaterThanOrEqualTo(Duration.ofMinutes(6).toMillis());
		this.service.release(15);
		patiently().until(() -> answer(this.work.count()).get(State.RUNNING) == 0);
	}

	@Test
	@Tag("full")
	void jobsWithALimitRunInAdditionToTheConcurrency() {
		IntStream.range(0, 3).forEach((node) -> answer(this.cluster.stop(node)));
		this.cluster.runner(0).concurrency(2);
		this.cluster.startAgain(0);
		IntStream.range(0, 5).forEach((job) -> answer(this.work.enqueue("print", job)));
		IntStream.range(0, 5).forEach((job) -> answer(this.work.enqueue("export", job)));

		patiently().untilAsserted(
				() -> assertThat(row("export")).returns(2, MethodRow::running).returns(3, MethodRow::queued));
		assertThat(row("print")).returns(4, MethodRow::running);
	}

	@Test
	void aPauseStopsAtTheNextStepAndOutlastsANode() {
		answer(this.work.start("begun", "send", "ann"));
		patiently().until(this.service::hasQueuedThreads);
		pause("send");
		answer(this.work.start("new", "send", "bob"));
		answer(this.work.start("cancelled", "send", "eve"));
		this.service.release(2);
		assertThat(this.cluster.await("begun", State.WAITING).reason()).isEqualTo("waits until its method is resumed");
		this.cluster.close(2);
		this.cluster.start(2, List.of(new Mails()));
		patiently().until(() -> this.cluster.workers() == 3);
		answer(this.work.cancel("cancelled"));
		this.cluster.await("cancelled", State.CANCELLED);
		assertThat(row("send")).returns(true, MethodRow::paused).returns(2, MethodRow::queued);
		assertThat(this.calls).isEmpty();

		answer(this.cluster.work(2).resume("send"));
		patiently().until(() -> row("send").lastMinute() == 3);
		assertThat(this.calls).containsExactlyInAnyOrder("ann", "bob");
	}

	@Test
	@Tag("full")
	void aDeadlineSparesOnlyWhatWasAnsweredInTime() {
		for (String id : List.of("accepted", "undecided", "silent")) {
			answer(this.work.start(id, "offer", id));
			this.cluster.await(id, "accepted");
		}
		pause("offer");
		answer(this.work.answer("accepted", "accepted", true));
		answer(this.work.answer("undecided", "accepted", false));
		this.cluster.pass(Duration.ofDays(1));
		this.cluster.await("silent", State.CANCELLED);
		answer(this.work.resume("offer"));
		this.cluster.await("accepted", State.DONE);
		this.cluster.await("undecided", State.CANCELLED);
		assertThat(answer(this.inspection.causes(10))).isEmpty();
	}

	@Test
	void slowStepsDoNotLowerTheRate() {
		answer(this.work.start("first", "limited", "ann"));
		answer(this.work.start("second", "limited", "bob"));
		patiently().until(() -> this.service.getQueueLength() == 2);
	}

	@Test
	@Tag("full")
	void theRateHoldsForAllNodesTogetherAndItsWaitUsesUpNoTimeLimit() {
		List<String> ids = List.of("a", "b", "c", "d");
		for (String id : ids) {
			answer(this.work.start(id, "late", id));
			this.cluster.pass(Duration.ofSeconds(1));
		}
		this.service.release(100);

		List<Long> times = ids.stream().map((id) -> answer(this.work.result(id, Long.class))).sorted().toList();
		assertThat(IntStream.range(1, times.size()).mapToObj((i) -> Duration.ofNanos(times.get(i) - times.get(i - 1))))
			.allMatch((gap) -> gap.compareTo(ReadyQueues.RATE_WINDOW.dividedBy(2)) >= 0);
	}

	@Test
	void aTimeLimitStandsStillWhileItsWorkflowIsQueued() {
		for (String id : List.of("accepted", "undecided", "late")) {
			answer(this.work.start(id, "reserve", id));
			this.cluster.await(id, "accepted");
		}
		pause("reserve");
		answer(this.work.answer("accepted", "accepted", true));
		answer(this.work.answer("undecided", "accepted", false));
		this.cluster.pass(Duration.ofDays(2));
		this.cluster.awaitStatus("late", (status) -> status.reason().contains("resumed"));
		answer(this.work.answer("late", "accepted", true));
		answer(this.work.resume("reserve"));

		assertThat(answer(this.work.result("accepted", String.class))).isEqualTo("accepted");
		assertThat(this.cluster.await("late", State.FAILED).reason()).contains("has not ended within");
		this.cluster.await("undecided", "reconsidered");
		this.cluster.pass(Duration.ofDays(1));
		assertThat(this.cluster.await("undecided", State.FAILED).reason()).contains("has not ended within");
	}

	@Test
	void timeInAQueueIsMadeUpInALaterRun() {
		answer(this.work.start("slow", "reserve", "slow"));
		this.cluster.await("slow", "accepted");
		pause("reserve");
		answer(this.work.answer("slow", "accepted", false));
		this.cluster.pass(Duration.ofHours(20));
		answer(this.work.resume("reserve"));
		this.cluster.await("slow", "reconsidered");
		this.cluster.pass(Duration.ofHours(20));
		patiently()
			.until(() -> stepsOf("slow").getOrDefault(Names.ofExtension("a day", 1), Step.decision()).isWaiting());

		answer(this.work.answer("slow", "reconsidered", true));
		assertThat(answer(this.work.result("slow", String.class))).isEqualTo("slow");
	}

	@Test
	@Tag("full")
	void pollingIsNeverStuckAndFailuresWithShortPausesOnlyAfterMinutes() {
		answer(this.work.start("polls", "poll", 99));
		answer(this.work.start("fails", "poll", 1));
		answer(this.work.start("fails after polls", "poll", 12));
		for (String id : List.of("polls", "fails", "fails after polls")) {
			this.cluster.awaitStatus(id,
					(status) -> status.state() == State.WAITING && status.reason().contains("attempt 12"));
		}
		assertThat(answer(this.work.count())).containsEntry(State.STUCK, 0).containsEntry(State.WAITING, 3);

		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(answer(this.work.count())).containsEntry(State.STUCK, 2).containsEntry(State.WAITING, 1);
		assertThat(answer(this.work.list(State.WAITING, 10))).extracting(WorkStatus::id).containsExactly("polls");
		assertThat(answer(this.inspection.causes(10))).extracting(Cause::stuck).containsExactly(2);
	}

	@Test
	void anUndoneSagaShowsItsCauseForAnHour() {
		answer(this.work.start("order", "checkout", "book"));
		Cause cause = patiently()
			.until(() -> answer(this.inspection.causes(10)), (all) -> all.stream().anyMatch((one) -> one.undone() == 1))
			.get(0);
		assertThat(cause.reason()).contains("NumberFormatException");
		assertThat(answer(this.inspection.retry(new Selection(null, null, null, null, cause.key())))).isZero();
		assertThat(answer(this.inspection.details("order", false)).orElseThrow().timeline())
			.extracting(StepRow::name, StepRow::compensation)
			.containsExactlyInAnyOrder(tuple("reserve", false), tuple("pay", false), tuple("refund", true),
					tuple("release", true));
		this.cluster.pass(Duration.ofMinutes(61));
		assertThat(answer(this.inspection.causes(10))).isEmpty();
	}

	/** It is refused until the nodes know each other's releases. */
	private void pause(String method) {
		patiently().ignoreExceptions().untilAsserted(() -> answer(this.work.pause(method)));
	}

	private Map<String, Step> stepsOf(String id) {
		return answer(this.cluster.state(0, WorkTable.TYPE).read((table) -> Map.copyOf(table.work(id).steps)));
	}

	private MethodRow row(String method) {
		return answer(this.inspection.methods()).stream()
			.filter((row) -> row.method().equals(method))
			.findFirst()
			.orElseThrow();
	}

	class Mails {

		@Durable(name = "send")
		void send(String to, Steps steps) {
			steps.run("render", (key) -> QueueTests.this.service.acquire());
			steps.run("send", (key) -> QueueTests.this.calls.add(to));
		}

		@Durable(name = "export")
		void export(Integer number) throws InterruptedException {
			QueueTests.this.service.acquire();
		}

		@Durable(name = "call", atOnce = 100)
		void call(Integer number) throws InterruptedException {
			export(number);
		}

		@Durable(name = "print", atOnce = 4)
		void print(Integer number) throws InterruptedException {
			export(number);
		}

		@Durable(name = "limited", perSecond = 1)
		void limited(String to, Steps steps) {
			send(to, steps);
		}

		@Durable(name = "offer")
		void offer(String to, Steps steps) {
			steps.deadline(Duration.ofDays(1));
			if (!steps.await("accepted", Boolean.class)) {
				steps.await("reconsidered", Boolean.class);
			}
		}

		@Durable(name = "late", perSecond = 1)
		Long late(String to, Steps steps) {
			QueueTests.this.service.acquireUninterruptibly();
			return steps.within("soon", Duration.ofSeconds(2),
					() -> steps.run("send", Long.class, (key) -> System.nanoTime()));
		}

		@Durable(name = "reserve")
		String reserve(String to, Steps steps) {
			return steps.within("a day", Duration.ofDays(1), () -> {
				if (!steps.await("accepted", Boolean.class)) {
					steps.await("reconsidered", Boolean.class);
				}
				return steps.run("book", String.class, (key) -> to);
			});
		}

		@Durable(name = "poll")
		void poll(Integer firstFailure, Steps steps) {
			steps.run("ask", (key) -> {
				QueueTests.this.calls.add(key);
				int attempt = Collections.frequency(QueueTests.this.calls, key);
				throw new RetryAfterException(Duration.ofDays(attempt / 12),
						(attempt >= firstFailure) ? new IllegalStateException("too many requests") : null);
			});
		}

		@Durable(name = "checkout", undoOn = StepFailedException.class)
		void checkout(String order, Steps steps) {
			steps.onCancel("release", QueueTests.this.calls::add);
			steps.within("an hour", Duration.ofHours(1), () -> steps.run("reserve", String.class, (key) -> order));
			steps.onCancel("refund", QueueTests.this.calls::add);
			steps.attempts(1).run("pay", int.class, (key) -> Integer.parseInt(order));
		}

	}

}
