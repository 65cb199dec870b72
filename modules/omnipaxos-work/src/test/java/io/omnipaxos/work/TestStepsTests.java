package io.omnipaxos.work;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Steps of unit tests behave as those on nodes. */
class TestStepsTests {

	private final TestSteps steps = new TestSteps();

	private final AtomicInteger calls = new AtomicInteger();

	@Test
	void aStepIsRunAgainAsOftenAsItsAttemptsAllow() {
		assertThat(this.steps.run("first", int.class, (key) -> succeedAt(3))).isEqualTo(3);
		assertThatExceptionOfType(StepFailedException.class)
			.isThrownBy(() -> this.steps.attempts(2).run("second", int.class, (key) -> succeedAt(6)));
		assertThat(this.calls).hasValue(5);
		assertThat(this.steps.names()).containsExactly("first", "second");
	}

	@Test
	void aStepThatNeverSucceedsHasNoResult() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> this.steps.run("never", int.class, (key) -> succeedAt(Integer.MAX_VALUE)))
			.withMessageContaining("The step 'never' has no limit of attempts");
	}

	@Test
	void allBranchesRunThoughOneFails() {
		assertThatExceptionOfType(StepFailedException.class).isThrownBy(() -> this.steps.all(List.of("a", "b"),
				(name) -> this.steps.attempts(1).run(name, int.class, (key) -> succeedAt(2))));
		assertThat(this.steps.names()).containsExactly("a", "b");
	}

	@Test
	void aFailedStepRunsAgainWhenTheWorkIsCancelledAndADoneOneDoesNot() {
		StepAction step = (key) -> succeedAt(2);
		this.steps.onCancel("done", step);
		this.steps.onCancel("failed", step);
		assertThatExceptionOfType(StepFailedException.class)
			.isThrownBy(() -> this.steps.attempts(1).run("failed", step));
		this.steps.run("done", step);
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> this.steps.onCancel("done", step))
			.withMessage("Two steps for a cancelled workflow are called 'done'");
		this.steps.cancel();
		assertThat(this.calls).hasValue(3);
	}

	/** Half of an emoji would be stored as a question mark, and the step run again. */
	@ParameterizedTest
	@ValueSource(strings = { "", "mail \ud83d" })
	void aNameThatNodesRefuseIsRefused(String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.steps.run(name, (key) -> {
		}));
	}

	@Test
	void messagesChildrenAndChangesComeFromTheTest() {
		this.steps.withId("order-17")
			.send("scan", null)
			.send("scan", 5)
			.answer("quote", 42)
			.answer("offer", new IllegalStateException("none"))
			.past("fraud check");
		assertThat(this.steps.attempts(1).id()).isEqualTo("order-17");
		assertThat(this.steps.next("scan", Integer.class, Duration.ofDays(1))).isEmpty();
		assertThat(this.steps.next("scan", Integer.class)).isEqualTo(5);
		assertThat(this.steps.call("quote", "quotes.find", "book", int.class)).isEqualTo(42);
		assertThatExceptionOfType(StepFailedException.class)
			.isThrownBy(() -> this.steps.call("offer", "quotes.find", "book", int.class))
			.matches((failure) -> failure.isCausedBy(IllegalStateException.class));
		assertThat(this.steps.added("fraud check")).isFalse();
		assertThat(this.steps.names()).containsExactly("scan#1", "scan#2", "quote", "offer");
	}

	@Test
	void anExceptionThatIsNotRetriedEndsItsStep() {
		assertThatExceptionOfType(StepFailedException.class)
			.isThrownBy(() -> this.steps.failOn(RuntimeException.class).run("pay", int.class, (key) -> succeedAt(2)));
		assertThat(this.calls).hasValue(1);
	}

	private int succeedAt(int call) {
		if (this.calls.incrementAndGet() < call) {
			throw new IllegalStateException("not yet");
		}
		return this.calls.get();
	}

}
