package io.omnipaxos.core.internal.replication;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.FollowerBarrierRequest;
import io.omnipaxos.core.message.ReadMessage.ReadAck;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With a write quorum of two, a follower and the leader decide and read in one round
 * trip. Node 1 is under test.
 */
class TwoVotesTests {

	private static final Ballot OF_NODE_3 = new Ballot(1, 5, 0, new NodeId(3));

	private static final LogPosition EMPTY = new LogPosition(Ballot.NONE, 0, 0);

	private static final ProposalId FIRST = new ProposalId(new NodeId(2), 1, 1);

	private static final List<Entry> ENTRY = List.of(new Entry.Command(FIRST, Payload.ofText("a")));

	private static final BarrierRequest REQUEST = new BarrierRequest(4, 7);

	private SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3));

	@Test
	void theLeaderSendsItsVoteToTheProposerAlone() {
		lead();

		this.node.hear(2, new Propose(ENTRY));

		assertThat(this.node.sent).filteredOn((envelope) -> envelope.message() instanceof Accepted)
			.extracting(Envelope::to)
			.containsExactly(new NodeId(2));
		assertThat(this.node.sentTo(2, Accepted.class)).containsExactly(new Accepted(ballot(), 1, 0, false));
	}

	@Test
	void theLeaderOfFiveNodesKeepsItsVoteAndAsksForARound() {
		this.node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3, 4, 5));
		lead();

		this.node.hear(2, new Propose(ENTRY));
		this.node.hear(2, new FollowerBarrierRequest(ballot(), REQUEST));

		assertThat(this.node.sent).extracting(Envelope::message)
			.hasAtLeastOneElementOfType(ReadProbe.class)
			.doesNotHaveAnyElementsOfTypes(Accepted.class, BarrierAnswer.class);
	}

	@Test
	void theLeaderDecidesAStopSignItself() {
		lead();
		Membership next = new Membership(ClusterConfig.of(2, 1, 2), Map.of());

		this.node.hear(2, new Propose(List.of(new Entry.StopSign(FIRST, next, Payload.EMPTY))));

		assertThat(this.node.replica().status().stopSign()).isNotNull();
		assertThat(this.node.sentTo(2, Accepted.class)).isEmpty();
	}

	/**
	 * Node 2 may follow the same ballot from before the leader lost its storage. It would
	 * count the vote for its own, different entries.
	 */
	@Test
	void theLeaderSendsNoVoteToANodeThatHasNotAdoptedItsLog() {
		lead(3);

		this.node.hear(2, new Propose(ENTRY));
		this.node.hear(3, new Propose(List.of(new Entry.Command(new ProposalId(new NodeId(3), 1, 1), Payload.EMPTY))));
		this.node.hear(2, new FollowerBarrierRequest(ballot(), REQUEST));

		assertThat(this.node.sent).filteredOn((envelope) -> envelope.message() instanceof Accepted)
			.extracting(Envelope::to)
			.containsExactly(new NodeId(3));
	}

	@Test
	void aFollowerDecidesWhatItAndTheLeaderHaveInEitherOrder() {
		this.node.follow(OF_NODE_3, List.of(), 0);
		this.node.hear(3, new AcceptDecide(OF_NODE_3, 0, ENTRY, 0));
		assertThat(decided()).isZero();
		this.node.hear(3, new Accepted(OF_NODE_3, 2, 0, false));
		assertThat(decided()).isOne();

		Entry second = new Entry.Command(new ProposalId(FIRST.pid(), 1, 2), Payload.EMPTY);
		this.node.hear(3, new AcceptDecide(OF_NODE_3, 1, List.of(second), 0));

		assertThat(decided()).isEqualTo(2);
	}

	@Test
	void aFollowerCountsNoVoteOfAnotherNodeOrBallot() {
		this.node.follow(OF_NODE_3, ENTRY, 0);

		this.node.hear(2, new Accepted(OF_NODE_3, 1, 0, false));
		this.node.hear(3, new Accepted(new Ballot(1, 4, 0, new NodeId(3)), 1, 0, false));

		assertThat(decided()).isZero();
	}

	/** The entry is on its disk, but only from an earlier round. */
	@Test
	void aFollowerCountsItsOwnVoteOnceItsAcceptedRoundIsWritten() {
		this.node.follow(OF_NODE_3, ENTRY, 0);
		Ballot next = new Ballot(1, 6, 0, new NodeId(2));
		LogPosition position = new LogPosition(OF_NODE_3, 1, 0);
		this.node.hear(2, new Prepare(next, position));

		receive(2, new AcceptSync(next, position, 1, List.of(), 0));
		receive(2, new Accepted(next, 1, 0, false));
		assertThat(this.node.replica().indexes().decided()).isZero();

		this.node.settle();
		assertThat(decided()).isOne();
	}

	@Test
	void aFollowerDoesNotAnswerADecisionThatItHadMadeItself() {
		this.node.follow(OF_NODE_3, ENTRY, 0);
		this.node.hear(3, new Accepted(OF_NODE_3, 1, 0, false));
		this.node.sent.clear();

		this.node.hear(3, new AcceptDecide(OF_NODE_3, 1, List.of(), 1));

		assertThat(this.node.sent).isEmpty();
	}

	@Test
	void aBarrierCoversWhatTheProposerMayHaveDecided() {
		lead();
		this.node.hear(2, new Propose(ENTRY));

		this.node.hear(3, REQUEST);
		this.node.hear(3, new ReadAck(ballot(), 1));

		assertThat(decided()).isZero();
		assertThat(this.node.sentTo(3, BarrierAnswer.class)).containsExactly(new BarrierAnswer(4, 7, 1));
	}

	@Test
	void aFollowerGetsItsBarrierWithoutARoundAndTheVoteThatReachesIt() {
		lead();
		this.node.hear(2, new Propose(ENTRY));
		this.node.sent.clear();

		this.node.hear(3, new FollowerBarrierRequest(ballot(), REQUEST));

		assertThat(this.node.sent).extracting(Envelope::message)
			.containsExactly(new BarrierAnswer(4, 7, 1), new Accepted(ballot(), 1, 0, false));
	}

	@Test
	void aRequestUnderAnotherBallotNeedsARound() {
		lead();

		this.node.hear(2, new FollowerBarrierRequest(OF_NODE_3, REQUEST));

		assertThat(this.node.sent).extracting(Envelope::message).isNotEmpty().hasOnlyElementsOfType(ReadProbe.class);
	}

	private void lead() {
		lead(2, 3);
	}

	private void lead(long... followers) {
		this.node.replica().tryBecomeLeader();
		this.node.settle();
		for (long follower : followers) {
			this.node.hear(follower, new Promise(ballot(), EMPTY));
		}
		for (long follower : followers) {
			this.node.hear(follower, new Accepted(ballot(), 0, 0, false));
		}
		this.node.sent.clear();
	}

	private void receive(long from, Message message) {
		this.node.replica().onMessage(new Envelope(new NodeId(from), SingleReplica.SELF, 1, message));
	}

	private int decided() {
		return this.node.noticed(Notice.Decided.class).stream().mapToInt((notice) -> notice.entries().size()).sum();
	}

	private Ballot ballot() {
		return this.node.replica().status().promise();
	}

}
