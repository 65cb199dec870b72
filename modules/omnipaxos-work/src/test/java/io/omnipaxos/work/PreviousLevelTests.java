package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.previous.Permits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Backlogs at format level 7, and while the level rises. */
@Tag("full")
class PreviousLevelTests {

	private final Semaphore service = new Semaphore(0);

	private final Queue<String> calls = new ConcurrentLinkedQueue<>();

	private final WorkCluster cluster = WorkCluster.atPreviousLevel(new Mails());

	private final DurableWork work = this.cluster.work(0);

	@AfterEach
	void stop() {
		this.cluster.close();
		this.service.release(1000);
	}

	@Test
	void workersReturnTheirSurplusWhenTheLevelRisesAndEachJobRunsOnce() {
		answer(this.work.pause("bill"));
		for (int job = 0; job < 100; job++) {
			answer(this.work.enqueue("print", job));
			answer(this.work.enqueue((job < 5) ? "bill" : "export", job));
		}
		assertThat(held()).isEqualTo(195);

		IntStream.range(0, 3).forEach((node) -> this.cluster.running(node).formatLevel(Release.V0_1_0));

		patiently().until(() -> held() == this.service.getQueueLength());
		assertThat(answer(this.work.count())).containsEntry(State.RUNNING, 195).containsEntry(State.WAITING, 5);
		answer(this.work.resume("bill"));
		this.service.release(195);
		patiently().until(() -> answer(this.work.count()).values().stream().allMatch((open) -> open == 0));
		assertThat(this.calls).hasSize(105).doesNotHaveDuplicates();
		assertThat(this.service.availablePermits()).isZero();
	}

	@Test
	void jobsThatAreAheadOfTheirRateLeaveThePlacesToOtherMethods() {
		answer(this.cluster.stop(1));
		answer(this.cluster.stop(2));
		IntStream.range(0, 1000)
			.mapToObj((job) -> this.work.enqueue("bill", job))
			.toList()
			.forEach(WorkCluster::answer);
		IntStream.range(0, 30).forEach((second) -> this.cluster.pass(Duration.ofSeconds(1)));
		patiently().until(() -> this.calls.size() >= 10);

		IntStream.range(0, 5).forEach((job) -> answer(this.work.enqueue("export", job)));

		patiently().until(() -> this.service.getQueueLength() == 5);
		int billed = this.calls.size();
		patiently().until(() -> this.calls.size() > billed + 5);
	}

	@Test
	void queuedJobsAreNotGivenBackForTheIdleNodeOnWhichTheyHaveFailed() {
		answer(this.cluster.stop(1));
		answer(this.cluster.stop(2));
		IntStream.range(0, 20).forEach((job) -> answer(this.work.enqueue("import", job)));
		patiently().until(() -> answer(this.work.count()).get(State.FAILED) == 20);
		this.cluster.startAgain(1);
		patiently().until(() -> this.cluster.workers() == 2);
		answer(this.work.retry(WorkFilter.ALL));
		patiently().until(() -> row("import").queued() == 12);

		Callable<List<Long>> turns = () -> this.cluster
			.look((table) -> table.works().values().stream().map((one) -> one.turn).sorted().toList());
		List<Long> before = patiently().until(turns, (all) -> all.size() == 20);
		patiently().during(Duration.ofSeconds(2))
			.failFast(() -> !turns.call().equals(before))
			.until(turns, before::equals);
	}

	@Test
	void workflowsThatAreAheadOfTheirRateHoldBackTheQueue() {
		IntStream.range(0, 1000)
			.mapToObj((number) -> this.work.start("w" + number, "brisk", "ann"))
			.toList()
			.forEach(WorkCluster::answer);
		patiently().until(() -> this.service.getQueueLength() >= 200);
		this.service.release(1000);
		int before = answer(this.work.count()).get(State.WAITING);

		patiently().until(() -> this.calls.size() >= 140);
		int after = answer(this.work.count()).get(State.WAITING);
		assertThat(before - after).as("admitted during 140 calls").isLessThanOrEqualTo(60);
		patiently().until(() -> answer(this.work.count()).get(State.WAITING) < after);
	}

	@Test
	void theRateHoldsForAllNodesTogetherAndItsWaitUsesUpNoTimeLimit() {
		List<String> ids = List.of("a", "b", "c", "d");
		for (String id : ids) {
			answer(this.work.start(id, "late", id));
			this.cluster.pass(Duration.ofSeconds(1));
			this.cluster.await(id, State.RUNNING);
		}
		this.service.release(100);

		List<Long> times = ids.stream().map((id) -> answer(this.work.result(id, Long.class))).sorted().toList();
		assertThat(IntStream.range(1, times.size()).mapToObj((i) -> Duration.ofNanos(times.get(i) - times.get(i - 1))))
			.allMatch((gap) -> gap.compareTo(Permits.KEPT.dividedBy(2)) >= 0);
	}

	private int held() {
		return this.cluster
			.look((table) -> table.workers().values().stream().mapToInt((worker) -> worker.works().size()).sum());
	}

	private MethodRow row(String method) {
		return answer(((Inspection.Source) this.work).inspection().methods()).stream()
			.filter((row) -> row.method().equals(method))
			.findFirst()
			.orElseThrow();
	}

	class Mails {

		@Durable(name = "print")
		void print(Integer number) throws InterruptedException {
			export(number);
			PreviousLevelTests.this.calls.add("print " + number);
		}

		@Durable(name = "export")
		void export(Integer number) throws InterruptedException {
			PreviousLevelTests.this.service.acquire();
		}

		@Durable(name = "import", attempts = 1)
		void importOnceRetried(Integer number) throws InterruptedException {
			if (!PreviousLevelTests.this.calls.contains("import " + number)) {
				PreviousLevelTests.this.calls.add("import " + number);
				throw new IllegalStateException("The service is down");
			}
			export(number);
		}

		@Durable(name = "bill", perSecond = 3)
		void bill(Integer number) {
			PreviousLevelTests.this.calls.add("bill " + number);
		}

		@Durable(name = "brisk", perSecond = 20)
		void brisk(String to, Steps steps) {
			PreviousLevelTests.this.service.acquireUninterruptibly();
			steps.run("send", (key) -> PreviousLevelTests.this.calls.add(to));
		}

		@Durable(name = "late", perSecond = 1)
		Long late(String to, Steps steps) {
			PreviousLevelTests.this.service.acquireUninterruptibly();
			return steps.within("soon", Duration.ofSeconds(2),
					() -> steps.run("send", Long.class, (key) -> System.nanoTime()));
		}

	}

}
