package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;

import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** No option is ignored, on a node or in a unit test. */
class OptionCheckTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(new Mistakes());
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "await, timeout", "next, timeout", "call, attempts", "sleep, inTransaction", "all, timeout",
			"run, perSecond" })
	void anOptionThatDoesNotApplyIsRefusedBeforeTheStep(String call, String option) {
		String refusal = "steps.%s(...) has no effect".formatted(option);
		answer(cluster.work(0).start(call, Mistakes::ignore, call));
		assertThat(cluster.await(call, State.FAILED).reason()).startsWith(refusal);
		assertThat(answer(cluster.work(0).steps(call))).extracting(StepStatus::name).containsExactly("first");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> new Mistakes().ignore(call, new TestSteps()))
			.withMessageStartingWith(refusal);
	}

	@Test
	void stepsWithOptionsCanBeKeptAndUsedForEverything() {
		answer(cluster.work(0).start("kept", Mistakes::keep, "x"));
		assertThat(answer(cluster.work(0).result("kept", int.class))).isEqualTo(2);
		assertThat(new Mistakes().keep("x", new TestSteps())).isEqualTo(2);
	}

	static class Mistakes {

		@Durable
		void ignore(String call, Steps steps) {
			steps.timeout(Duration.ofHours(1)).run("first", String.class, (key) -> key);
			switch (call) {
				case "await" -> steps.timeout(SECOND).await("answer", String.class);
				case "next" -> steps.timeout(SECOND).next("message", String.class);
				case "call" -> steps.attempts(3).call("child", Mistakes::keep, "x", int.class);
				case "sleep" -> steps.inTransaction().sleep("nap", SECOND);
				case "all" -> steps.timeout(SECOND).all(() -> steps.run("part", String.class, (key) -> key));
				default -> steps.perSecond(5).run("step", String.class, (key) -> key);
			}
		}

		@Durable
		int keep(String argument, Steps steps) {
			Steps careful = steps.attempts(3).atOnce(1);
			int parts = careful.all(List.of("a", "b"), (part) -> careful.run(part, String.class, (key) -> key)).size();
			careful.run("last", String.class, (key) -> key);
			careful.sleep("nap", Duration.ZERO);
			return parts;
		}

	}

}
