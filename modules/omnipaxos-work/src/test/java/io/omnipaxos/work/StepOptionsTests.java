package io.omnipaxos.work;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.support.internal.threads.Backoff;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Step;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Steps that fail, hang or are cancelled, and what operators see of them. */
class StepOptionsTests {

	private static final Shop shop = new Shop();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(shop);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void anExceptionThatIsNotRetriedIsKnownInEveryRun() {
		answer(cluster.work(0).start("declined", Shop::declined, "x"));
		cluster.await("declined", "go");
		answer(cluster.work(0).answer("declined", "go", true));

		assertThat(answer(cluster.work(0).result("declined", String.class)))
			.isEqualTo("java.util.concurrent.CompletionException true true false");
		assertThat(answer(cluster.work(1).steps("declined")))
			.extracting(StepStatus::name, StepStatus::state, StepStatus::attempts)
			.containsExactly(tuple("pay", State.FAILED, 1), tuple("go", State.DONE, 0));
	}

	@Test
	void aStepHasItsOwnPausesAndItsStatusNamesTheRootCause() {
		answer(cluster.work(0).start("paused", Shop::paused, "x"));
		assertThat(cluster.await("paused", State.STUCK).reason())
			.endsWith("IllegalStateException: not saved; caused by java.sql.SQLException: too short");
		answer(cluster.work(0).cancel("paused"));
	}

	@Test
	void pausesGrowAndVaryWithinTheirLimits() {
		Backoff pauses = new Backoff(Duration.ofSeconds(5), Duration.ofHours(1));
		assertThat(pauses(1, pauses)).allMatch((millis) -> millis >= 5000 && millis <= 6250).hasSizeGreaterThan(10);
		assertThat(pauses(3, pauses)).allMatch((millis) -> millis >= 20_000 && millis <= 25_000);
		assertThat(pauses(Integer.MAX_VALUE, pauses)).allMatch((millis) -> millis >= 2_880_000 && millis <= 3_600_000)
			.hasSizeGreaterThan(10);
	}

	private static List<Long> pauses(int attempt, Backoff pauses) {
		return IntStream.range(0, 100)
			.mapToObj((any) -> Step.failed(null, "", attempt, pauses).millis())
			.distinct()
			.toList();
	}

	@Test
	void aStepThatHangsIsInterruptedAndCountsAsFailed() {
		answer(cluster.work(0).start("hangs", Shop::hangs, "x"));
		assertThat(answer(cluster.work(0).result("hangs", Boolean.class))).isTrue();
		assertThat(answer(cluster.work(0).steps("hangs"))).singleElement().returns(2, StepStatus::attempts);
	}

	@Test
	@Tag("full")
	void aStepThatIgnoresItsTimeoutFailsAndDoesNotRunTwiceOnANode() {
		Shop alone = new Shop();
		try (WorkCluster own = new WorkCluster((node) -> (node == 0) ? List.of(alone) : List.of())) {
			answer(own.work(0).start("deaf", Shop::deaf, "x"));
			assertThat(own.await("deaf", State.FAILED).reason()).contains("is still running on this node");
			patiently().untilAsserted(() -> assertThat(alone.deaf).hasValue(1));
			alone.socket.release();
		}
	}

	@Test
	void cancelInterruptsAStepWithATimeoutBeforeItIsUndone() {
		answer(cluster.work(0).start("interrupted", Shop::interrupted, "x"));
		patiently().until(() -> shop.calls.contains("create"));
		answer(cluster.work(1).cancel("interrupted"));
		cluster.await("interrupted", State.CANCELLED);
		assertThat(shop.calls).containsSubsequence("create", "create ends", "delete");
	}

	@Test
	void noStepBeginsAfterAWorkWasCancelled() {
		answer(cluster.work(0).start("between", Shop::cancelsItself, "x"));
		cluster.await("between", State.CANCELLED);
		assertThat(shop.calls).doesNotContain("ship");
	}

	@Test
	@Tag("full")
	void aLongStepIsNamedAndThenStuckUntilItEnds() {
		answer(cluster.work(0).start("long", Shop::slow, "x"));
		assertThat(cluster.awaitStatus("long", (status) -> "pay".equals(status.step())).state())
			.isEqualTo(State.RUNNING);

		cluster.pass(Duration.ofMinutes(11));
		assertThat(cluster.await("long", State.STUCK).step()).isEqualTo("pay");
		assertThat(answer(cluster.work(0).list(State.STUCK, 10))).extracting(WorkStatus::id).contains("long");

		shop.bank.countDown();
		cluster.await("long", State.DONE);
		assertThat(answer(cluster.work(0).steps("long")).get(1).duration()).isGreaterThan(Duration.ofMillis(500));
	}

	@Test
	@Tag("full")
	void manyWorksAreListedInPagesAndRetriedWithTheStepsWhoseFailureTheyHaveCaught() {
		DurableWork work = cluster.work(0);
		List<String> ids = List.of("batch-1", "batch-2", "batch-3");
		ids.forEach((id) -> answer(work.start(id, Shop::apologises, id)));
		ids.forEach((id) -> cluster.await(id, State.FAILED));
		WorkFilter failed = WorkFilter.ALL.inState(State.FAILED).ofMethod("shop.apologises");
		assertThat(answer(work.list(failed, null, 2))).extracting(WorkStatus::id).containsExactly("batch-1", "batch-2");
		assertThat(answer(work.list(failed, "batch-2", 2))).extracting(WorkStatus::id).containsExactly("batch-3");
		assertThat(answer(work.list(failed.atStep("other"), null, 2))).isEmpty();

		shop.broken = false;
		assertThat(answer(work.retry(WorkFilter.ALL.withIdPrefix("batch-")))).isEqualTo(3);
		ids.forEach((id) -> cluster.await(id, State.DONE));
		assertThat(work.retry("batch-1")).as("a repetition").succeedsWithin(Patience.LIMIT);
	}

	@Test
	void aResultThatItsTypeCannotRestoreIsNotChangedAndItsStepIsNotRepeated() {
		answer(cluster.work(0).start("vague", Shop::vague, "x"));
		cluster.await("vague", "go");
		answer(cluster.work(0).answer("vague", "go", true));
		cluster.awaitStatus("vague", (status) -> String.valueOf(status.reason()).contains("TypeReference"));
		assertThat(shop.calls).containsOnlyOnce("find", "found UUID");
		answer(cluster.work(0).cancel("vague"));
	}

	@Test
	void noThreadLocalValuePassesToAnotherWork() {
		for (int i = 0; i < 6; i++) {
			answer(cluster.work(0).start("tenant-" + i, Shop::bill, "tenant " + i));
			assertThat(answer(cluster.work(0).result("tenant-" + i, String.class))).isEqualTo("null [null, null]");
		}
	}

	static class Shop {

		private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

		private static final Duration SHORT = Duration.ofMillis(1);

		final Queue<String> calls = new ConcurrentLinkedQueue<>();

		final CountDownLatch bank = new CountDownLatch(1);

		final Semaphore socket = new Semaphore(0);

		final AtomicInteger deaf = new AtomicInteger();

		volatile boolean broken = true;

		@Durable
		String declined(String argument, Steps steps) {
			try {
				steps.failOn(IOException.class).run("pay", (key) -> {
					throw new CompletionException(new Declined());
				});
				return "paid";
			}
			catch (StepFailedException ex) {
				steps.await("go", Boolean.class);
				return "%s %s %s %s".formatted(ex.causeClass(), ex.isCausedBy(Declined.class),
						ex.isCausedBy(IOException.class), ex.isCausedBy(SQLException.class));
			}
		}

		@Durable
		void paused(String argument, Steps steps) {
			steps.pauses(SHORT, Duration.ofMillis(200)).run("save", (key) -> {
				throw new IllegalStateException("not saved", new SQLException("too short"));
			});
		}

		@Durable
		boolean hangs(String argument, Steps steps) {
			try {
				steps.timeout(Duration.ofMillis(20))
					.attempts(2)
					.pauses(SHORT, SHORT)
					.run("call", (key) -> new CountDownLatch(1).await());
				return false;
			}
			catch (StepFailedException ex) {
				return ex.isCausedBy(TimeoutException.class);
			}
		}

		@Durable
		void deaf(String argument, Steps steps) {
			steps.timeout(Duration.ofMillis(20)).attempts(2).pauses(SHORT, SHORT).run("read", (key) -> {
				this.deaf.incrementAndGet();
				this.socket.acquireUninterruptibly();
			});
		}

		@Durable
		void interrupted(String argument, Steps steps) {
			steps.onCancel("delete", (key) -> this.calls.add("delete"));
			steps.timeout(Duration.ofDays(1)).run("create", (key) -> {
				this.calls.add("create");
				try {
					new CountDownLatch(1).await();
				}
				finally {
					this.calls.add("create ends");
				}
			});
		}

		@Durable
		void cancelsItself(String argument, Steps steps) {
			steps.run("pay", String.class, (key) -> key);
			IntStream.range(0, 3).forEach((node) -> answer(cluster.work(node).cancel(steps.id())));
			steps.run("ship", (key) -> this.calls.add("ship"));
		}

		@Durable
		void slow(String argument, Steps steps) {
			steps.run("reserve", String.class, (key) -> key);
			steps.run("pay", (key) -> this.bank.await());
		}

		@Durable
		void apologises(String argument, Steps steps) {
			try {
				steps.attempts(1).run("ship", (key) -> {
					if (this.broken) {
						throw new IllegalStateException("closed");
					}
				});
			}
			catch (StepFailedException ex) {
				steps.run("mail", String.class, (key) -> key);
				throw new IllegalStateException("Not shipped: " + ex.getMessage());
			}
		}

		@Durable
		void vague(String argument, Steps steps) {
			List<?> ids = steps.run("find", List.class, (key) -> {
				this.calls.add("find");
				return List.of(UUID.randomUUID());
			});
			this.calls.add("found " + ids.get(0).getClass().getSimpleName());
			steps.await("go", Boolean.class);
		}

		/** Forgets to remove its tenant. */
		@Durable
		String bill(String tenant, Steps steps) {
			String found = TENANT.get();
			TENANT.set(tenant);
			return found + " " + steps.all(List.of(1, 2),
					(month) -> steps.run("bill " + month, String.class, (key) -> TENANT.get()));
		}

	}

	static class Declined extends IOException {

		private static final long serialVersionUID = 1L;

	}

}
