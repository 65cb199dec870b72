package io.omnipaxos.node.internal.shared;

import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.support.internal.shared.Instance;

import static org.assertj.core.api.Assertions.assertThat;

class AbsencesTests {

	private static final NodeId OTHER = new NodeId(3);

	private final Absences missed = Absences.NONE.next(Set.of(OTHER), 5000);

	@Test
	void anInstanceHasEndedAfterHalfASecondWithoutAConnection() {
		assertThat(this.missed.next(Set.of(OTHER), 5499).hasEnded(renewedAt(4000))).isFalse();
		assertThat(this.missed.next(Set.of(OTHER), 5500).hasEnded(renewedAt(4000))).isTrue();
	}

	@Test
	void aConnectionInBetweenBeginsThatTimeAgain() {
		assertThat(this.missed.next(Set.of(), 5250).next(Set.of(OTHER), 5500).hasEnded(renewedAt(4000))).isFalse();
	}

	@Test
	void anInstanceThatRenewsItsRowLives() {
		assertThat(this.missed.next(Set.of(OTHER), 9000).hasEnded(renewedAt(6000))).isFalse();
	}

	private static Instance renewedAt(long time) {
		return new Instance(OTHER, "host", 0, time, time, Map.of());
	}

}
