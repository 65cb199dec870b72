package io.omnipaxos.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.AcceptMessage.AcceptSync;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.MemoryStorage;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A replica whose log continues with other nodes without a restart. */
class ChangingMembersTests {

	private static final ClusterConfig FIRST = ClusterConfig.of(1, 1, 2, 3);

	private static final ClusterConfig SECOND = ClusterConfig.of(2, 1, 2, 4);

	private static final Ballot BALLOT = new Ballot(1, 1, 0, new NodeId(3));

	private static final ClusterConfig FIFTH = ClusterConfig.of(5, 1, 6, 7);

	private static final Ballot IN_FIFTH = new Ballot(5, 3, 0, new NodeId(6));

	private static final LogPosition NOTHING = new LogPosition(Ballot.NONE, 0, 0);

	private final SingleReplica node = new SingleReplica(FIRST);

	private static Entry stopSign(ClusterConfig next, Map<NodeId, String> storages) {
		return new Entry.StopSign(new ProposalId(new NodeId(3), 1, 1), new Membership(next, storages, Map.of(), true),
				Payload.EMPTY);
	}

	/** Returns a piece of a snapshot that leads to configuration 5. */
	private static SnapshotPiece pieceOfFifth(long from, long size, long offset, String data) {
		Lineage lineage = new Lineage(77, new Membership(FIFTH, Map.of(), Map.of(), true), 8);
		SessionTable sessions = SessionTable.of(List.of(new ProposalId(new NodeId(3), 1, 9)));
		return new SnapshotPiece(IN_FIFTH, from, new SnapshotId(0, 9), size, offset, Payload.ofText(data), sessions,
				lineage);
	}

	private void goOn() {
		this.node.follow(BALLOT, List.of(stopSign(SECOND, Map.of())), 1);
	}

	private void hear(int configuration, long from, Message message) {
		this.node.replica().onMessage(new Envelope(new NodeId(from), SingleReplica.SELF, configuration, message));
		this.node.settle();
	}

	@Test
	void aNodeGoesOnOnceItHasDecidedThat() {
		this.node.follow(BALLOT, List.of(stopSign(SECOND, Map.of())), 0);
		assertThat(this.node.replica().status().configuration()).isEqualTo(FIRST);

		this.node.hear(3, new AcceptDecide(BALLOT, 1, List.of(), 1));

		assertThat(this.node.replica().status().configuration()).isEqualTo(SECOND);
		assertThat(this.node.storage.load().decidedIndex()).isOne();
		assertThat(this.node.noticed(Notice.Stopped.class)).isEmpty();
		assertThat(this.node.noticed(Notice.MembersChanged.class))
			.containsExactly(new Notice.MembersChanged(1, new Membership(SECOND, Map.of(), Map.of(), true), true));
	}

	/** The snapshot covers its own proposals, or they are not in the log. */
	@Test
	void whatIsPendingIsSentToTheNextLeaderUnderTheSameNumbers() {
		this.node.follow(BALLOT, List.of(), 0);
		ProposalId first = this.node.replica().append(Payload.ofText("one"));
		ProposalId lost = this.node.replica().reconfigure(ClusterConfig.of(2, 1), Payload.EMPTY);
		this.node.settle();
		this.node.hear(3, new AcceptDecide(BALLOT, 0, List.of(stopSign(SECOND, Map.of())), 1));
		this.node.sent.clear();

		Ballot next = new Ballot(2, 7, 0, new NodeId(4));
		LogPosition beginning = new LogPosition(Ballot.beginning(2), 1, 1);
		hear(2, 4, new Prepare(next, beginning));
		hear(2, 4, new AcceptSync(next, beginning, 1, List.of(), 1));

		Membership reached = new Membership(SECOND, Map.of(), Map.of(), true);
		assertThat(this.node.sentTo(4, Propose.class)).containsExactly(new Propose(List
			.of(new Entry.Command(first, Payload.ofText("one")), new Entry.StopSign(lost, reached, Payload.EMPTY))));
		assertThat(this.node.noticed(Notice.ProposalRefused.class)).isEmpty();
	}

	/** More may have been decided there than the previous leader knew. */
	@Test
	void aBarrierThatIsNotReachedIsAskedForAgain() {
		this.node.follow(BALLOT, List.of(), 0);
		this.node.replica().readBarrier();
		this.node.settle();
		BarrierRequest request = this.node.barriersAskedOf(3).get(0);
		this.node.hear(3, new BarrierAnswer(request.session(), request.id(), 1));
		this.node.hear(3, new AcceptDecide(BALLOT, 0, List.of(stopSign(SECOND, Map.of())), 1));
		assertThat(this.node.noticed(Notice.BarrierReached.class)).isEmpty();

		Ballot next = new Ballot(2, 7, 0, new NodeId(4));
		LogPosition beginning = new LogPosition(Ballot.beginning(2), 1, 1);
		hear(2, 4, new Prepare(next, beginning));
		hear(2, 4, new AcceptSync(next, beginning, 1, List.of(), 1));

		assertThat(this.node.barriersAskedOf(4)).containsExactly(request);
	}

	@Test
	void aNodeThatIsNoneOfTheMembersNeverVotes() {
		SingleReplica learner = new SingleReplica(ClusterConfig.of(1, 2, 3));

		learner.hear(2, new HeartbeatRequest(1, 1));
		learner.hear(2, new Prepare(new Ballot(1, 1, 0, new NodeId(2)), NOTHING));
		learner.hear(2, new AcceptSync(new Ballot(1, 1, 0, new NodeId(2)), NOTHING, 0, List.of(), 0));
		learner.hear(2, new ReadProbe(Ballot.NONE, 1));
		learner.replica().tryBecomeLeader();
		learner.tick(50);

		assertThat(learner.replica().status().learner()).isTrue();
		assertThat(learner.sent).extracting(Envelope::message)
			.isNotEmpty()
			.hasOnlyElementsOfTypes(HeartbeatRequest.class, FetchDecided.class);
	}

	@Test
	void whatItsUsersAppendAndReadGoesThroughTheLeader() {
		SingleReplica learner = new SingleReplica(ClusterConfig.of(1, 2, 3));
		learner.replica().append(Payload.ofText("from afar"));
		learner.replica().readBarrier();
		learner.settle();
		Ballot led = new Ballot(1, 1, 0, new NodeId(3));

		learner.hear(3, new HeartbeatReply(learner.replica().session(), 1, led, led, true, 0));

		assertThat(learner.replica().leader()).isEqualTo(new NodeId(3));
		assertThat(learner.sent).extracting(Envelope::message)
			.hasAtLeastOneElementOfType(Propose.class)
			.hasAtLeastOneElementOfType(BarrierRequest.class);
	}

	@Test
	void aLearnerThatHasAllIsAnsweredOnceMoreIsDecided() {
		this.node.follow(BALLOT, List.of(), 0);
		this.node.hear(9, new HeartbeatRequest(1, 1, "disk", 0));
		this.node.hear(9, new FetchDecided(0, null, 0));
		assertThat(this.node.sentTo(9, DecidedPiece.class)).isEmpty();
		Entry entry = new Entry.Command(new ProposalId(new NodeId(3), 1, 1), Payload.EMPTY);

		this.node.hear(3, new AcceptDecide(BALLOT, 0, List.of(entry), 1));

		assertThat(this.node.sentTo(9, DecidedPiece.class))
			.containsExactly(new DecidedPiece(BALLOT, 0, List.of(entry), 1));
		assertThat(this.node.replica().status().learners()).extracting(ReplicaStatus.LearnerStatus::pid)
			.containsExactly(new NodeId(9));
	}

	/** Its vote may still be needed in its configuration. */
	@Test
	void aNodeLeftBehindIsGivenWhatWasDecidedWhereItIs() {
		goOn();
		hear(2, 4, new Prepare(new Ballot(2, 7, 0, new NodeId(4)), new LogPosition(Ballot.beginning(2), 1, 1)));
		this.node.sent.clear();

		hear(1, 3, new Prepare(BALLOT, NOTHING));
		assertThat(this.node.sent).extracting(Envelope::configurationId).containsExactly(2);

		hear(1, 3, new FetchDecided(0, null, 0));
		assertThat(this.node.sentTo(3, DecidedPiece.class))
			.containsExactly(new DecidedPiece(BALLOT, 0, List.of(stopSign(SECOND, Map.of())), 1));
	}

	/** Its settings may contain other members, with which it would form a quorum. */
	@Test
	void aNodeThatWasNoMemberWhereItIsVotesThereNoMore() {
		goOn();

		hear(1, 9, new FetchDecided(0, null, 0));

		assertThat(this.node.sentTo(9, DecidedPiece.class))
			.containsExactly(new DecidedPiece(Ballot.beginning(2), 0, List.of(stopSign(SECOND, Map.of())), 1));
	}

	/** It started in the third configuration, and got the log in one piece. */
	@Test
	void aNodeThatCameLaterGivesEachWhatWasDecidedWhereThatIs() {
		SingleReplica late = new SingleReplica(ClusterConfig.of(3, 1, 4, 5));
		Ballot leader = new Ballot(3, 1, 0, new NodeId(4));
		List<Entry> ends = List.of(
				new Entry.StopSign(new ProposalId(new NodeId(3), 1, 1),
						new Membership(SECOND, Map.of(), Map.of(), true), Payload.EMPTY),
				new Entry.StopSign(new ProposalId(new NodeId(4), 1, 1),
						new Membership(ClusterConfig.of(3, 1, 4, 5), Map.of(), Map.of(), true), Payload.EMPTY));
		late.hear(4, new DecidedPiece(leader, 0, ends, 2));
		late.sent.clear();

		for (int configuration : List.of(1, 2)) {
			late.replica()
				.onMessage(
						new Envelope(new NodeId(2), SingleReplica.SELF, configuration, new FetchDecided(0, null, 0)));
			late.settle();
			Ballot promise = (configuration == 1) ? Ballot.beginning(2) : leader;
			assertThat(late.sentTo(2, DecidedPiece.class))
				.containsExactly(new DecidedPiece(promise, 0, ends.subList(0, configuration), configuration));
			late.sent.clear();
		}
	}

	@Test
	void aNodeThatHearsOfALaterConfigurationFetchesFromThere() {
		hear(2, 4, new HeartbeatRequest(1, 1));
		assertThat(this.node.sentTo(4, FetchDecided.class)).containsExactly(new FetchDecided(0, null, 0));

		hear(2, 4, new DecidedPiece(BALLOT, 0, List.of(stopSign(SECOND, Map.of())), 1));
		assertThat(this.node.replica().status().configuration()).isEqualTo(SECOND);
	}

	/** No node of its present configuration may be running any more. */
	@Test
	void aNodeWithoutALeaderAsksTheNodesThatTheLogHadBefore() {
		goOn();
		this.node.sent.clear();

		this.node.tick(5);

		assertThat(this.node.sentTo(3, HeartbeatRequest.class)).isNotEmpty();
	}

	/**
	 * The other node may have lost its storage in between, and fetched the snapshot of a
	 * third one.
	 */
	@Test
	void piecesOfASnapshotAreOfOneLife() {
		Lineage lineage = new Lineage(77, null, 0);
		SnapshotId id = new SnapshotId(0, 9);
		SessionTable sessions = SessionTable.of(List.of(new ProposalId(new NodeId(3), 1, 9)));
		this.node.follow(BALLOT, List.of(), 0);

		this.node.hear(3, new SnapshotPiece(BALLOT, 0, id, 6, 0, Payload.ofText("abc"), sessions, lineage, 1));
		this.node.hear(3, new SnapshotPiece(BALLOT, 0, id, 6, 3, Payload.ofText("xyz"), sessions, lineage, 2));
		assertThat(this.node.replica().indexes().decided()).isZero();

		this.node.hear(3, new SnapshotPiece(BALLOT, 0, id, 6, 0, Payload.ofText("uvw"), sessions, lineage, 2));
		this.node.hear(3, new SnapshotPiece(BALLOT, 0, id, 6, 3, Payload.ofText("xyz"), sessions, lineage, 2));
		assertThat(this.node.replica().indexes().decided()).isEqualTo(9);
	}

	/**
	 * Its promise in the first configuration does not apply to ballots of the next one.
	 */
	@Test
	void aSnapshotLeadsPastStopSignsAndBringsThePromise() {
		hear(5, 6, pieceOfFifth(0, 3, 0, "abc"));

		ReplicaStatus status = this.node.replica().status();
		assertThat(status.configuration()).isEqualTo(FIFTH);
		assertThat(status.promise()).isEqualTo(IN_FIFTH);
		assertThat(status.learner()).isFalse();
		this.node.restart();
		assertThat(this.node.replica().status().promise()).isEqualTo(IN_FIFTH);
	}

	/**
	 * It is not connected to any node of its own configuration, from which it could learn
	 * of others.
	 */
	@Test
	void aSnapshotWhoseSenderIsGoneComesFromAnotherNode() {
		hear(5, 6, pieceOfFifth(0, 6, 0, "abc"));
		this.node.tick(30);

		hear(5, 7, new HeartbeatRequest(1, 1, "", HeartbeatRequest.VOTES));
		hear(5, 7, pieceOfFifth(0, 6, 0, "abc"));
		hear(5, 7, pieceOfFifth(0, 6, 3, "xyz"));

		assertThat(this.node.replica().status().configuration()).isEqualTo(FIFTH);
	}

	/** Its promise is for a later configuration, and invalid in this one. */
	@Test
	void aNodeThatIsAboutToLeaveByASnapshotGivesNothing() {
		FetchDecided question = new FetchDecided(0, null, 0, null);
		this.node.follow(BALLOT, Entries.entries(1), 1);
		this.node.hear(2, question);
		assertThat(this.node.sentTo(2, DecidedPiece.class)).hasSize(1);

		hear(5, 6, pieceOfFifth(1, 6, 0, "abc"));
		this.node.hear(2, question);

		assertThat(this.node.sentTo(2, DecidedPiece.class)).isEmpty();
	}

	@Test
	void settingsSayHowANodeBeganAndMayStay() {
		goOn();

		this.node.restart();
		assertThat(this.node.replica().status().configuration()).isEqualTo(SECOND);
		assertThat(this.node.noticed(Notice.MembersChanged.class)).hasSize(2);

		for (ClusterConfig settings : List.of(ClusterConfig.of(1, 4, 2, 1), ClusterConfig.of(1, 1, 5, 6))) {
			this.node.restartIn(settings);
			assertThat(this.node.replica().status().configuration()).isEqualTo(SECOND);
		}
	}

	/**
	 * The log is not in the configuration of the settings, and has not continued without
	 * a restart either.
	 */
	@Test
	void aLogThatHasEndedAfterAllWaitsForItsNextConfiguration() {
		goOn();
		ClusterConfig third = ClusterConfig.of(3, 1, 2, 5);
		Entry end = new Entry.StopSign(new ProposalId(new NodeId(4), 1, 1), third, Payload.EMPTY);
		hear(2, 4, new DecidedPiece(new Ballot(2, 1, 0, new NodeId(4)), 1, List.of(end), 2));
		assertThat(this.node.noticed(Notice.Stopped.class)).hasSize(1);

		this.node.restart();
		assertThat(this.node.replica().status().configuration()).isEqualTo(SECOND);
		assertThat(this.node.replica().status().next()).isEqualTo(third);
		assertThat(this.node.noticed(Notice.Stopped.class)).hasSize(2);

		this.node.restartIn(third);
		assertThat(this.node.replica().status().configuration()).isEqualTo(third);
		this.node.replica().tryBecomeLeader();
		this.node.settle();
		this.node.restartIn(FIRST);
		assertThat(this.node.replica().status().configuration()).isEqualTo(third);
	}

	/** With the nodes in its settings, it could decide something else. */
	@Test
	void theLogSaysWhoTheMembersAreWhateverANewNodeWasTold() {
		SingleReplica late = new SingleReplica(ClusterConfig.of(2, 1, 2));
		Ballot promised = new Ballot(2, 4, 0, new NodeId(2));

		late.replica()
			.onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, 3,
					new DecidedPiece(promised, 0, List.of(stopSign(SECOND, Map.of())), 1)));
		late.settle();
		late.tick(50);
		assertThat(late.replica().status().configuration()).isEqualTo(SECOND);

		late.restart();
		assertThat(late.replica().status().configuration()).isEqualTo(SECOND);
		assertThat(late.replica().status().promise()).isEqualTo(promised);
	}

	@Test
	void aNodeWithAnotherStorageThanTheStopSignNamesIsALearner() {
		MemoryStorage storage = new MemoryStorage();
		OmniPaxos replica = new OmniPaxos(FIRST, SingleReplica.settings(), storage, "new", null);
		List<Message> sent = new ArrayList<>(SingleReplica.settle(replica, storage));
		Entry naming = stopSign(SECOND, Map.of(SingleReplica.SELF, "lost"));

		replica.onMessage(
				new Envelope(new NodeId(2), SingleReplica.SELF, 2, new DecidedPiece(BALLOT, 0, List.of(naming), 1)));
		SingleReplica.settle(replica, storage);
		replica.onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, 2,
				new Prepare(new Ballot(2, 1, 0, new NodeId(2)), new LogPosition(Ballot.beginning(2), 1, 1))));
		sent.addAll(SingleReplica.settle(replica, storage));

		assertThat(replica.status().learner()).isTrue();
		assertThat(sent).doesNotHaveAnyElementsOfTypes(Promise.class);
	}

	@Test
	void aChangeIsRefusedWhereTheStorageOfAMemberIsNotKnown() {
		MemoryStorage storage = new MemoryStorage();
		OmniPaxos replica = new OmniPaxos(ClusterConfig.of(1, 1), SingleReplica.settings(), storage, "own", null);
		SingleReplica.settle(replica, storage);
		Membership unknown = new Membership(ClusterConfig.of(2, 1, 2), Map.of());

		assertThatIllegalArgumentException().isThrownBy(() -> replica.changeMembers(unknown, Payload.EMPTY))
			.withMessageContaining("n2");
		replica.changeMembers(new Membership(unknown.configuration(), Map.of(new NodeId(2), "disk 2")), Payload.EMPTY);

		replica.tryBecomeLeader();
		SingleReplica.settle(replica, storage);
		assertThat(replica.status().configuration()).isEqualTo(unknown.configuration());
		assertThat(storage.load().lineage().latest()).isNotNull()
			.extracting(Membership::storages)
			.isEqualTo(Map.of(SingleReplica.SELF, "own", new NodeId(2), "disk 2"));
	}

	/** This node may never have met it. */
	@Test
	void aMemberThatIsNotNamedIsKnownToBeInMemory() {
		MemoryStorage storage = new MemoryStorage();
		OmniPaxos replica = new OmniPaxos(FIRST, SingleReplica.settings(), storage, "own", null);
		SingleReplica.settle(replica, storage);
		Entry naming = stopSign(SECOND, Map.of(SingleReplica.SELF, "own", new NodeId(2), "disk 2"));
		replica.onMessage(
				new Envelope(new NodeId(2), SingleReplica.SELF, 2, new DecidedPiece(BALLOT, 0, List.of(naming), 1)));
		SingleReplica.settle(replica, storage);

		replica.changeMembers(new Membership(SECOND.next(), Map.of()), Payload.EMPTY);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> replica.changeMembers(new Membership(ClusterConfig.of(3, 1, 5), Map.of()), Payload.EMPTY))
			.withMessageContaining("n5");
	}

	@Test
	void theFirstLeaderShowsThatTheNextConfigurationDecides() {
		MemoryStorage storage = new MemoryStorage();
		OmniPaxos replica = new OmniPaxos(ClusterConfig.of(1, 1), SingleReplica.settings(), storage, "own", null);
		SingleReplica.settle(replica, storage);
		replica.tryBecomeLeader();
		replica.changeMembers(new Membership(ClusterConfig.of(2, 1), Map.of()), Payload.EMPTY);

		SingleReplica.settle(replica, storage);

		assertThat(replica.indexes().decided()).isEqualTo(2);
		assertThat(storage.entries(1, 2, 1)).first()
			.isInstanceOfSatisfying(Entry.StopSign.class,
					(nothing) -> assertThat(nothing.next()).isEqualTo(ClusterConfig.of(2, 1)));
		assertThat(replica.status().isStopped()).isFalse();
	}

}
