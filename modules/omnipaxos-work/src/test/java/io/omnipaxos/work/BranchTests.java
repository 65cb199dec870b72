package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Limits;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Works that do several things at the same time, and are cancelled meanwhile. */
class BranchTests {

	private static final Branches branches = new Branches();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(branches);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void whatIsAwaitedIsKnownWhileAnotherBranchRuns() {
		DurableWork work = cluster.work(0);
		answer(work.start("slow", Branches::slow, "x"));
		Awaitility.await().until(() -> "answer".equals(answer(work.status("slow")).orElseThrow().step()));
		branches.end.countDown();
		answer(work.answer("slow", "answer", "y"));
		assertThat(answer(work.result("slow", String.class))).isNull();
	}

	/** The other branch waits for an answer that nobody gives any more. */
	@Test
	void aWorkIsUndoneThoughItIsCancelledWhileItsLastBranchRuns() {
		DurableWork work = cluster.work(0);
		answer(work.start("late", Branches::cancelledLate, "late"));
		Awaitility.await().until(() -> answer(work.status("late")).orElseThrow().state() == State.CANCELLED);
	}

	@Test
	@Tag("full")
	void aStepWithAResultUndoesTheWorkOnce() {
		DurableWork work = cluster.work(0);
		answer(work.start("refunded", Branches::refunded, "x"));
		Awaitility.await().until(() -> answer(work.status("refunded")).orElseThrow().state() == State.WAITING);
		answer(work.cancel("refunded"));
		Awaitility.await().until(() -> answer(work.status("refunded")).orElseThrow().state() == State.CANCELLED);
	}

	@Test
	void aRetryRunsAllStepsThatFailedAtTheSameTime() {
		DurableWork work = cluster.work(0);
		answer(work.start("parts", Branches::parts, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("parts", String.class)));
		branches.partsBroken = false;
		answer(work.retry("parts"));
		assertThat((Object) answer(work.result("parts", List.class))).isEqualTo(List.of(1L, 2L, 3L));
	}

	/** What it waits for is larger than one entry may be. */
	@Test
	@Tag("full")
	void aWorkWaitsForThousandsOfAnswersAtTheSameTime() {
		DurableWork work = cluster.work(0);
		answer(work.start("many", Branches::many, "x"));
		assertThat(awaitThousandsOfSteps("many").state()).isEqualTo(State.WAITING);
	}

	@Test
	@Tag("full")
	void aWorkThatHasTooManyStepsRunsNoFurtherOneAndCanBeUndone() {
		answer(cluster.work(0).start("full", Branches::full, Limits.DEFAULT.steps() + 10));
		assertThat(awaitThousandsOfSteps("full").reason()).isEqualTo(Limits.DEFAULT.tooManySteps());
		assertThat(branches.mails.get()).isLessThanOrEqualTo(Limits.DEFAULT.steps());

		answer(cluster.work(0).cancel("full"));
		assertThat(awaitThousandsOfSteps("full").state()).isEqualTo(State.CANCELLED);
		assertThat(branches.refunds).hasValue(2);
	}

	/** Each look at the status reads all steps, and delays the next ones. */
	private static WorkStatus awaitThousandsOfSteps(String id) {
		return Awaitility.await()
			.atMost(Duration.ofMinutes(5))
			.pollInterval(Duration.ofMillis(250))
			.until(() -> cluster.work(0).status(id).join().orElseThrow(), (status) -> status.state() != State.RUNNING);
	}

	static class Branches {

		final AtomicInteger mails = new AtomicInteger();

		final AtomicInteger refunds = new AtomicInteger();

		final CountDownLatch end = new CountDownLatch(1);

		volatile boolean partsBroken = true;

		@Durable
		void full(Integer customers, Steps steps) {
			steps.onCancel("release", (key) -> this.refunds.incrementAndGet());
			steps.onCancel("refund", (key) -> this.refunds.incrementAndGet());
			for (int from = 0; from < customers; from += 500) {
				steps.all(IntStream.range(from, from + 500).boxed().toList(),
						(customer) -> steps.run("mail " + customer, int.class, (key) -> this.mails.incrementAndGet()));
			}
		}

		@Durable
		void slow(String argument, Steps steps) {
			steps.all(() -> steps.await("answer", String.class), () -> steps.run("slow", (key) -> this.end.await()));
		}

		@Durable
		void cancelledLate(String id, Steps steps) {
			steps.all(() -> steps.await("answer", String.class),
					() -> steps.run("cancel", (key) -> answer(cluster.work(0).cancel(id))));
		}

		@Durable
		void refunded(String argument, Steps steps) {
			steps.onCancel("refund", (key) -> {
				throw new IllegalStateException("It was refunded before");
			});
			steps.run("refund", String.class, (key) -> "refunded");
			steps.await("answer", String.class);
		}

		@Durable
		List<Long> parts(String argument, Steps steps) {
			return steps.all(List.of(1L, 2L, 3L), (part) -> steps.attempts(1).run("part " + part, Long.class, (key) -> {
				if (this.partsBroken) {
					throw new IllegalStateException("it is broken");
				}
				return part;
			}));
		}

		@Durable
		void many(String argument, Steps steps) {
			steps.all(IntStream.range(0, 3500).boxed().toList(),
					(part) -> steps.await("€".repeat(95) + part, String.class));
		}

	}

}
