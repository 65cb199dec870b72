package io.omnipaxos.core.internal.compaction;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.CatchUpMessage;
import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.CompactionMessage.TakeSnapshot;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Node 1 follows node 3, has decided four entries of six, and replaces its snapshot by
 * that of node 2.
 */
class RenewalTests {

	private static final Ballot FIRST = new Ballot(1, 5, 0, new NodeId(3));

	private static final NodeId OTHER = new NodeId(2);

	private final SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3), SingleReplica.settings(),
			new JoiningFolder());

	@BeforeEach
	void follow() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5, 6), 4);
		this.node.sent.clear();
	}

	@Test
	void takesTheSnapshotOfAnotherNodePieceByPiece() {
		begin();
		assertThat(this.node.sentTo(2, Message.class)).containsExactly(new TakeSnapshot(4),
				new FetchDecided(3, null, 0, null));

		hear(2, 4, "what node 2 ", 0, 20);
		assertThat(this.node.sentTo(2, FetchDecided.class))
			.containsExactly(new FetchDecided(3, new SnapshotId(0, 4), 12, null));
		hear(2, 4, "has made", 12, 20);
		this.node.tick(1);

		assertThat(this.node.noticed(Notice.Renewed.class)).containsExactly(new Notice.Renewed(OTHER, 4, true));
		assertThat(this.node.replica().read(0))
			.hasValue(new LogEntry.Snapshotted<>(0, 4, Payload.ofText("what node 2 has made")));
		assertThat(this.node.replica().indexes()).returns(4L, (indexes) -> indexes.decided())
			.returns(6L, (indexes) -> indexes.accepted());
		assertThat(this.node.noticed(Notice.SnapshotInstalled.class)).isEmpty();
	}

	/** The log keeps running, and an existing snapshot is not the requested one. */
	@Test
	void takesNoOtherSnapshot() {
		begin();
		hear(3, 4, "of node 3", 0, 9);
		hear(2, 3, "too early", 0, 9);
		this.node.hear(3, new AcceptDecide(FIRST, 6, entries(), 6));
		hear(2, 6, "all", 0, 3);
		this.node.tick(1);

		assertThat(this.node.replica().read(0)).hasValue(new LogEntry.Snapshotted<>(0, 6, Payload.ofText("all")));
	}

	/** It was created from the state of this node, and would replace the other one. */
	@Test
	void dropsTheOwnSnapshotThatIsBeingWritten() {
		begin();
		hear(2, 4, "what ", 0, 9);
		this.node.hear(3, new AcceptDecide(FIRST, 6, entries(), 6));
		this.node.replica().snapshot(5L, true);
		this.node.tick(2);
		hear(2, 4, "else", 5, 9);
		this.node.tick(3);

		assertThat(this.node.replica().read(0))
			.hasValue(new LogEntry.Snapshotted<>(0, 5, Payload.ofText("what elseentry 5")));
	}

	/** Otherwise, a listener would receive the snapshot instead of the entries. */
	@Test
	void waitsForWhatNeedsTheEntriesOneByOne() {
		this.node.replica().keepFrom(2);
		begin();
		hear(2, 4, "all", 0, 3);
		this.node.tick(20);
		assertThat(this.node.replica().indexes().compacted()).isZero();

		this.node.replica().keepFrom(4);
		this.node.sent.clear();
		this.node.tick(20);
		assertThat(this.node.sentTo(2, FetchDecided.class)).isNotEmpty();
		hear(2, 4, "all", 0, 3);
		assertThat(this.node.replica().indexes().compacted()).isEqualTo(4);
	}

	@Test
	void asksAgainAndGivesUpWhereNothingComes() {
		begin();
		this.node.sent.clear();
		this.node.tick(100);
		assertThat(this.node.sentTo(2, Message.class)).filteredOn((message) -> message instanceof CatchUpMessage)
			.hasSize(10);

		this.node.tick(3000);

		assertThat(this.node.noticed(Notice.Renewed.class)).containsExactly(new Notice.Renewed(OTHER, 4, false));
	}

	@Test
	void givesUpOnceTheOtherNodeIsNoMemberAnyMore() {
		begin();
		Entry.StopSign change = new Entry.StopSign(new ProposalId(new NodeId(3), 9, 1),
				new Membership(ClusterConfig.of(2, 1, 3, 4), Map.of(), Map.of(), true), Payload.EMPTY);
		this.node.hear(3, new AcceptDecide(FIRST, 6, List.of(change), 7));
		this.node.tick(20);

		assertThat(this.node.noticed(Notice.Renewed.class)).containsExactly(new Notice.Renewed(OTHER, 4, false));
	}

	@Test
	void refusesWhereNothingFollowsTheSnapshotThatThereIs() {
		this.node.replica().snapshot(4L, true);
		this.node.tick(2);

		assertThatExceptionOfType(CompactionException.class).isThrownBy(() -> this.node.replica().renew(OTHER));
	}

	private void begin() {
		this.node.replica().renew(OTHER);
		this.node.settle();
	}

	private void hear(long from, long index, String data, long offset, long size) {
		this.node.hear(from, new SnapshotPiece(FIRST, 3, new SnapshotId(0, index), size, offset, Payload.ofText(data),
				SessionTable.of(entries(1, 2, 3, 4).stream().map((entry) -> entry.id()).toList()), Lineage.UNKNOWN, 7));
	}

}
