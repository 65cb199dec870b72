package io.omnipaxos.core;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A log that is added after a change of the members starts from a decided stop-sign of
 * another log, in whichever configuration its nodes were waiting.
 */
class BeginningTests {

	private static final ClusterConfig SECOND = ClusterConfig.of(2, 1, 2, 4);

	private static final ClusterConfig THIRD = ClusterConfig.of(3, 1, 2, 4);

	private static final Entry.StopSign OF_ANOTHER_LOG = new Entry.StopSign(new ProposalId(new NodeId(4), 1000, 17),
			new Membership(THIRD, Map.of(), Map.of(), true), Payload.EMPTY);

	private static final Entry BEGINNING = new Entry.StopSign(new ProposalId(new NodeId(4), 1, 1000),
			OF_ANOTHER_LOG.membership(), Payload.EMPTY);

	private static final LogPosition NOTHING = new LogPosition(Ballot.NONE, 0, 0);

	@Test
	void untilThenNobodyLeadsItOrHelpsToBeginIt() {
		SingleReplica node = new SingleReplica(SECOND);

		node.hear(2, new Prepare(new Ballot(2, 1, 0, new NodeId(2)), NOTHING));
		node.tick(50);

		assertThat(node.sentTo(2, Promise.class)).isEmpty();
		assertThat(node.replica().status().promise()).isEqualTo(Ballot.NONE);
		assertThat(node.replica().status().begun()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void itBeginsWhereTheOtherLogHasComeTo(int waitedIn) {
		SingleReplica node = new SingleReplica((waitedIn == 2) ? SECOND : THIRD);
		node.replica().append(Payload.ofText("early"));

		node.replica().begin(OF_ANOTHER_LOG);
		node.settle();

		assertThat(node.replica().status().configuration()).isEqualTo(THIRD);
		assertThat(node.storage.entries(0, 1, 1)).containsExactly(BEGINNING);
		Ballot leader = new Ballot(3, 1, 0, new NodeId(2));
		hear(node, 3, new Prepare(leader, NOTHING));
		assertThat(node.sentTo(2, Promise.class))
			.containsExactly(new Promise(leader, new LogPosition(Ballot.beginning(3), 1, 1)));
		assertThat(node.replica().status().pending()).isOne();
		node.replica().begin(OF_ANOTHER_LOG);
		assertThat(node.replica().indexes().accepted()).isOne();
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void nodesThatWaitElsewhereLearnItFromThere(int waitedIn) {
		SingleReplica node = new SingleReplica((waitedIn == 2) ? SECOND : THIRD);
		node.replica().begin(OF_ANOTHER_LOG);
		node.settle();

		for (int other : List.of(1, 2)) {
			hear(node, other, new FetchDecided(0, null, 0));
			assertThat(node.sentTo(2, DecidedPiece.class))
				.containsExactly(new DecidedPiece(Ballot.beginning(3), 0, List.of(BEGINNING), 1));
		}
	}

	/** The other node was started after one more change. */
	@Test
	void aNodeThatWaitedInAnEarlierConfigurationGivesItToOneInALater() {
		SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3));
		node.replica().awaitBeginning(SECOND);
		node.replica().begin(OF_ANOTHER_LOG);
		node.settle();

		hear(node, 2, new FetchDecided(0, null, 0));
		assertThat(node.sentTo(2, DecidedPiece.class))
			.containsExactly(new DecidedPiece(Ballot.beginning(3), 0, List.of(BEGINNING), 1));
	}

	/** It was started before it knew that the members had changed. */
	@Test
	void aNodeThatWouldHaveBegunItElsewhereGivesThatUpForGood() {
		SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3));
		node.hear(2, new Prepare(new Ballot(1, 1, 0, new NodeId(2)), NOTHING));
		assertThat(node.sentTo(2, Promise.class)).hasSize(1);

		node.replica().awaitBeginning(SECOND);
		node.settle();
		node.restart();
		node.hear(2, new Prepare(new Ballot(1, 2, 0, new NodeId(2)), NOTHING));
		node.tick(50);
		assertThat(node.sentTo(2, Promise.class)).isEmpty();

		node.replica().begin(OF_ANOTHER_LOG);
		node.settle();
		assertThat(node.replica().status().learner()).isFalse();
		assertThat(node.replica().status().configuration()).isEqualTo(THIRD);
	}

	private static void hear(SingleReplica node, int configuration, Message message) {
		node.replica().onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, configuration, message));
		node.settle();
	}

}
