package io.omnipaxos.simulation.internal.founding;

import io.omnipaxos.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Voters restart in memory, or from older copies of their disks. */
@Tag("full")
class ForgetfulLivesTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nothingIsLostThatARunningPeerCanNotice(boolean onDisks) {
		Seeds.live(3, (seed) -> {
			ForgetfulLife life = new ForgetfulLife(seed, onDisks, true);
			String problem = life.live();
			assertThat(problem).as("seed %d:\n%s", seed, String.join("\n", life.chronicle())).isNull();
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aWriteIsLostWithoutTheRule(boolean onDisks) {
		assertThat(new ForgetfulLife(1, onDisks, false).live()).isEqualTo(ForgetfulLife.LOSS);
	}

	@Test
	void anOlderCopyThatRestartsDoesNotRepeatItsPromiseBeforeThePeerHasAnswered() {
		assertThat(new ForgetfulLife(107, true, true).live()).isNull();
	}

	@Test
	void aLossIsReportedAlthoughItsWitnessStopsBeforeTheOthersHaveCompared() {
		assertThat(new ForgetfulLife(106, true, true).live()).isNull();
	}

}
