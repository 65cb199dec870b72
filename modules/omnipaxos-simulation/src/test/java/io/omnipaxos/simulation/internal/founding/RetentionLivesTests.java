package io.omnipaxos.simulation.internal.founding;

import io.omnipaxos.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@Tag("seeded")
class RetentionLivesTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aClientThatChangesNodesMissesOnlyWhatHasExpired(boolean onDisks) {
		Seeds.live(2, (seed) -> {
			RetentionLife life = new RetentionLife(seed, onDisks);
			String problem = life.live();
			assertThat(problem).as("seed %d:\n%s", seed, String.join("\n", life.chronicle())).isNull();
		});
	}

}
