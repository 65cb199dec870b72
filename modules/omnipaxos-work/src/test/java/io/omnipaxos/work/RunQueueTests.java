package io.omnipaxos.work;

import java.time.InstantSource;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Which runs share a node. */
class RunQueueTests {

	private final Setup setup = new Setup(InstantSource.system());

	private final Queue<String> events = new ConcurrentLinkedQueue<>();

	private final Map<Long, CompletableFuture<Void>> ends = new ConcurrentHashMap<>();

	/** The node has lost its lock in an outage, and got the work again. */
	@Test
	void aRunWaitsForThatOfAnEarlierSession() {
		RunQueue earlier = queue();
		earlier.add(new Ticket("order", 1, "method", 0), false);
		patiently().until(() -> this.events.contains("1 begins"));
		earlier.close();
		RunQueue later = queue();
		later.add(new Ticket("order", 2, "method", 0), false);

		assertThatSecondWaitsForFirst(later);
	}

	@Test
	void worksThatMayCrashTheNodeRunOneAfterTheOther() {
		RunQueue queue = queue();
		queue.add(new Ticket("export", 1, "method", 0), true);
		queue.add(new Ticket("poison", 2, "method", 0), true);
		patiently().until(() -> this.events.contains("1 begins"));

		assertThatSecondWaitsForFirst(queue);
	}

	@Test
	void fewerJobsWaitForTheirEndsOnceAnotherMethodIsInUse() {
		JobLimit limit = new JobLimit(2);
		limit.begin(new Ticket("letter", 1, "newsletter", 0), true);
		assertThat(limit.allows("newsletter", 100)).isTrue();

		limit.begin(new Ticket("order", 2, "checkout", 0), false);

		assertThat(limit.allows("newsletter", 15)).isTrue();
		assertThat(limit.allows("newsletter", 16)).isFalse();
		assertThat(limit.allows("checkout", 100)).isTrue();
	}

	@Test
	void methodsShareEightJobsButEachGetsOne() {
		JobLimit limit = new JobLimit(2);
		for (int i = 0; i < 8; i++) {
			limit.begin(new Ticket("export " + i, i, "export", 0), true);
		}
		assertThat(limit.allows("mail", 0)).isTrue();

		limit.begin(new Ticket("receipt", 8, "mail", 0), true);
		assertThat(limit.allows("mail", 1)).isFalse();

		limit.end("export", (run) -> run.turn() < 2);
		assertThat(limit.allows("mail", 1)).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "1, 8", "2, 8", "3, 7", "4, 6", "20, 6" })
	void aBacklogLeavesRoomInTheDefaultPoolForOtherMethods(int methods, int places) {
		JobLimit limit = new JobLimit(methods);
		for (int i = 0; i < places; i++) {
			assertThat(limit.allows("export", i)).isTrue();
			limit.begin(new Ticket("export " + i, i, "export", 0), true);
		}

		assertThat(limit.allows("export", places)).isFalse();
	}

	private void assertThatSecondWaitsForFirst(RunQueue queue) {
		end(2).complete(null);
		end(3).complete(null);
		queue.add(new Ticket("other", 3, "method", 0), false);
		patiently().until(() -> this.events.contains("3 ends"));
		end(1).complete(null);
		queue.await();
		assertThat(this.events).containsExactly("1 begins", "3 begins", "3 ends", "1 ends", "2 begins", "2 ends");
	}

	private RunQueue queue() {
		return new RunQueue(this.setup, (run) -> {
			this.events.add(run.turn() + " begins");
			end(run.turn()).join();
			this.events.add(run.turn() + " ends");
		}, (run, failure) -> this.events.add(failure.toString()));
	}

	private CompletableFuture<Void> end(long turn) {
		return this.ends.computeIfAbsent(turn, (any) -> new CompletableFuture<>());
	}

}
