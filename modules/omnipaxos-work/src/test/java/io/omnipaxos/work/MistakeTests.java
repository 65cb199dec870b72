package io.omnipaxos.work;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Methods that are wrong, and works that have to say so. */
class MistakeTests {

	private static final Mistakes mistakes = new Mistakes();

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(mistakes);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void aStepThatIsDoneDoesNotRunAgainThoughAnExceptionNamesIt() {
		DurableWork work = cluster.work(0);
		answer(work.start("declined", Mistakes::declined, "x"));
		for (int i = 0; i < 2; i++) {
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> answer(work.result("declined", String.class)))
				.withMessageContaining("the card was declined");
			answer(work.retry("declined"));
		}
		assertThat(mistakes.payments).hasValue(1);
	}

	@Test
	void aStepInAStepFailsAtOnce() {
		DurableWork work = cluster.work(0);
		answer(work.start("nested", Mistakes::nested, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("nested", String.class)))
			.withMessageContaining("The step 'outer' calls 'inner', but a step can't have steps.");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> mistakes.nested("x", new TestSteps()))
			.withMessageContaining("The step 'outer' calls 'inner'");

		answer(work.start("thread", Mistakes::otherThread, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("thread", String.class)))
			.withMessageContaining("'inner' was called by another thread than the method's.");
	}

	@Test
	void aWorkFailsIfItsMethodHidesThatAnotherThreadHasCalledAStep() {
		DurableWork work = cluster.work(0);
		answer(work.start("hidden", Mistakes::hiddenThread, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("hidden", String.class)))
			.withMessageContaining("'mail' was called by another thread than the method's.");
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> {
			TestSteps steps = new TestSteps();
			CompletableFuture.runAsync(() -> mistakes.declined("x", steps)).join();
		}).withMessageContaining("'pay' was called by another thread than the method's.");
	}

	@Test
	void aWorkFailsThoughItsExceptionHasNoText() {
		DurableWork work = cluster.work(0);
		answer(work.start("textless", Mistakes::textless, "x"));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(work.result("textless", String.class)))
			.withMessageContaining("has no result: java.lang.StackOverflowError");
	}

	/** Otherwise, only an operator who cancels the work would notice that. */
	@ParameterizedTest
	@ValueSource(strings = { "addedFirst", "addedLast", "addedMeanwhile" })
	void anAnswerAndAStepForACancelledWorkNeedDifferentNames(String method) {
		DurableWork work = cluster.work(0);
		answer(work.start(method, "mistakes." + method, "x"));
		answer(work.answer(method, "delivery", "y"));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> answer(work.result(method, String.class)))
			.withMessageContaining(
					"The method waits for 'delivery', and a step for a cancelled workflow has this name, too");
	}

	@Test
	void aUnitTestNoticesThatAnAnswerAndAStepForACancelledWorkHaveOneName() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> mistakes.addedLast("x", new TestSteps().answer("delivery", "y")))
			.withMessageContaining("The method waits for 'delivery'");
	}

	static class Mistakes {

		final AtomicInteger payments = new AtomicInteger();

		@Durable
		void declined(String argument, Steps steps) {
			steps.run("pay", (key) -> this.payments.incrementAndGet());
			throw new StepFailedException("pay", "the card was declined");
		}

		@Durable
		void nested(String argument, Steps steps) {
			steps.run("outer", (key) -> steps.run("inner", (other) -> {
			}));
		}

		@Durable
		void otherThread(String argument, Steps steps) {
			steps.run("outer", (key) -> CompletableFuture.runAsync(() -> steps.sleep("inner", Duration.ZERO)).join());
		}

		@Durable
		void hiddenThread(String argument, Steps steps) {
			CompletableFuture.runAsync(() -> steps.run("mail", (key) -> {
			})).exceptionally((failure) -> null).join();
		}

		@Durable
		void textless(String argument, Steps steps) {
			throw new IllegalStateException() {

				@Override
				public String toString() {
					return toString();
				}

			};
		}

		@Durable
		void addedFirst(String argument, Steps steps) {
			steps.onCancel("delivery", (key) -> {
			});
			steps.await("delivery", String.class);
		}

		@Durable
		void addedLast(String argument, Steps steps) {
			steps.await("delivery", String.class);
			steps.onCancel("delivery", (key) -> {
			});
		}

		@Durable
		void addedMeanwhile(String argument, Steps steps) {
			steps.all(() -> steps.await("delivery", String.class), () -> steps.onCancel("delivery", (key) -> {
			}));
		}

	}

}
