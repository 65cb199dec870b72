package io.omnipaxos.work.internal.state;

import java.util.stream.LongStream;

import io.omnipaxos.test.internal.Effort;
import io.omnipaxos.work.internal.state.Moves.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Seeded histories of {@link Moves}. */
@Tag("seeded")
class MovesTests {

	private static final int SEEDS = Effort.times(12);

	@Test
	void nothingIsLostOvertakenOrStartedTwice() {
		int returns = 0;
		for (long seed = 0; seed < SEEDS; seed++) {
			Moves moves = new Moves(seed, null);
			assertThatCode(moves::live).as("seed %s", seed).doesNotThrowAnyException();
			returns += moves.returns;
		}
		assertThat(returns).isGreaterThan(5 * SEEDS);
	}

	@ParameterizedTest
	@EnumSource
	void eachRuleIsNeeded(Rule rule) {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> LongStream.range(0, 200).forEach((seed) -> new Moves(seed, rule).live()));
	}

}
