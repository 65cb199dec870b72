package io.omnipaxos.core.internal.election;

import io.omnipaxos.core.Entries;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.NotAvailable;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node that has lost its storage lacks entries that the others have trimmed. As it
 * can't adopt their log, it must not prevent others from leading. The same applies to a
 * node that needs a long time to adopt it.
 */
class UnableLeaderTests extends AbstractElectionTests {

	@Test
	void whoCannotHaveWhatIsDecidedDoesNotTakeOver() {
		follow(ballot(7, 5));
		othersAre(true);
		endRound();
		trimmedEverywhere();
		othersAre(false);
		endRound();
		assertThat(prepares()).isEmpty();

		othersAre(false);
		endRound();
		assertThat(prepares()).isEmpty();
	}

	@Test
	void whoHasFoundItAfterAllTakesOver() {
		follow(ballot(7, 5));
		othersAre(true);
		endRound();
		trimmedEverywhere();
		othersAre(false);
		endRound();

		this.node.hear(3, new DecidedPiece(ballot(7, 5), 0, Entries.entries(1, 2, 3, 4), 4));
		othersAre(false);
		endRound();

		assertThat(prepares()).containsExactly(ballot(8, 1));
	}

	@Test
	void aLeaderThatCannotAdoptALogSaysSoAndIsReplaced() {
		lead();
		this.node.hear(2, new Promise(ballot(1, 1), new LogPosition(ballot(0, 2), 4, 4)));
		this.node.hear(3, new Promise(ballot(1, 1), new LogPosition(ballot(0, 2), 4, 4)));
		replyAsFollowers(2, 3);
		assertThat(answerToHeartbeat().happy()).isTrue();

		trimmedEverywhere();
		replyAsFollowers(2, 3);
		endRound();

		assertThat(answerToHeartbeat().happy()).isFalse();
		assertThat(prepares()).isEmpty();
		follow(ballot(2, 3));
		assertThat(answerToHeartbeat().leader()).isEqualTo(ballot(2, 3));
	}

	/** Nothing is decided meanwhile, and the others may not have to fetch anything. */
	@Test
	void aLeaderThatIsStillBehindAfterARoundSaysSoAndIsReplaced() {
		lead();
		this.node.hear(2, new Promise(ballot(1, 1), new LogPosition(ballot(0, 2), 4, 4)));
		this.node.hear(3, new Promise(ballot(1, 1), new LogPosition(ballot(0, 2), 4, 4)));
		reply(2, ballot(0, 2), ballot(1, 1), true, 4);
		reply(3, ballot(0, 3), ballot(1, 1), true, 4);
		endRound();
		assertThat(answerToHeartbeat().happy()).isTrue();

		replyAsFollowers(2, 3);
		endRound();

		assertThat(answerToHeartbeat().happy()).isFalse();
		assertThat(prepares()).isEmpty();
	}

	/** Its limits are lower than those of the leader that admitted the entries. */
	@Test
	void aLeaderThatHasNoRoomForALogSaysSoAndIsReplaced() {
		this.node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3, 4, 5),
				SETTINGS.withLimits(new Limits(10, 100, 100, 100, 100, 0)), null);
		lead();
		LogPosition log = new LogPosition(ballot(0, 2), 9, 0);
		this.node.hear(2, new Promise(ballot(1, 1), log));
		this.node.hear(3, new Promise(ballot(1, 1), EMPTY));
		replyAsFollowers(2, 3);
		assertThat(answerToHeartbeat().happy()).isTrue();

		this.node.hear(2, new UndecidedPiece(ballot(1, 1), log, 0, Entries.entries(1, 2, 3, 4, 5, 6)));
		endRound();

		assertThat(answerToHeartbeat().happy()).isFalse();
		assertThat(prepares()).isEmpty();
	}

	/** Its followers have switched to a leader that is only connected to them. */
	@Test
	void aLeaderThatFailedTriesAgainWhereNoOtherNodeCan() {
		aLeaderThatHasNoRoomForALogSaysSoAndIsReplaced();

		for (int i = 0; i < 3; i++) {
			reply(2, ballot(0, 2), ballot(3, 4), false, 0);
			reply(3, ballot(0, 3), ballot(3, 4), false, 0);
			endRound();
		}

		assertThat(prepares()).containsExactly(ballot(4, 1));
	}

	/**
	 * It would have to fetch entries first, and nothing would be decided meanwhile.
	 */
	@Test
	void aPreferredNodeThatIsBehindTakesTheLeadOnceItHasCaughtUp() {
		follow(ballot(7, 5));
		othersAre(true);
		endRound();
		this.node.replica().setPriority(9);

		othersAre(true);
		endRound();
		assertThat(prepares()).isEmpty();

		this.node.hear(3, new DecidedPiece(ballot(7, 5), 0, Entries.entries(1, 2, 3, 4), 4));
		othersAre(true);
		endRound();
		assertThat(prepares()).containsExactly(new Ballot(1, 8, 9, new NodeId(1)));
	}

	/** Nodes 2 and 3 follow node 5, and have decided four entries. */
	private void othersAre(boolean happy) {
		reply(2, ballot(1, 2), ballot(7, 5), happy, 4);
		reply(3, ballot(1, 3), ballot(7, 5), happy, 4);
	}

	/** The requested node only has later entries. */
	private void trimmedEverywhere() {
		for (long pid : new long[] { 2, 3, 2 }) {
			this.node.hear(pid, new NotAvailable(0, 4));
		}
		assertThat(this.node.replica().status().missingFrom()).isZero();
	}

}
