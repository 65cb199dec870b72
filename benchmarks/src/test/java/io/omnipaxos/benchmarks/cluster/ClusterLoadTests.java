package io.omnipaxos.benchmarks.cluster;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ClusterLoadTests {

	@Test
	void dividesRequestsEvenlyAmongTheNodes() {
		assertThat(ClusterLoad.turns(64, 3)).containsExactly(List.of(21, 21, 22));
		assertThat(ClusterLoad.turns(64, 1)).containsExactly(List.of(64));
	}

	@Test
	void letsNodesTakeTurnsIfThereAreFewerRequests() {
		assertThat(ClusterLoad.turns(1, 3)).containsExactlyInAnyOrder(List.of(1, 0, 0), List.of(0, 1, 0),
				List.of(0, 0, 1));
	}

}
