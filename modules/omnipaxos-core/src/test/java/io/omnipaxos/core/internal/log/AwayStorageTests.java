package io.omnipaxos.core.internal.log;

import io.omnipaxos.core.JoiningFolder;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.CompactionMessage.TrimLog;
import io.omnipaxos.core.message.PrepareMessage.FetchUndecided;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.message.PrepareMessage.UndecidedPiece;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.core.Entries.entries;
import static io.omnipaxos.core.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The storage of node 1 is temporarily unavailable for reads, and hardly any entries are
 * in memory. Its owner reads on the log's own thread: compaction waits, while the node
 * keeps running.
 */
class AwayStorageTests {

	private static final LogPosition EMPTY = new LogPosition(Ballot.NONE, 0, 0);

	private static final Ballot FIRST = new Ballot(1, 5, 0, new NodeId(3));

	private static final int SIZE = entry(1).size();

	private final SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3),
			SingleReplica.settings()
				.withElectionTickTimeout(1000)
				.withLimits(new Limits(1000, 100_000, 100_000, 4 * SIZE, 100L * SIZE, 0)),
			new JoiningFolder());

	@Test
	void aSnapshotIsTakenOnceTheStorageCanBeRead() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5, 6, 7), 6);
		this.node.disk.away = true;
		this.node.replica().snapshot(null, true);
		this.node.settle();
		this.node.tick(25);
		assertThat(this.node.noticed(Notice.CompactionFailed.class)).isEmpty();
		assertThat(this.node.replica().indexes().compacted()).isZero();

		this.node.disk.away = false;
		this.node.tick(10);

		assertThat(this.node.noticed(Notice.Compacted.class)).containsExactly(new Notice.Compacted(6, true));
		assertThat(this.node.replica().read(0))
			.hasValue(new LogEntry.Snapshotted<>(0, 6, Payload.ofText("entry 1entry 2entry 3entry 4entry 5entry 6")));
	}

	@Test
	void aTrimWaits() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5, 6, 7), 6);
		this.node.disk.away = true;
		this.node.hear(3, new TrimLog(FIRST, 5));
		this.node.tick(25);
		assertThat(this.node.replica().indexes().compacted()).isZero();

		this.node.disk.away = false;
		this.node.tick(10);

		assertThat(this.node.noticed(Notice.Compacted.class)).containsExactly(new Notice.Compacted(5, false));
		assertThat(this.node.storage.load().compactedSessions().last()).containsExactly(entry(5).id());
	}

	/** Undecided entries are in memory, and only these are adopted in this way. */
	@Test
	void whoAsksForUndecidedEntriesThatAreDecidedIsPromisedAgain() {
		this.node.follow(FIRST, entries(1, 2, 3, 4, 5), 4);
		Ballot later = new Ballot(1, 6, 0, new NodeId(2));
		LogPosition position = new LogPosition(FIRST, 5, 4);
		this.node.disk.away = true;

		this.node.hear(2, new Prepare(later, EMPTY));
		this.node.sent.clear();
		this.node.hear(2, new FetchUndecided(later, position, 1));
		assertThat(this.node.sentTo(2, Promise.class)).containsExactly(new Promise(later, position));
		this.node.hear(2, new FetchUndecided(later, position, 4));

		assertThat(this.node.sentTo(2, UndecidedPiece.class))
			.containsExactly(new UndecidedPiece(later, position, 4, entries(5)));
	}

}
