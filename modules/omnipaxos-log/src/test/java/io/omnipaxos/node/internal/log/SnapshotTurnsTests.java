package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class SnapshotTurnsTests {

	private static final long EVERY = 50_000;

	private static final NodeId N1 = new NodeId(1);

	private static final NodeId N2 = new NodeId(2);

	private static final NodeId N3 = new NodeId(3);

	@Test
	void theLeaderIsTheLast() {
		List<NodeId> nodes = List.of(N1, N2, N3);
		assertThat(nodes).extracting((node) -> SnapshotTurns.place(node, nodes, N1)).containsExactly(2, 0, 1);
		assertThat(nodes).extracting((node) -> SnapshotTurns.place(node, nodes, null)).containsExactly(0, 1, 2);
	}

	/**
	 * Each one is slightly late, because it starts at a tick: the delays must not add up.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 5, 7 })
	void nodesTakeTheirSnapshotsApart(int nodes) {
		for (int stretch = 1; stretch < 100; stretch++) {
			long begin = stretch * EVERY;
			long[] due = IntStream.range(0, nodes)
				.mapToLong((place) -> SnapshotTurns.due(begin + EVERY * place / nodes + 500, EVERY, place, nodes))
				.toArray();
			for (int place = 0; place < nodes; place++) {
				assertThat(due[place]).isEqualTo(begin + EVERY + EVERY * place / nodes);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 5 })
	void noSnapshotIsLaterThanAtTwiceTheInterval(int nodes) {
		for (int place = 0; place < nodes; place++) {
			for (long last = 0; last < 3 * EVERY; last += 77) {
				assertThat(SnapshotTurns.due(last, EVERY, place, nodes) - last).isBetween(EVERY * 3 / 4, 2 * EVERY - 1);
			}
		}
	}

	@Test
	void aNodeThatIsAloneHasItsTurnAlways() {
		assertThat(SnapshotTurns.due(123, 100, 0, 1)).isEqualTo(223);
	}

}
