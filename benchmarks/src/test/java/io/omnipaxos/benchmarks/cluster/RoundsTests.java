package io.omnipaxos.benchmarks.cluster;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RoundsTests {

	@Test
	void theWorstFiveSecondsLieWithinOneRound() {
		Rounds rounds = new Rounds(List.of(List.of(60L, 60L, 60L, 60L, 0L, 0L), List.of(0L, 60L, 60L, 60L, 60L, 60L)));

		assertThat(rounds.worstFiveSeconds()).hasValue(36);
		assertThat(rounds.rates().getMin()).isEqualTo(40);
		assertThat(rounds.rates().getMax()).isEqualTo(50);
	}

	@Test
	void shortRoundsHaveNoWorstFiveSeconds() {
		assertThat(new Rounds(List.of(List.of(1L, 2L, 3L, 4L))).worstFiveSeconds()).isEmpty();
	}

	@Test
	void roundsRiseWhileTheLastOneClearlyBeatsAllOthers() {
		assertThat(new Rounds(List.of(List.of(100L))).isRising()).isTrue();
		assertThat(new Rounds(List.of(List.of(100L), List.of(110L))).isRising()).isTrue();
		assertThat(new Rounds(List.of(List.of(100L), List.of(50L), List.of(103L))).isRising()).isFalse();
	}

}
