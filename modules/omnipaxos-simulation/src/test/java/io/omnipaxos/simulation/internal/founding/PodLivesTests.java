package io.omnipaxos.simulation.internal.founding;

import io.omnipaxos.simulation.Seeds;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances without numbers found one cluster, and keep it while they come and go. */
@Tag("full")
class PodLivesTests {

	@Test
	void nothingIsLostWhileInstancesComeAndGo() {
		live(false);
	}

	@Test
	void nothingIsLostOnDisks() {
		live(true);
	}

	@Test
	void aShortCutDoesNotEndTheWaitForASuccessor() {
		Seeds.live(1, (seed) -> {
			PodLife life = new PodLife(seed, false);
			String problem = life.live(List.of("cut before a successor"), 1);
			assertThat(problem).as("seed %d:\n%s", seed, String.join("\n", life.chronicle())).isNull();
		});
	}

	@Test
	void allFollowAnInstanceThatHasContinuedAlone() {
		Seeds.live(3, (seed) -> {
			LoneLife life = new LoneLife(seed);
			String problem = life.live();
			assertThat(problem).as("seed %d:\n%s", seed, String.join("\n", life.chronicle())).isNull();
		});
	}

	private static void live(boolean onDisks) {
		Seeds.live(2, (seed) -> {
			PodLife life = new PodLife(seed, onDisks);
			String problem = life.live();
			assertThat(problem).as("seed %d:\n%s", seed, String.join("\n", life.chronicle())).isNull();
		});
	}

}
