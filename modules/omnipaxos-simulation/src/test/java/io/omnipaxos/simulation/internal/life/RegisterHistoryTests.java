package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import io.omnipaxos.test.internal.linearizability.LinearizabilityChecker;
import io.omnipaxos.test.internal.linearizability.Operation;
import io.omnipaxos.test.internal.linearizability.RegisterModel;
import io.omnipaxos.test.internal.linearizability.RegisterModel.Action;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The check of the times has the same result as a search through all orders. */
class RegisterHistoryTests {

	@Test
	void judgesAsASearchDoes() {
		int linearizable = 0;
		int histories = 20_000;
		for (int seed = 0; seed < histories; seed++) {
			List<Operation<Action>> history = draw(new SplittableRandom(seed));
			boolean expected = LinearizabilityChecker.isLinearizable(history, RegisterModel::new);

			assertThat(RegisterHistory.isLinearizable(history)).as("%s", history).isEqualTo(expected);
			linearizable += expected ? 1 : 0;
		}
		assertThat(linearizable).isBetween(histories / 10, histories * 9 / 10);
	}

	/** Returns a few overlapping operations, some of which have no answer. */
	private static List<Operation<Action>> draw(SplittableRandom random) {
		List<Operation<Action>> history = new ArrayList<>();
		int writes = random.nextInt(1, 4);
		for (int value = 0; value < writes; value++) {
			history.add(at(random, new RegisterModel.Write(value), random.nextInt(4) == 0));
		}
		for (int reads = random.nextInt(1, 5); reads > 0; reads--) {
			int value = random.nextInt(-1, writes);
			history.add(at(random, new RegisterModel.Read((value < 0) ? null : value), false));
		}
		return history;
	}

	private static Operation<Action> at(SplittableRandom random, Action action, boolean unanswered) {
		long invoked = random.nextLong(20);
		return new Operation<>(invoked, unanswered ? Operation.NEVER : invoked + random.nextLong(10), action);
	}

}
