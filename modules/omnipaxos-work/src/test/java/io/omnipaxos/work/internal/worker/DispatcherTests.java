package io.omnipaxos.work.internal.worker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;

import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a worker runs when, on a simulated clock. Times are in milliseconds. */
class DispatcherTests {

	private static final int HOUR = 3_600_000;

	private static final int COMMIT = 50;

	private static final List<Limit> JOBS = List.of(new Limit("export", 0, 0), new Limit("mail", 0, 0),
			new Limit("index", 0, 0), new Limit("thumbnail", 0, 0), new Limit("webhook", 0, 0),
			new Limit("print", 4, 0), new Limit("call", 100, 0), new Limit("bill", 0, 10));

	private final Queue<Event> events = new PriorityQueue<>(Comparator.comparingLong(Event::time));

	private final Map<Ticket, Integer> durations = new HashMap<>();

	/** The runs whose code has begun, and not returned. */
	private final List<Ticket> running = new ArrayList<>();

	private final List<Ticket> ended = new ArrayList<>();

	private Dispatcher dispatcher = new Dispatcher(8, 1, 200, JOBS, () -> this.now * 1_000_000);

	private long now;

	@ParameterizedTest
	@ValueSource(ints = { 1, 8, 500 })
	void aBacklogGetsAllSlotsHoweverManyMethodsThereAre(int concurrency) {
		this.dispatcher = new Dispatcher(concurrency, 1, 200, JOBS, () -> this.now * 1_000_000);

		add("export", 1000, HOUR);

		assertThat(running("export")).isEqualTo(concurrency);
		assertThat(this.dispatcher.lacksSlot("export")).isTrue();
	}

	@Test
	void theJobsOfAMethodBeginInOrder() {
		add("export", 20, 1000);

		pass(1000);

		assertThat(this.running).extracting(Ticket::turn).containsExactly(8L, 9L, 10L, 11L, 12L, 13L, 14L, 15L);
	}

	@Test
	void aMethodRunsOneJobWhileOthersHaveAllSlots() {
		add("export", 100, HOUR);
		add("mail", 100, 100);

		pass(1000 + COMMIT);

		assertThat(ended("mail")).isEqualTo(10);
		assertThat(running("mail")).isOne();
	}

	@Test
	void aMethodGetsItsMinimumInAdditionToABacklog() {
		this.dispatcher = new Dispatcher(8, 3, 200, JOBS, () -> 0);
		add("export", 100, HOUR);
		add("mail", 1, HOUR);
		assertThat(this.dispatcher.room("mail", 0).total()).isEqualTo(3);

		add("mail", 100, HOUR);

		assertThat(List.of(running("export"), running("mail"))).containsExactly(8, 3);
	}

	@Test
	void shortJobsGetAsManySlotsAsLongOnes() {
		add("export", 100, 5000);
		add("mail", 10_000, 20);

		pass(5000);

		for (int look = 0; look < 100; look++) {
			pass(130);
			assertThat(List.of(running("export"), running("mail"))).containsExactly(4, 4);
		}
	}

	@Test
	void severalBacklogsReturnToTheConcurrency() {
		List.of("export", "mail", "index").forEach((method) -> add(method, 100, 1000));
		assertThat(this.running).hasSize(10);

		pass(1000);

		assertThat(this.running).hasSize(8);
		assertThat(List.of(running("export"), running("mail"), running("index"))).containsOnly(2, 3);
	}

	@Test
	void jobsThatWaitForTheirRateTakeNoSharedSlot() {
		add("bill", 100, HOUR);
		add("export", 100, HOUR);

		assertThat(List.of(running("bill"), running("export"))).containsExactly(8, 8);
	}

	@Test
	void shortJobsKeepTheirRateNextToLongOnes() {
		add("export", 100, HOUR);

		for (int second = 1; second <= 10; second++) {
			add("bill", 10, 400);
			pass(1000);
			assertThat(ended("bill")).isEqualTo(10 * second);
		}
	}

	@Test
	void atOnceGivesAMethodSlotsOfItsOwn() {
		List.of("print", "export", "call").forEach((method) -> add(method, 150, HOUR));

		assertThat(List.of(running("print"), running("export"), running("call"))).containsExactly(4, 8, 100);
		assertThat(this.dispatcher.lacksSlot("print")).isFalse();
	}

	@Test
	void aJobDoesNotWaitForTheCommitOfThePreviousOne() {
		add("mail", 1000, 10);

		pass(1000 + COMMIT);

		assertThat(ended("mail")).isEqualTo(800);
	}

	@Test
	void jobsThatWaitForTheirCommitsAreLimitedAndTakeNoThreadsFromWorkflows() {
		add("mail", 10_000, 0);
		pass(COMMIT - 1);
		assertThat(10_000 - this.dispatcher.waiting("mail")).isEqualTo(208);

		add("order", 1000, HOUR);

		assertThat(running("order")).isEqualTo(200);
	}

	@Test
	void aBacklogOfWorkflowsBlocksNoOtherMethod() {
		add("order", 1000, 1000);
		add("refund", 1000, 1000);
		add("export", 1000, 1000);
		assertThat(List.of(running("order"), running("refund"), running("export"))).containsExactly(200, 8, 8);

		pass(1000 + COMMIT);

		assertThat(List.of(running("order"), running("refund"))).containsExactly(100, 100);
	}

	@Test
	void aRunThatIsEndedEarlyFreesItsSlotOnlyOnce() {
		add("export", 1, 1000);
		Ticket cancelled = this.running.get(0);
		add("export", 100, HOUR);

		this.dispatcher.end(cancelled);
		dispatch();
		assertThat(running("export")).isEqualTo(9);

		pass(2000);
		assertThat(running("export")).isEqualTo(8);
	}

	@Test
	void jobsOnlyNeedAThreadOnceTheWorkerStops() {
		add("export", 1000, HOUR);

		this.dispatcher.drain();

		assertThat(this.dispatcher.dispatch()).hasSize(200);
	}

	@Test
	void theRoomForThousandsOfThreadsOnlyGrowsWhileRunsMakeProgress() {
		this.dispatcher = new Dispatcher(8, 1, 10_000, JOBS, () -> 0);
		assertThat(this.dispatcher.room("order", 0).total()).isEqualTo(200);
		add("order", 1024, HOUR);
		assertThat(this.dispatcher.room("order", 0).total()).isEqualTo(2048);
		assertThat(this.dispatcher.room("order", 1017).total()).isEqualTo(200);
	}

	private void add(String method, int count, int duration) {
		IntStream.range(0, count).forEach((any) -> {
			int number = this.durations.size();
			Ticket run = new Ticket(method + number, number, method, this.now, 1000);
			this.durations.put(run, duration);
			this.dispatcher.add(run);
		});
		dispatch();
	}

	private void dispatch() {
		for (Ticket run : this.dispatcher.dispatch()) {
			long returns = this.now + this.durations.getOrDefault(run, 0);
			this.running.add(run);
			this.events.add(new Event(returns, () -> {
				this.running.remove(run);
				this.dispatcher.returned(run.method(), run.id());
			}));
			this.events.add(new Event(returns + COMMIT, () -> {
				this.ended.add(run);
				this.dispatcher.end(run);
			}));
		}
	}

	private void pass(int time) {
		long until = this.now + time;
		while (!this.events.isEmpty() && this.events.element().time() <= until) {
			Event next = this.events.remove();
			this.now = next.time();
			next.action().run();
			dispatch();
		}
		this.now = until;
	}

	private int running(String method) {
		return count(this.running, method);
	}

	private int ended(String method) {
		return count(this.ended, method);
	}

	private static int count(List<Ticket> runs, String method) {
		return (int) runs.stream().filter((run) -> run.method().equals(method)).count();
	}

	private record Event(long time, Runnable action) {
	}

}
