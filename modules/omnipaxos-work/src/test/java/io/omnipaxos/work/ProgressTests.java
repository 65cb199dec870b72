package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Values that works publish before their end. */
class ProgressTests {

	private static final Reporters reporters = new Reporters();

	private static WorkCluster cluster;

	private static DurableWork work;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(reporters);
		work = cluster.work(0);
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void aValueIsSeenEverywhereDuringTheNextStepAndAfterTheEnd() {
		answer(work.start("slow", Reporters::slow, "x"));
		assertThat(answer(cluster.work(1).awaitProgress("slow", "stage", String.class))).isEqualTo("begun");
		assertThat(answer(cluster.work(2).progress("slow", "other", String.class))).isEmpty();
		CompletableFuture<String> never = work.awaitProgress("slow", "other", String.class);

		reporters.free.countDown();

		assertThatThrownBy(() -> answer(never)).hasCauseInstanceOf(WorkFailedException.class)
			.hasMessageContaining("it is done");
		assertThat(answer(cluster.work(2).progress("slow", "stage", String.class))).contains("ended");
	}

	@Test
	void aRetryThatTakesAnotherPathReplacesTheValue() {
		answer(work.start("paid", Reporters::pay, "x"));
		cluster.await("paid", State.FAILED);
		assertThat(answer(work.progress("paid", "stage", String.class))).contains("declined");

		answer(work.retry("paid"));
		assertThat(answer(work.awaitProgress("paid", "stage", String.class, "paid"::equals))).isEqualTo("paid");
	}

	@Test
	void mapsAndListsCanBePublished() {
		answer(work.start("many", Reporters::many, "x"));
		assertThat((Object) answer(work.awaitProgress("many", "map", Map.class))).isEqualTo(Map.of("x", 1));
		assertThat(answer(work.awaitProgress("many", "list", String[].class))).containsExactly("x");
	}

	@Test
	void aValueThatIsTooLongFailsTheWork() {
		answer(work.start("long", Reporters::tooLong, "x"));
		assertThat(cluster.await("long", State.FAILED).reason()).contains("'text' can't be published");
	}

	static class Reporters {

		final CountDownLatch free = new CountDownLatch(1);

		final AtomicBoolean declines = new AtomicBoolean(true);

		@Durable
		void slow(String argument, Steps steps) {
			steps.within("limit", Duration.ofDays(1), () -> {
				steps.publish("stage", "begun");
				steps.run("work", (key) -> this.free.await());
				return true;
			});
			steps.publish("stage", "ended");
		}

		@Durable
		void pay(String argument, Steps steps) {
			try {
				steps.attempts(1).run("pay", (key) -> {
					if (this.declines.getAndSet(false)) {
						throw new IllegalStateException("Declined");
					}
				});
				steps.publish("stage", "paid");
			}
			catch (StepFailedException ex) {
				steps.publish("stage", "declined");
				throw ex;
			}
		}

		@Durable
		void many(String argument, Steps steps) {
			steps.publish("map", Map.of(argument, 1));
			steps.publish("list", List.of(argument));
		}

		@Durable
		void tooLong(String argument, Steps steps) {
			steps.publish("text", argument.repeat(5 << 20));
		}

	}

}
