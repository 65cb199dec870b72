package io.omnipaxos.spring.internal;

import java.util.List;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.spring.LocalCluster;
import io.omnipaxos.spring.internal.EmptyStartGuard.Origin;
import io.omnipaxos.spring.internal.PositionWatch.Finding;
import io.omnipaxos.spring.internal.PositionWatch.Objection;
import io.omnipaxos.spring.internal.PositionWatch.Sign;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A new projection asks whether it may start over while the node is starting. */
class EmptyStartGuardTests {

	private static final EntryType<String> TEXTS = EntryType.of(String.class);

	@Test
	void theAnswerWaitsForAPositionThatIsNotComparedYet() {
		assertThat(allowsWritesIfTheSecondLookFinds(Sign.OWN)).isTrue();
		assertThat(allowsWritesIfTheSecondLookFinds(new Objection(new HealthReason(HealthCode.EMPTY_START, "found"))))
			.isFalse();
	}

	private static boolean allowsWritesIfTheSecondLookFinds(Finding finding) {
		try (LocalCluster cluster = new LocalCluster(TEXTS)) {
			OmniPaxosNode node = cluster.node(0);
			EmptyStartGuard guard = new EmptyStartGuard(node, new NodeHealth(node),
					new Origin(() -> "here", true, false, false));
			guard.start(List.of(new LatePosition(node.log(TEXTS), finding)));
			try {
				return guard.allowsWrites(node.log(TEXTS));
			}
			finally {
				guard.stop();
			}
		}
	}

	/** Unknown until the thread of the test has had one look. */
	private static final class LatePosition implements PositionWatch {

		private final Thread test = Thread.currentThread();

		private final ReplicatedLog<?> log;

		private final Finding finding;

		private boolean known;

		LatePosition(ReplicatedLog<?> log, Finding finding) {
			this.log = log;
			this.finding = finding;
		}

		@Override
		public ReplicatedLog<?> log() {
			return this.log;
		}

		@Override
		public Finding check(Finding before) {
			Finding found = this.known ? this.finding : Sign.UNKNOWN;
			this.known |= Thread.currentThread().equals(this.test);
			return found;
		}

		@Override
		public boolean forget() {
			return false;
		}

	}

}
