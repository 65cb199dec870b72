package io.omnipaxos.core.internal.dispatch;

import java.util.List;

import io.omnipaxos.core.Notice.MessageRefused;
import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StorageOp;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A log is distinguished from all others, even if the settings of the clusters are equal.
 */
class SameLogTests {

	private static final ClusterConfig CLUSTER = ClusterConfig.of(1, 1, 2, 3);

	private static final NodeId LEADER = new NodeId(3);

	private static final Ballot FIRST = new Ballot(1, 1, 0, LEADER);

	private static final Ballot SECOND = new Ballot(1, 2, 0, LEADER);

	private static final Entry ENTRY = new Entry.Command(new ProposalId(LEADER, 7, 1), Payload.ofText("first"));

	private static final long SAME = Lineage.identityOf(ENTRY);

	private static final long ANOTHER = SAME + 1;

	private final SingleReplica node = new SingleReplica(CLUSTER);

	@Test
	void takesNothingFromANodeThatHoldsAnotherLogAndGivesItNothing() {
		this.node.follow(FIRST, List.of(ENTRY), 1);
		this.node.sent.clear();

		hear(ANOTHER, new Prepare(SECOND, new LogPosition(FIRST, 9, 9)));
		hear(ANOTHER, new DecidedPiece(SECOND, 1, List.of(ENTRY), 9));

		assertThat(this.node.sent).isEmpty();
		assertThat(this.node.replica().status().promise()).isEqualTo(FIRST);
		assertThat(this.node.noticed(MessageRefused.class))
			.containsExactly(new MessageRefused(LEADER, "Prepare", MessageRefused.ANOTHER_LOG));
		assertThat(this.node.replica().status().peers()).filteredOn(PeerStatus::holdsAnotherLog)
			.extracting(PeerStatus::pid)
			.containsExactly(LEADER);
	}

	/** Otherwise, it would seem that no node answers. */
	@Test
	void tellsOfAPeerThatHoldsAnotherLogWhicheverConfigurationThatIsIn() {
		this.node.follow(FIRST, List.of(ENTRY), 1);
		this.node.sent.clear();

		for (int configuration : List.of(6, 7)) {
			this.node.replica()
				.onMessage(
						new Envelope(LEADER, SingleReplica.SELF, configuration, ANOTHER, new HeartbeatRequest(1, 1)));
			this.node.settle();
		}

		assertThat(this.node.sent).isEmpty();
		assertThat(this.node.noticed(MessageRefused.class)).hasSize(1);
		assertThat(this.node.replica().status().peers()).filteredOn(PeerStatus::holdsAnotherLog)
			.extracting(PeerStatus::pid)
			.containsExactly(LEADER);
	}

	@Test
	void saysWhichLogItHoldsOnceSomethingIsDecided() {
		this.node.follow(FIRST, List.of(ENTRY), 0);
		assertThat(this.node.sent).isNotEmpty().extracting(Envelope::log).containsOnly(0L);
		this.node.sent.clear();

		hear(0, new AcceptDecide(FIRST, 1, List.of(), 1));
		hear(SAME, new HeartbeatRequest(1, 1));

		assertThat(this.node.sent).isNotEmpty().extracting(Envelope::log).containsOnly(SAME);
		this.node.tick(20);
		assertThat(this.node.storage.load().lineage().log()).isEqualTo(SAME);
	}

	@Test
	void aNodeThatComesWithItsOwnStorageAgainIsTalkedToAgain() {
		this.node.follow(FIRST, List.of(ENTRY), 1);
		hear(ANOTHER, new HeartbeatRequest(1, 1));
		this.node.sent.clear();

		hear(SAME, new HeartbeatRequest(2, 1));

		assertThat(this.node.sent).hasSize(1);
		assertThat(this.node.replica().status().peers()).noneMatch(PeerStatus::holdsAnotherLog);
	}

	/** Its first entry was compacted by a version without identities. */
	@Test
	void anUnnamedLogIsNamedByANodeThatIsInStepAndKnowsIt() {
		SingleReplica unnamed = unnamed();
		unnamed.hear(3, new Prepare(SECOND, new LogPosition(FIRST, 1, 1)));
		hear(unnamed, 2, SAME, new HeartbeatRequest(1, 1));
		assertThat(unnamed.storage.load().lineage().log()).as("node 2 may hold any log").isZero();

		unnamed.replica().tryBecomeLeader();
		unnamed.settle();
		Ballot own = unnamed.replica().status().promise();
		unnamed.hear(2, new Promise(own, new LogPosition(FIRST, 1, 1)));
		hear(unnamed, 2, SAME, new Accepted(own, 1, 1, false));

		assertThat(unnamed.storage.load().lineage().log()).isEqualTo(SAME);
	}

	@Test
	void theLeaderNamesALogOnceAllNodesAreInStepAndNoneKnowsIt() {
		SingleReplica unnamed = unnamed();
		unnamed.replica().tryBecomeLeader();
		unnamed.settle();
		Ballot own = unnamed.replica().status().promise();
		unnamed.hear(2, new Promise(own, new LogPosition(FIRST, 1, 1)));
		hear(unnamed, 2, Lineage.UNNAMED, new Accepted(own, 1, 1, false));
		unnamed.tick(1);
		assertThat(unnamed.storage.load().lineage().log()).as("node 3 may know it").isZero();

		unnamed.hear(3, new Promise(own, new LogPosition(FIRST, 1, 1)));
		hear(unnamed, 3, Lineage.UNNAMED, new Accepted(own, 1, 1, false));
		unnamed.tick(1);

		long named = unnamed.storage.load().lineage().log();
		assertThat(Lineage.isIdentity(named)).isTrue();
		unnamed.restart();
		assertThat(unnamed.storage.load().lineage().log()).isEqualTo(named);
	}

	private static SingleReplica unnamed() {
		SingleReplica unnamed = new SingleReplica(CLUSTER);
		SessionTable sessions = SessionTable.of(List.of(ENTRY.id()));
		unnamed.storage.write(List.of(new StorageOp.SetPromise(FIRST), new StorageOp.SetAcceptedRound(FIRST),
				new StorageOp.Append(0, List.of(ENTRY)), new StorageOp.SetDecided(1, sessions),
				new StorageOp.Trim(1, sessions)));
		unnamed.restart();
		return unnamed;
	}

	private void hear(long log, Message message) {
		hear(this.node, LEADER.value(), log, message);
	}

	private static void hear(SingleReplica node, long from, long log, Message message) {
		node.replica()
			.onMessage(new Envelope(new NodeId(from), SingleReplica.SELF, CLUSTER.configurationId(), log, message));
		node.settle();
	}

}
