package io.omnipaxos.core;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A replica whose peers are lost permanently. */
class ContinuingAloneTests {

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final Membership ALONE = members(ClusterConfig.of(3, 1));

	private static final Ballot BALLOT = new Ballot(1, 1, 0, new NodeId(3));

	/** Enough ticks for an election. */
	private static final int ROUNDS = 20;

	private final SingleReplica node = new SingleReplica(FIRST);

	private static Membership members(ClusterConfig configuration) {
		return new Membership(configuration, Map.of(), Map.of(), true);
	}

	private static Entry entry(long seq, String text) {
		return new Entry.Command(new ProposalId(new NodeId(2), 5, seq), Payload.ofText(text));
	}

	private void continueAlone() {
		this.node.replica().continueAlone(ALONE);
		this.node.settle();
	}

	private void assertWorksAlone() {
		assertThat(this.node.replica().status().configuration()).isEqualTo(ALONE.configuration());
		ProposalId own = this.node.replica().append(Payload.ofText("own"));
		this.node.tick(ROUNDS);
		assertThat(this.node.noticed(Notice.Decided.class)).flatExtracting(Notice.Decided::entries)
			.contains(new Entry.Command(own, Payload.ofText("own")));
	}

	@Test
	void aFollowerKeepsWhatMayHaveBeenDecided() {
		this.node.follow(BALLOT, List.of(entry(1, "a"), entry(2, "b")), 1);

		continueAlone();

		assertThat(this.node.noticed(Notice.Decided.class)).flatExtracting(Notice.Decided::entries)
			.startsWith(entry(1, "a"), entry(2, "b"));
		assertWorksAlone();
		this.node.restart();
		assertThat(this.node.replica().status().configuration()).isEqualTo(ALONE.configuration());
	}

	@Test
	void itsOwnPendingProposalsAreDecidedOnce() {
		this.node.follow(BALLOT, List.of(), 0);
		ProposalId pending = this.node.replica().append(Payload.ofText("pending"));
		this.node.settle();

		continueAlone();

		assertThat(this.node.noticed(Notice.Decided.class)).flatExtracting(Notice.Decided::entries)
			.containsOnlyOnce(new Entry.Command(pending, Payload.ofText("pending")));
	}

	@Test
	void aChangeOfTheMembersThatWasNotDecidedIsOverridden() {
		Entry change = new Entry.StopSign(new ProposalId(new NodeId(3), 1, 1), members(ClusterConfig.of(2, 1, 2, 4)),
				Payload.EMPTY);
		this.node.follow(BALLOT, List.of(entry(1, "a"), change), 1);

		continueAlone();

		assertWorksAlone();
	}

	@Test
	void anEmptyLogContinues() {
		continueAlone();

		assertWorksAlone();
	}

	@Test
	void aNodeWithoutAVoteContinues() {
		SingleReplica learner = new SingleReplica(ClusterConfig.of(1, 2, 3, 4));
		learner.replica().continueAlone(ALONE);
		learner.settle();

		learner.tick(ROUNDS);

		assertThat(learner.replica().leader()).isEqualTo(SingleReplica.SELF);
	}

	@Test
	void otherNodesAreRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.node.replica().continueAlone(members(ClusterConfig.of(2, 1, 2))));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.node.replica().continueAlone(members(ClusterConfig.of(1, 1))));
	}

}
