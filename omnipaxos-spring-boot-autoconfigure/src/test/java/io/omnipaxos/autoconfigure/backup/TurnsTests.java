package io.omnipaxos.autoconfigure.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TurnsTests {

	private static final List<NodeId> VOTERS = List.of(new NodeId(3), new NodeId(1), new NodeId(2));

	private final Turns turns = new Turns(Duration.ofHours(1));

	@Test
	void votersTakeTurns() {
		assertThat(takers((voter) -> true)).containsExactly(1L, 2L, 3L, 1L);
	}

	@Test
	void theNextVoterStandsInForAnAbsentOne() {
		assertThat(takers((voter) -> voter.value() != 3)).containsExactly(1L, 2L, 1L, 1L);
	}

	private List<Long> takers(Predicate<NodeId> present) {
		return LongStream.range(0, 4)
			.mapToObj((hour) -> Instant.ofEpochSecond(3600 * hour + 3599))
			.map((time) -> this.turns.takerAt(time, VOTERS, present).orElseThrow().value())
			.toList();
	}

}
