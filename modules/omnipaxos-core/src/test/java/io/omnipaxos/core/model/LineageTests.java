package io.omnipaxos.core.model;

import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LineageTests {

	private static final NodeId SELF = new NodeId(1);

	/** The second configuration could not start, and the log continued in the third. */
	@Test
	void aSkippedConfigurationHidesNotThatTheNextOneWasLeft() {
		Lineage lineage = new Lineage(7, null, 0)
			.with(stopSign(1, ClusterConfig.of(2, 1, 4, 5), false), 9, ClusterConfig.of(1, 1, 2, 3), Ballot.NONE)
			.with(stopSign(2, ClusterConfig.of(4, 1, 2, 6), true), 19, ClusterConfig.of(3, 1, 2, 3), Ballot.NONE);

		assertThat(lineage.hasLeft(3)).isTrue();
		assertThat(lineage.former(3)).isNotNull().satisfies((left) -> {
			assertThat(left.end()).isEqualTo(20);
			assertThat(left.promise()).isEqualTo(Ballot.beginning(4));
		});
		assertThat(lineage.hasLeft(4)).isFalse();
	}

	/** Lineages of earlier releases only have the last end before a restart. */
	@Test
	void anEndIsOnlyToldIfNoOtherMayComeBeforeIt() {
		Membership third = new Membership(ClusterConfig.of(3, 1, 2, 3), Map.of());
		Lineage ofAnEarlierRelease = new Lineage(7, third, 30);

		assertThat(ofAnEarlierRelease.former(2)).isNotNull().extracting(Former::end).isEqualTo(30L);
		assertThat(ofAnEarlierRelease.hasLeft(1)).isFalse();
	}

	/**
	 * It was started in the second configuration, and does not know who was in the first.
	 */
	@Test
	void aNodeThatCameLaterKnowsWhenTheConfigurationBeforeHadEnded() {
		ClusterConfig second = ClusterConfig.of(2, 1, 2, 3);
		Lineage lineage = Lineage.UNKNOWN.with(stopSign(1, second, false), 9, second, Ballot.NONE)
			.with(stopSign(2, ClusterConfig.of(3, 1, 2, 3), false), 19, second, Ballot.NONE);

		assertThat(lineage.former(1)).isNotNull().extracting(Former::end).isEqualTo(10L);
		assertThat(lineage.formerAt(9)).isNull();
		assertThat(lineage.below(9).latest()).isNull();
		assertThat(lineage.formerAt(10)).isEqualTo(lineage.former(2));
	}

	@Test
	void aNodeGetsNowhereWithoutTheRestartThatAnEndRequires() {
		ClusterConfig first = ClusterConfig.of(1, 1, 2, 3);
		Lineage lineage = Lineage.UNKNOWN.with(stopSign(1, ClusterConfig.of(2, 1, 2, 3), false), 9, first, Ballot.NONE)
			.with(stopSign(2, ClusterConfig.of(3, 1, 2, 3), true), 19, first, Ballot.NONE);

		assertThat(lineage.isReachedFrom(1)).isFalse();
		assertThat(lineage.isReachedFrom(2)).isTrue();
		assertThat(lineage.below(9).isReachedFrom(1)).isTrue();
	}

	private static Entry.StopSign stopSign(long number, ClusterConfig next, boolean goesOn) {
		return new Entry.StopSign(new ProposalId(SELF, 1, number), new Membership(next, Map.of(), Map.of(), goesOn),
				Payload.EMPTY);
	}

}
