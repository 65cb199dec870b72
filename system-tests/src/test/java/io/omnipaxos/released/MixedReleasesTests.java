package io.omnipaxos.released;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * The protocol works next to that of the previous release. The system property
 * {@code omnipaxos.mixed.seeds} sets the number of histories.
 */
@Tag("full")
@NeedsPreviousRelease
class MixedReleasesTests {

	@Test
	void readsAreLinearizableOverLeaderChangesStopSignsAndFlexibleQuorums() throws IOException {
		Set<String> seen = new HashSet<>();
		try (PreviousCore previous = new PreviousCore()) {
			for (long seed = 0; seed < Effort.times(40); seed++) {
				assertThatNoException().as("seed %s", seed)
					.isThrownBy(new MixedCluster(seed, previous, seen::add)::run);
			}
		}

		assertThat(seen).containsExactlyInAnyOrder("vote to an old node", "vote to a new node",
				"request of a follower to an old node", "snapshot for an old node", "snapshot for a new node",
				"stop-sign");
	}

}
