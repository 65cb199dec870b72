package io.omnipaxos.core.internal.compaction;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.message.AcceptMessage.AcceptDecide;
import io.omnipaxos.core.message.CatchUpMessage.SnapshotPiece;
import io.omnipaxos.core.message.CompactionMessage.TrimLog;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.SnapshotData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Node 1 follows node 3, has decided four entries of six, and is told to take a snapshot.
 * The test is its owner, and can create the snapshot at any time.
 */
class SnapshotMakingTests {

	private static final Ballot FIRST = new Ballot(1, 5, 0, new NodeId(3));

	private final SingleReplica node = SingleReplica.askingForSnapshots(ClusterConfig.of(1, 1, 2, 3));

	private SnapshotTask task;

	@BeforeEach
	void askForASnapshot() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5, 6), 4);
		this.node.replica().snapshot(null, true);
		this.node.settle();
		this.task = this.node.asked.remove();
	}

	@Test
	void theLogGoesOnWhileASnapshotIsMade() {
		assertThat(this.task.index()).isEqualTo(4);
		this.node.hear(3, new AcceptDecide(FIRST, 6, entries(7), 7));
		this.node.tick(10);
		assertThat(this.node.replica().indexes().decided()).isEqualTo(7);
		assertThat(this.node.replica().indexes().compacted()).isZero();

		fold(this.task);
		handBack(this.task);

		assertThat(this.node.replica().read(0)).hasValue(snapshot(0, 4, 1, 2, 3, 4));
		assertThat(this.node.noticed(Notice.Compacted.class)).containsExactly(new Notice.Compacted(4, true));
		assertThat(this.task.isOver()).isTrue();
		assertThat(this.node.asked).isEmpty();
	}

	@Test
	void aTrimWaitsForTheSnapshotThatIsMade() {
		this.node.hear(3, new TrimLog(FIRST, 2));
		this.node.tick(2);
		assertThat(this.node.replica().indexes().compacted()).isZero();

		fold(this.task);
		handBack(this.task);

		assertThat(this.node.replica().read(0)).hasValue(snapshot(0, 4, 1, 2, 3, 4));
		assertThat(this.node.noticed(Notice.Compacted.class)).containsExactlyInAnyOrder(new Notice.Compacted(4, true),
				new Notice.Compacted(2, false));
		assertThat(this.node.asked).isEmpty();
	}

	/** The protocol does not read from the disk, and a trim needs no folder. */
	@Test
	void aTrimIsReadByTheOwnerToo() {
		fold(this.task);
		handBack(this.task);
		this.node.disk.away = true;
		this.node.hear(3, new AcceptDecide(FIRST, 6, List.of(), 6));
		this.node.hear(3, new TrimLog(FIRST, 5));
		SnapshotTask trim = this.node.asked.remove();
		assertThat(trim.isTrim()).isTrue();

		trim.fail(new IllegalStateException("There is no thread"));
		handBack(trim);
		SnapshotTask next = this.node.asked.remove();
		next.fold(null, this.node.storage);
		handBack(next);

		assertThat(this.node.replica().indexes().compacted()).isEqualTo(5);
		assertThat(this.node.storage.load().compactedSessions()).isEqualTo(SessionTable.of(ids(5)));
		assertThat(this.node.noticed(Notice.CompactionFailed.class)).isEmpty();
		assertThat(this.node.disk.readsInVain).isZero();
	}

	@Test
	void entriesThatWentUnderTheFoldAreNotMissed() {
		Payload content = Payload.ofText("of a peer");
		this.node.hear(2,
				new SnapshotPiece(FIRST, 4, new SnapshotId(0, 8), content.size(), 0, content, SessionTable.EMPTY));
		fold(this.task);
		handBack(this.task);

		assertThat(this.node.replica().read(0)).hasValue(new LogEntry.Snapshotted<>(0, 8, content));
	}

	@Test
	void aSnapshotOfAPeerThatComesMeanwhileIsKept() {
		Payload content = Payload.ofText("of a peer");
		fold(this.task);
		this.node.hear(2,
				new SnapshotPiece(FIRST, 4, new SnapshotId(0, 8), content.size(), 0, content, SessionTable.EMPTY));
		handBack(this.task);

		assertThat(this.node.replica().read(0)).hasValue(new LogEntry.Snapshotted<>(0, 8, content));
		assertThat(this.task.isOver()).isTrue();
	}

	@Test
	void anAttemptThatFailsLeavesTheLogAsItWas() {
		IllegalStateException cause = new IllegalStateException("The test wants it");
		this.task.fail(cause);
		handBack(this.task);

		assertThat(this.node.noticed(Notice.CompactionFailed.class))
			.containsExactly(new Notice.CompactionFailed(4, cause));
		assertThat(this.node.replica().indexes().compacted()).isZero();

		this.node.replica().snapshot(null, true);
		this.node.settle();
		makeTheNext();
		assertThat(this.node.replica().indexes().compacted()).isEqualTo(4);
	}

	/** For example a snapshot of 2 GiB, or one that exceeds the free heap. */
	@Test
	void aSnapshotThatTheHeapHasNoRoomForIsAFailedAttempt() {
		OutOfMemoryError cause = new OutOfMemoryError("Java heap space");
		this.task.fold((base) -> {
			throw cause;
		}, this.node.storage);
		handBack(this.task);

		assertThat(this.node.noticed(Notice.CompactionFailed.class))
			.containsExactly(new Notice.CompactionFailed(4, cause));
	}

	/** Node 2 made its first proposal after the snapshot was requested. */
	@Test
	void aStateMayHaveGoneFurtherThanWasAskedFor() {
		Entry late = new Entry.Command(new ProposalId(new NodeId(2), 1, 1), Payload.ofText("late"));
		this.node.hear(3, new AcceptDecide(FIRST, 6, List.of(late), 7));

		this.task.take(7, SnapshotData.of(Payload.ofText("state")), this.node.storage);
		handBack(this.task);

		assertThat(this.node.replica().read(0)).hasValue(new LogEntry.Snapshotted<>(0, 7, Payload.ofText("state")));
		assertThat(this.node.storage.load().compactedSessions())
			.isEqualTo(new SessionTable(List.of(late.id(), entries(6).get(0).id())));
	}

	@Test
	void aStateThatHasSeenAStopSignLeavesItInTheLog() {
		Entry stopSign = new Entry.StopSign(new ProposalId(new NodeId(2), 1, 1), ClusterConfig.of(2, 1, 2),
				Payload.EMPTY);
		this.node.hear(3, new AcceptDecide(FIRST, 6, List.of(stopSign), 7));

		this.task.take(7, SnapshotData.of(Payload.ofText("state")), this.node.storage);
		handBack(this.task);

		assertThat(this.node.replica().indexes().compacted()).isEqualTo(6);
	}

	@Test
	void aSnapshotIsHandedBackOnce() {
		fold(this.task);
		handBack(this.task);
		assertThatIllegalArgumentException().isThrownBy(() -> this.node.replica().made(this.task));
	}

	@Test
	void whatWasTakenIsReleasedOnceItIsStored() {
		AtomicInteger released = new AtomicInteger();
		this.task.take(4, new SnapshotData() {

			@Override
			public long size() {
				return 5;
			}

			@Override
			public Payload read(long offset, int length) {
				assertThat(released).hasValue(0);
				return Payload.ofText("state").slice((int) offset, (int) offset + length);
			}

			@Override
			public void release() {
				released.incrementAndGet();
			}

		}, this.node.storage);
		handBack(this.task);

		assertThat(released).hasValue(1);
		assertThat(this.node.replica().read(0)).hasValue(new LogEntry.Snapshotted<>(0, 4, Payload.ofText("state")));
	}

	private void makeTheNext() {
		SnapshotTask next = this.node.asked.remove();
		fold(next);
		handBack(next);
	}

	private void fold(SnapshotTask some) {
		some.fold(new JoiningFolder(), this.node.storage);
	}

	private void handBack(SnapshotTask some) {
		this.node.replica().made(some);
		this.node.settle();
		this.node.tick(1);
	}

	private static List<ProposalId> ids(long... numbers) {
		return entries(numbers).stream().map(Entry::id).toList();
	}

	private static LogEntry<Payload> snapshot(long base, long index, long... numbers) {
		StringBuilder content = new StringBuilder();
		entries(numbers).forEach((entry) -> content.append(((Entry.Command) entry).payload().asText()));
		return new LogEntry.Snapshotted<>(base, index, Payload.ofText(content.toString()));
	}

}
