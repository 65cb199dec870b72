package io.omnipaxos.node.state;

import io.omnipaxos.node.state.StateEntry.Origin;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The memory for nodes that may have waited for an answer is limited. */
class AnswersTests {

	private static final int CALLS = 1024;

	private final Answers answers = new Answers();

	@Test
	void answersToNodesThatAreGoneMakeRoomForOthers() {
		for (long pid = 1; pid <= 20; pid++) {
			call(pid, "x".repeat(1000));
		}

		assertThat(this.answers.capture().calls().stream().mapToLong((call) -> call.answer().length()).sum())
			.isLessThan(4_000_000);
		assertThat(this.answers.of(new Origin(1, 1, 1))).isNull();
		assertThat(this.answers.of(new Origin(20, 20, 1))).isNotNull();
	}

	@Test
	void nodesThatCallKeepTheirsHoweverLong() {
		for (int call = 1; call <= CALLS; call++) {
			for (long pid = 1; pid <= 5; pid++) {
				this.answers.keep(new Origin(pid, pid, call), "count", new Answer.Stored("x".repeat(1000)));
			}
		}

		assertThat(this.answers.capture().calls()).hasSize(5 * CALLS);
	}

	/** One after the other, like in snapshots. */
	@Test
	void nodesThatCallKeepTheirsAfterARestart() {
		for (long pid = 1; pid <= 3; pid++) {
			for (int call = 1; call <= CALLS; call++) {
				this.answers.restore(new Origin(pid, pid, call), "count", new Answer.Stored("x".repeat(1000)));
			}
		}
		this.answers.keep(new Origin(3, 3, CALLS + 1), "count", new Answer.Stored("y"));

		assertThat(this.answers.capture().calls()).hasSize(3 * CALLS);
	}

	@Test
	void shortOnesStayWhereNoRoomIsNeeded() {
		for (long pid = 1; pid <= 20; pid++) {
			call(pid, "x");
		}

		assertThat(this.answers.capture().calls()).hasSize(20 * CALLS);
		assertThat(this.answers.of(new Origin(1, 1, 1))).isEqualTo(new Answer.Stored("x"));
	}

	private void call(long pid, String answer) {
		for (int call = 1; call <= CALLS; call++) {
			this.answers.keep(new Origin(pid, pid, call), "count", new Answer.Stored(answer));
		}
	}

}
