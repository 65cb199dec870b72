package io.omnipaxos.core.internal.log;

import java.util.List;

import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.CompactionMessage.TakeSnapshot;
import io.omnipaxos.core.message.CompactionMessage.TrimLog;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Node 1 follows node 3. It has a snapshot of four entries, in three pieces of ten bytes,
 * and further decided entries. Other nodes fetch that snapshot piece by piece, while a
 * new one of six entries is requested. Without waiting for a transfer, this takes five
 * ticks.
 */
class SnapshotTransfersTests {

	private static final Ballot FIRST = new Ballot(1, 5, 0, new NodeId(3));

	private static final SnapshotId FOUR = new SnapshotId(0, 4);

	private static final SnapshotId SIX = new SnapshotId(0, 6);

	private boolean foldingFails;

	private final SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3, 4, 5),
			SingleReplica.settings()
				.withElectionTickTimeout(1000)
				.withLimits(new Limits(1000, 10_000, 10_000, 10, 10, 0)),
			this::beginFold);

	private SnapshotFolder.Fold beginFold(@Nullable Payload base) {
		if (this.foldingFails) {
			throw new IllegalStateException("The snapshotter fails");
		}
		return new JoiningFolder().begin(base);
	}

	@BeforeEach
	void takeSnapshot() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5, 6, 7, 8, 9), 4);
		this.node.replica().snapshot(4L, true);
		this.node.tick(9);
		decide(6);
		this.node.tick(1);
		assertThat(compacted()).isEqualTo(4);
	}

	@Test
	void aSnapshotThatNoNodeFetchesIsReplacedAtOnce() {
		wantSix();
		this.node.tick(5);

		assertThat(compacted()).isEqualTo(6);
	}

	@Test
	void aSnapshotStaysUntilTheNodeThatFetchesItHasIt() {
		fetch(2, 0);
		wantSix();
		this.node.tick(15);
		fetch(2, 10);
		this.node.tick(15);
		fetch(2, 20);
		this.node.tick(15);
		assertThat(compacted()).isEqualTo(4);

		assertThat(fetchEntries(2, 6)).isFalse();
		this.node.tick(15);

		assertThat(compacted()).isEqualTo(6);
		assertThat(this.node.noticed(Notice.Compacted.class)).containsExactly(new Notice.Compacted(4, true),
				new Notice.Compacted(6, true));
	}

	/** Otherwise, the next entries that it needs could be replaced by a snapshot. */
	@Test
	void aNodeThatHasItMayComeAsFarAsThisNodeWasByThen() {
		fetch(2, 0);
		fetch(2, 10);
		fetch(2, 20);
		decide(7);
		wantSix();
		assertThat(fetchEntries(2, 4)).isTrue();
		decide(9);
		this.node.tick(15);
		assertThat(fetchEntries(2, 6)).isTrue();
		this.node.tick(15);
		assertThat(compacted()).isEqualTo(4);

		assertThat(fetchEntries(2, 7)).isTrue();
		this.node.tick(5);

		assertThat(compacted()).isEqualTo(6);
	}

	@Test
	void aNodeThatIsSilentForThreeResendTimeoutsIsNotWaitedFor() {
		fetch(2, 0);
		wantSix();

		this.node.tick(30);
		assertThat(compacted()).isEqualTo(4);
		this.node.tick(15);

		assertThat(compacted()).isEqualTo(6);
	}

	@Test
	void aNodeThatAsksForTheSameAgainAndAgainMakesNoProgress() {
		fetch(2, 0);
		fetch(2, 10);
		wantSix();
		for (int tick = 0; tick < 45; tick++) {
			fetch(2, tick % 2 * 10);
			this.node.tick(1);
		}

		assertThat(compacted()).isEqualTo(6);
	}

	/** Otherwise, a node could prolong its transfer by one byte each time. */
	@Test
	void onlyANodeThatAsksForWhatFollowsItsLastPieceMakesProgress() {
		fetch(2, 0);
		wantSix();
		for (int tick = 0; tick < 45; tick++) {
			fetch(2, tick / 4);
			this.node.tick(1);
		}

		assertThat(compacted()).isEqualTo(6);
	}

	/**
	 * Otherwise, nodes that ask one after the other could keep the snapshot permanently.
	 */
	@Test
	void aNodeThatBeginsWhileOthersAreWaitedForHoldsNothingUp() {
		fetch(2, 0);
		wantSix();
		fetch(4, 0);
		this.node.tick(15);
		fetch(2, 10);
		fetch(4, 10);
		this.node.tick(5);
		fetch(2, 20);
		fetchEntries(2, 6);
		this.node.tick(5);

		assertThat(compacted()).isEqualTo(6);
	}

	/**
	 * Even if a new snapshot is requested, and others are being waited for, before it
	 * asks again.
	 */
	@Test
	void aNodeThatCameTooLateIsWaitedForTheNextTime() {
		fetch(2, 0);
		wantSix();
		fetch(4, 0);
		fetch(2, 10);
		fetch(2, 20);
		fetchEntries(2, 6);
		this.node.tick(5);
		assertThat(compacted()).isEqualTo(6);

		decide(9);
		fetch(5, 0);
		this.node.hear(3, new TakeSnapshot(9));
		assertThat(fetch(4, 10)).isEqualTo(SIX);
		fetchEntries(5, 9);
		this.node.tick(9);
		assertThat(compacted()).isEqualTo(6);
		fetchEntries(4, 9);
		this.node.tick(9);

		assertThat(compacted()).isEqualTo(9);
	}

	/** It has started, and would be complete after three more ticks. */
	@Test
	void aCompactionThatIsUnderWayWaitsAsWell() {
		wantSix();
		this.node.tick(2);
		fetch(2, 0);
		this.node.tick(9);
		assertThat(compacted()).isEqualTo(4);
		fetch(2, 10);
		fetch(2, 20);
		fetchEntries(2, 6);
		this.node.tick(3);

		assertThat(compacted()).isEqualTo(6);
		assertThat(this.node.replica().read(0))
			.hasValue(new LogEntry.Snapshotted<>(0, 6, Payload.ofText("entry 1entry 2entry 3entry 4entry 5entry 6")));
	}

	@Test
	void aTrimWaitsAsWell() {
		fetch(2, 0);
		this.node.hear(3, new TrimLog(FIRST, 6));
		this.node.tick(15);
		assertThat(compacted()).isEqualTo(4);
		assertThat(fetch(2, 10)).isEqualTo(FOUR);

		this.node.tick(35);

		assertThat(this.node.noticed(Notice.Compacted.class)).endsWith(new Notice.Compacted(6, false));
	}

	/** No compaction is waiting any more, so no node is too late. */
	@Test
	void noNodeComesTooLateForACompactionThatWasGivenUp() {
		fetch(2, 0);
		wantSix();
		this.foldingFails = true;
		this.node.tick(45);
		assertThat(this.node.noticed(Notice.CompactionFailed.class)).hasSize(1);

		this.foldingFails = false;
		fetch(4, 0);
		wantSix();
		this.node.tick(9);
		assertThat(compacted()).isEqualTo(4);
		this.node.tick(45);

		assertThat(compacted()).isEqualTo(6);
	}

	private void wantSix() {
		assertThat(this.node.replica().snapshot(6L, true)).isEqualTo(6);
		this.node.settle();
	}

	private void decide(long index) {
		this.node.hear(3, new AcceptDecide(FIRST, 9, List.of(), index));
	}

	/**
	 * A node asks for a piece of the first snapshot. Returns the snapshot that it gets.
	 */
	private SnapshotId fetch(long pid, long offset) {
		this.node.sent.clear();
		this.node.hear(pid, new FetchDecided(0, (offset > 0) ? FOUR : null, offset));
		return this.node.sentTo(pid, SnapshotPiece.class).get(0).snapshot();
	}

	/** A node asks for entries. Returns whether it gets any. */
	private boolean fetchEntries(long pid, long from) {
		this.node.sent.clear();
		this.node.hear(pid, new FetchDecided(from, null, 0));
		return !this.node.sentTo(pid, DecidedPiece.class).isEmpty();
	}

	private long compacted() {
		return this.node.replica().indexes().compacted();
	}

}
