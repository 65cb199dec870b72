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

/** A change of members that a leader makes ahead of the pending proposals. */
class ChangingMembersNowTests {

	/** Enough ticks for an election. */
	private static final int ROUNDS = 20;

	private static Membership members(ClusterConfig configuration) {
		return new Membership(configuration, Map.of(), Map.of(), true);
	}

	private static SingleReplica leader() {
		SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1));
		node.tick(ROUNDS);
		return node;
	}

	private static void change(SingleReplica node, int configurationId) {
		node.replica().changeMembersNow(members(ClusterConfig.of(configurationId, 1)));
		node.tick(ROUNDS);
	}

	private static List<Entry> decided(SingleReplica node) {
		return node.noticed(Notice.Decided.class).stream().flatMap((notice) -> notice.entries().stream()).toList();
	}

	@Test
	void aFullLogChangesItsMembersAndKeepsItsPendingProposals() {
		SingleReplica node = leader();
		node.disk.full = true;
		ProposalId pending = node.replica().append(Payload.ofText("pending"));

		change(node, 2);
		change(node, 3);

		assertThat(node.replica().status().configuration().configurationId()).isEqualTo(3);
		assertThat(decided(node)).as("each change, and the proof that its members decide")
			.hasSize(4)
			.hasOnlyElementsOfType(Entry.StopSign.class);
		node.disk.full = false;
		node.tick(ROUNDS);
		assertThat(decided(node)).containsOnlyOnce(new Entry.Command(pending, Payload.ofText("pending")));
	}

	@Test
	void theSecondOfTwoChangesHasNoEffect() {
		SingleReplica node = leader();

		node.replica().changeMembersNow(members(ClusterConfig.of(2, 1)));
		node.replica().changeMembersNow(members(ClusterConfig.of(2, 1, 2)));
		node.tick(ROUNDS);

		assertThat(node.replica().status().configuration()).isEqualTo(ClusterConfig.of(2, 1));
	}

	@Test
	void aFollowerProposesNothing() {
		SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3));
		node.follow(new Ballot(1, 1, 0, new NodeId(3)), List.of(), 0);

		change(node, 2);

		assertThat(node.replica().status().pending()).isZero();
		assertThat(node.replica().indexes().accepted()).isZero();
	}

	/** The first entry is the identity of a log. */
	@Test
	void logsThatBeginWithSuchAChangeDiffer() {
		SingleReplica one = leader();
		SingleReplica other = leader();
		other.restart();
		other.tick(ROUNDS);

		change(one, 2);
		change(other, 2);

		assertThat(one.replica().logId()).isNotZero().isNotEqualTo(other.replica().logId());
	}

}
