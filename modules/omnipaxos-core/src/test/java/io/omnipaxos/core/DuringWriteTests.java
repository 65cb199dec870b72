package io.omnipaxos.core;

import java.util.List;

import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.message.ReadMessage.ReadAck;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What node 1 does between {@code drain()} and {@code written()}. */
class DuringWriteTests {

	private static final Ballot OF_NODE_3 = new Ballot(1, 5, 0, new NodeId(3));

	private static final LogPosition EMPTY = new LogPosition(Ballot.NONE, 0, 0);

	private final SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3));

	private final OmniPaxos replica = this.node.replica();

	@Test
	void aLeaderReportsAndAnnouncesWhatIsConfirmedButNotWhatItStillWrites() {
		lead();
		this.replica.append(Payload.ofText("written"));
		this.node.settle();
		this.replica.append(Payload.ofText("in the write"));
		this.replica.drain();

		assertThat(duringWrite(2, new Accepted(ballot(), 2, 0, false))).isTrue();
		Effects effects = this.replica.drainDuringWrite();

		assertThat(decidedIn(effects)).isOne();
		assertThat(effects.writes()).isEmpty();
		assertThat(effects.messages()).extracting(Envelope::message)
			.containsExactly(new AcceptDecide(ballot(), 2, List.of(), 1));
	}

	@Test
	void aLeaderServesItsReadsButTakesNoEntries() {
		lead();
		this.replica.append(Payload.ofText("in the write"));
		this.replica.drain();

		this.replica.append(Payload.ofText("later"));
		long barrier = this.replica.readBarrier();
		assertThat(duringWrite(2, new Propose(List.of(entry(1))))).isFalse();
		assertThat(this.replica.drainDuringWrite().messages()).extracting(Envelope::message)
			.containsOnly(new ReadProbe(ballot(), 1));
		duringWrite(2, new ReadAck(ballot(), 1));

		assertThat(this.replica.drainDuringWrite().notices()).containsExactly(new Notice.BarrierReached(barrier, 0));
		assertThat(this.replica.indexes().accepted()).isOne();
	}

	@Test
	void theEndOfAConfigurationWaitsForTheWrite() {
		lead();
		this.replica.reconfigure(ClusterConfig.of(2, 1, 2), Payload.EMPTY);
		this.replica.drain();

		assertThat(duringWrite(2, new Accepted(ballot(), 1, 0, false))).isFalse();
	}

	@Test
	void aFollowerAnswersProbesAndForwardsAppendsButConfirmsNothing() {
		followAndWriteSecondEntry();

		assertThat(duringWrite(3, new ReadProbe(OF_NODE_3, 9))).isTrue();
		this.replica.append(Payload.ofText("mine"));

		assertThat(this.replica.drainDuringWrite().messages()).extracting(Envelope::message)
			.hasExactlyElementsOfTypes(ReadAck.class, Propose.class);
	}

	@Test
	void aFollowerLearnsDecisionsButLeavesNewEntriesForLater() {
		followAndWriteSecondEntry();

		assertThat(duringWrite(3, new AcceptDecide(OF_NODE_3, 2, List.of(entry(3)), 2))).isFalse();

		assertThat(decidedIn(this.replica.drainDuringWrite())).isOne();
		assertThat(this.replica.indexes().accepted()).isEqualTo(2);
	}

	@Test
	void aFollowerLearnsNoDecisionOfAnotherBallot() {
		followAndWriteSecondEntry();

		duringWrite(2, new AcceptDecide(new Ballot(1, 6, 0, new NodeId(2)), 2, List.of(), 2));

		assertThat(decidedIn(this.replica.drainDuringWrite())).isZero();
	}

	@Test
	void aNodeThatIsNotInSyncLeavesEverythingForLater() {
		this.replica.onMessage(envelope(3, new Prepare(OF_NODE_3, EMPTY)));
		this.replica.drain();

		assertThat(duringWrite(3, new ReadProbe(OF_NODE_3, 1))).isFalse();
	}

	private void lead() {
		this.replica.tryBecomeLeader();
		this.node.settle();
		this.node.hear(2, new Promise(ballot(), EMPTY));
		this.node.hear(2, new Accepted(ballot(), 0, 0, false));
	}

	private void followAndWriteSecondEntry() {
		this.node.follow(OF_NODE_3, List.of(entry(1)), 0);
		this.replica.onMessage(envelope(3, new AcceptDecide(OF_NODE_3, 1, List.of(entry(2)), 0)));
		assertThat(this.replica.drain().writes()).isNotEmpty();
	}

	private boolean duringWrite(long from, Message message) {
		return this.replica.onMessageDuringWrite(envelope(from, message));
	}

	private Ballot ballot() {
		return this.replica.status().promise();
	}

	private static Envelope envelope(long from, Message message) {
		return new Envelope(new NodeId(from), SingleReplica.SELF, 1, message);
	}

	private static Entry entry(long seq) {
		return new Entry.Command(new ProposalId(new NodeId(2), 1, seq), Payload.EMPTY);
	}

	private static int decidedIn(Effects effects) {
		return effects.notices()
			.stream()
			.mapToInt((notice) -> (notice instanceof Notice.Decided decided) ? decided.entries().size() : 0)
			.sum();
	}

}
