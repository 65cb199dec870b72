package io.omnipaxos.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.AcceptMessage.Accepted;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.SetAcceptedRound;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A replica in a configuration that is not the first of its log. */
class NextConfigurationTests {

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final ClusterConfig SECOND = ClusterConfig.of(2, 1, 2, 3);

	private static final LogPosition NOTHING = new LogPosition(Ballot.NONE, 0, 0);

	private static final LogPosition AT_THE_BEGINNING = new LogPosition(Ballot.beginning(2), 1, 1);

	private static final Entry STOP_SIGN = new Entry.StopSign(new ProposalId(new NodeId(3), 1, 1), SECOND,
			Payload.EMPTY);

	private final SingleReplica node = new SingleReplica(SECOND);

	private static Entry command(long seq) {
		return new Entry.Command(new ProposalId(new NodeId(3), 1, seq), Payload.ofText("entry"));
	}

	@Test
	void aNodeThatKnowsNothingOfItDoesNotTryToLead() {
		this.node.replica().tryBecomeLeader();
		this.node.settle();

		assertThat(this.node.sentTo(2, Prepare.class)).isEmpty();
		assertThat(this.node.replica().status().begun()).isFalse();
	}

	@Test
	void aNodeThatKnowsNothingOfItGivesNothing() {
		SingleReplica former = new SingleReplica(FIRST);
		former.follow(new Ballot(1, 1, 0, new NodeId(3)), List.of(command(1)), 1);
		former.tick(20);
		assertThat(former.storage.load().decidedIndex()).isOne();
		OmniPaxos replica = new OmniPaxos(SECOND, SingleReplica.settings(), former.storage, null);
		replica.drain();
		replica.written();

		replica.onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, 2, new FetchDecided(0, null, 0)));
		replica.drain();
		replica.written();

		assertThat(replica.drain().messages()).extracting(Envelope::message)
			.doesNotHaveAnyElementsOfTypes(DecidedPiece.class);
	}

	/** A majority of new nodes could start a new log. */
	@Test
	void aNewNodeFetchesWhatWasDecidedBeforeItPromises() {
		Prepare prepare = new Prepare(new Ballot(2, 1, 0, new NodeId(3)), AT_THE_BEGINNING);

		this.node.hear(3, prepare);
		assertThat(this.node.sent).extracting(Envelope::message)
			.hasAtLeastOneElementOfType(FetchDecided.class)
			.doesNotHaveAnyElementsOfTypes(Promise.class);
		this.node.replica().tryBecomeLeader();
		this.node.settle();
		assertThat(this.node.sentTo(2, Prepare.class)).isEmpty();

		this.node.hear(3, new DecidedPiece(prepare.ballot(), 0, List.of(STOP_SIGN), 1));
		assertThat(this.node.sentTo(3, Promise.class)).extracting(Promise::position).containsExactly(AT_THE_BEGINNING);
		assertThat(this.node.replica().status().isStopped()).isFalse();
	}

	/** Its promises and accepted entries there would be lost. */
	@Test
	void aNodeThatHasLostTheStorageThatTheStopSignNamesDoesNotTakePart() {
		OmniPaxos replica = new OmniPaxos(SECOND, SingleReplica.settings(), this.node.storage, "new", null);
		Entry naming = new Entry.StopSign(STOP_SIGN.id(), SECOND, Payload.EMPTY, Map.of(SingleReplica.SELF, "lost"));
		Ballot ballot = new Ballot(2, 1, 0, new NodeId(3));
		SingleReplica.settle(replica, this.node.storage);

		List<Message> sent = new ArrayList<>();
		for (Message message : List.of(new DecidedPiece(ballot, 0, List.of(naming), 1),
				new Prepare(ballot, AT_THE_BEGINNING))) {
			replica.onMessage(new Envelope(new NodeId(3), SingleReplica.SELF, 2, message));
			sent.addAll(SingleReplica.settle(replica, this.node.storage));
		}
		replica.tryBecomeLeader();
		sent.addAll(SingleReplica.settle(replica, this.node.storage));

		assertThat(sent).contains(new Promise(ballot, AT_THE_BEGINNING, true))
			.doesNotHaveAnyElementsOfTypes(Prepare.class);
		assertThat(replica.status().replaced()).isTrue();
	}

	/**
	 * As long as no node has started, the lost storage can't have contained anything that
	 * matters.
	 */
	@Test
	void aNodeThatHasLostItsStorageCountsOnlyWhereAllOthersAreThereAndNoneHasBegun() {
		Ballot ballot = ledWithTheStopSign();
		this.node.hear(2, new Promise(ballot, AT_THE_BEGINNING, true));
		assertThat(this.node.replica().status().role()).isEqualTo(Role.PREPARING);

		this.node.hear(3, new Promise(ballot, AT_THE_BEGINNING));
		assertThat(this.node.replica().status().role()).isEqualTo(Role.LEADING);
		assertThat(this.node.sentTo(2, AcceptSync.class)).hasSize(1);
	}

	@Test
	void aNodeThatHasLostItsStorageDoesNotCountOnceAnotherHasBegun() {
		Ballot ballot = ledWithTheStopSign();
		this.node.hear(2, new Promise(ballot, AT_THE_BEGINNING, true));

		this.node.hear(3, new Promise(ballot, new LogPosition(new Ballot(2, 1, 0, new NodeId(2)), 1, 1)));
		assertThat(this.node.replica().status().role()).isEqualTo(Role.LEADING);
		assertThat(this.node.sentTo(2, AcceptSync.class)).isEmpty();
	}

	private Ballot ledWithTheStopSign() {
		this.node.hear(2, new DecidedPiece(Ballot.NONE, 0, List.of(STOP_SIGN), 1));
		this.node.replica().tryBecomeLeader();
		this.node.settle();
		return this.node.sentTo(2, Prepare.class).get(0).ballot();
	}

	@Test
	void theStopSignNamesTheStoragesOfNodesThatRunAndStay() {
		MemoryStorage storage = new MemoryStorage();
		OmniPaxos leader = new OmniPaxos(FIRST, SingleReplica.settings(), storage, "own", null);
		SingleReplica.settle(leader, storage);
		for (long peer : new long[] { 2, 3 }) {
			NodeId pid = new NodeId(peer);
			Ballot none = new Ballot(1, 0, 0, pid);
			leader.onMessage(new Envelope(pid, SingleReplica.SELF, 1, new HeartbeatRequest(1, 1, "disk " + peer)));
			leader.onMessage(new Envelope(pid, SingleReplica.SELF, 1,
					new HeartbeatReply(leader.session(), 1, none, none, true, 0)));
			SingleReplica.settle(leader, storage);
		}
		for (int i = 0; i < 5; i++) {
			leader.tick();
			SingleReplica.settle(leader, storage);
		}
		leader.tryBecomeLeader();
		SingleReplica.settle(leader, storage);
		Ballot ballot = leader.status().promise();
		leader.onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, 1, new Promise(ballot, NOTHING)));

		leader.reconfigure(ClusterConfig.of(2, 1, 2, 4), Payload.EMPTY);
		SingleReplica.settle(leader, storage);

		assertThat(leader.status().stopSign()).isNotNull()
			.satisfies((stopSign) -> assertThat(stopSign.storages())
				.isEqualTo(Map.of(SingleReplica.SELF, "own", new NodeId(2), "disk 2")));
	}

	/**
	 * It could no longer return to the previous configuration, which may be necessary if
	 * that has not ended.
	 */
	@Test
	void aNodeThatDoesNotKnowOfTheEndAsksForItBeforeItPromises() {
		SingleReplica replica = new SingleReplica(FIRST);
		replica.follow(new Ballot(1, 1, 0, new NodeId(3)), List.of(STOP_SIGN), 0);
		replica.restartIn(SECOND);
		Prepare prepare = new Prepare(new Ballot(2, 1, 0, new NodeId(3)), AT_THE_BEGINNING);

		replica.hear(3, prepare);
		assertThat(replica.sentTo(3, FetchDecided.class)).hasSize(1);
		assertThat(replica.storage.load().configuration()).isEqualTo(FIRST);

		replica.hear(3, new DecidedPiece(prepare.ballot(), 0, List.of(STOP_SIGN), 1));
		assertThat(replica.sentTo(3, Promise.class)).extracting(Promise::position).containsExactly(AT_THE_BEGINNING);
	}

	/** The settings may be wrong, which new nodes alone could not detect. */
	@Test
	void aLogThatIsSaidToBeNewBeginsOnceNoNodeHasAnythingOfIt() {
		SingleReplica begins = new SingleReplica(SECOND, SingleReplica.settings().withFirstConfigurationId(2), null);
		begins.replica().tryBecomeLeader();
		begins.settle();
		Ballot ballot = begins.sentTo(2, Prepare.class).get(0).ballot();

		begins.hear(2, new Promise(ballot, NOTHING));
		assertThat(begins.replica().status().role()).isEqualTo(Role.PREPARING);

		begins.hear(3, new Promise(ballot, NOTHING));
		assertThat(begins.replica().status().role()).isEqualTo(Role.LEADING);
	}

	@Test
	void whatWasDecidedBeforeIsTakenFromAnyNodeWhileNoneLeads() {
		this.node.hear(2, new DecidedPiece(Ballot.NONE, 0, List.of(STOP_SIGN), 1));

		assertThat(this.node.replica().status().begun()).isTrue();
		this.node.replica().tryBecomeLeader();
		this.node.settle();
		assertThat(this.node.sentTo(2, Prepare.class)).extracting(Prepare::position).containsExactly(AT_THE_BEGINNING);
	}

	@Test
	void theFirstPromisePutsItOnRecord() {
		SingleReplica former = new SingleReplica(FIRST);
		former.follow(new Ballot(1, 1, 0, new NodeId(3)), List.of(STOP_SIGN), 1);
		OmniPaxos replica = new OmniPaxos(SECOND, SingleReplica.settings(), former.storage, null);
		List<StorageOp> before = replica.drain().writes();
		replica.written();

		replica.tryBecomeLeader();

		assertThat(before).containsExactly(new StartSession(2, FIRST));
		assertThat(replica.drain().writes()).contains(new StartSession(2, SECOND),
				new SetAcceptedRound(Ballot.beginning(2)));
	}

	/**
	 * A node that receives the snapshot would not know that it includes the stop-sign.
	 */
	@Test
	void theStopSignStaysUntilSomethingAfterItIsDecided() {
		SingleReplica leader = new SingleReplica(SECOND, SingleReplica.settings(), new JoiningFolder());
		leader.hear(2, new DecidedPiece(Ballot.NONE, 0, List.of(STOP_SIGN), 1));
		leader.replica().tryBecomeLeader();
		leader.settle();
		Ballot ballot = leader.sentTo(2, Prepare.class).get(0).ballot();
		leader.hear(2, new Promise(ballot, AT_THE_BEGINNING));
		leader.replica().append(Payload.ofText("after"));
		leader.settle();

		assertThat(leader.replica().snapshot(null, true)).isZero();

		leader.hear(2, new Accepted(ballot, 2, 1, false));
		assertThat(leader.replica().snapshot(null, true)).isEqualTo(2);
	}

	/**
	 * Other nodes decide entries in the next configuration, which this node does not
	 * know.
	 */
	@Test
	void aBarrierIsNotReachedOnceItHasEnded() {
		SingleReplica former = new SingleReplica(FIRST);
		Ballot ballot = new Ballot(1, 1, 0, new NodeId(3));
		former.follow(ballot, List.of(), 0);
		former.replica().readBarrier();
		former.settle();
		BarrierRequest request = former.barriersAskedOf(3).get(0);

		former.hear(3, new AcceptDecide(ballot, 0, List.of(STOP_SIGN), 1));
		former.hear(3, new BarrierAnswer(request.session(), request.id(), 1));

		assertThat(former.noticed(Notice.Stopped.class)).hasSize(1);
		assertThat(former.noticed(Notice.BarrierReached.class)).isEmpty();
		assertThatExceptionOfType(LogSealedException.class).isThrownBy(former.replica()::readBarrier);
	}

	/**
	 * The owner may stop the node as soon as it is notified, to start the next
	 * configuration.
	 */
	@Test
	void thatAConfigurationHasEndedIsWrittenAtOnce() {
		SingleReplica former = new SingleReplica(FIRST);

		former.follow(new Ballot(1, 1, 0, new NodeId(3)), List.of(STOP_SIGN), 1);

		assertThat(former.noticed(Notice.Stopped.class)).hasSize(1);
		assertThat(former.storage.load().decidedIndex()).isOne();
	}

}
