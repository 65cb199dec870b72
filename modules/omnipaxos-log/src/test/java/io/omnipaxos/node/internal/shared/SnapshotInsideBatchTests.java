package io.omnipaxos.node.internal.shared;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.CatchUpMessage.FetchDecided;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import io.omnipaxos.test.internal.MemoryDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A snapshot has the first of two entries of a batch, which a fail-over may lose. */
class SnapshotInsideBatchTests {

	private static final SharedLog LOG = new SharedLog("orders", 5, null, null);

	private static final Anchor ORIGIN = Anchor.origin(LOG.id());

	private final MemoryDatabase database = new MemoryDatabase();

	private final SharedStorage storage = this.database.connect();

	private int beforeBatch;

	private SharedSnapshot snapshot;

	@BeforeEach
	void takeSnapshot() {
		this.storage.begin(LOG.id());
		this.storage.register(List.of(LOG));
		this.beforeBatch = this.database.commits();
		this.storage.append(List.of(new Append(ORIGIN, 11, List.of(entry(2, 1), entry(2, 2)))));
		LogFeed feed = new LogFeed(LOG, (message) -> {
		}, (any) -> true);
		feed.take(this.storage.read(List.of(ORIGIN)).get(0), 0);
		this.snapshot = feed.describe(new LocalLog.Installed(new StoredSnapshot(new SnapshotId(0, 1), 0),
				SessionTable.EMPTY.with(entry(2, 1).id())));
	}

	@Test
	void anInstanceContinuesWithTheRestOfTheBatch() {
		publish();
		LogLoop loop = load();

		loop.round();

		assertThat(loop.length(LOG.name())).isEqualTo(2);
	}

	@Test
	void itIsNotPublishedIfTheBatchWasLost() {
		replaceBatch();

		publish();

		assertThat(this.storage.logs().get(LOG.name()).snapshot()).isNull();
	}

	@Test
	void anInstanceThatHasLoadedItStopsIfTheBatchWasLost() {
		publish();
		LogLoop loop = load();

		replaceBatch();

		assertThatThrownBy(loop::round).isInstanceOf(HistoryLostException.class);
	}

	@Test
	void anInstanceStopsIfASnapshotHasItsEntriesInAnotherOrder() {
		this.database.failOver(this.beforeBatch);
		LogFeed earlier = readAfter(12, entry(2, 1), entry(3, 1));
		this.database.failOver(this.beforeBatch);
		LogFeed later = readAfter(13, entry(3, 1));
		append(later, 14, entry(2, 1));

		this.snapshot = describeBoth(later);
		publish();

		assertThatThrownBy(() -> earlier.skipToSnapshot(this.storage.logs().get(LOG.name())))
			.isInstanceOf(HistoryLostException.class);
	}

	@Test
	void aSnapshotKeepsTheAnchorOfEveryInstanceThatHasAllItsEntries() {
		this.database.failOver(this.beforeBatch);
		LogFeed feed = readAfter(12, entry(2, 1), entry(3, 1));
		Anchor first = feed.anchor();
		append(feed, 13, entry(2, 1), entry(3, 1));
		append(feed, 14);

		assertThat(describeBoth(feed).anchor()).isEqualTo(first);
	}

	private LogFeed readAfter(long mark, Entry... entries) {
		LogFeed feed = new LogFeed(LOG, (message) -> {
		}, (any) -> true);
		append(feed, mark, entries);
		return feed;
	}

	private void append(LogFeed feed, long mark, Entry... entries) {
		this.storage.append(List.of(new Append(feed.anchor(), mark, List.of(entries))));
		feed.take(this.storage.read(List.of(feed.anchor())).get(0), 0);
	}

	private static SharedSnapshot describeBoth(LogFeed feed) {
		return feed.describe(new LocalLog.Installed(new StoredSnapshot(new SnapshotId(0, 2), 0),
				SessionTable.of(List.of(entry(2, 1).id(), entry(3, 1).id()))));
	}

	private void publish() {
		this.storage.writePiece(this.snapshot, 0, Payload.EMPTY);
		this.storage.publish(this.snapshot);
	}

	private void replaceBatch() {
		this.database.failOver(this.beforeBatch);
		this.storage.append(List.of(new Append(ORIGIN, 12, List.of(entry(3, 1)))));
	}

	/** Returns a loop that has delivered the snapshot, and has not read any batch. */
	private LogLoop load() {
		LocalLog local = new LocalLog(new MemoryStorageFactory("node-4", 0).open(LOG.name()));
		LogLoop loop = new LogLoop(this.storage, new Roster(new NodeId(2), "host", Map.of()), Map.of(LOG.name(), local),
				(log, message) -> {
				}, (log, installed) -> {
				}, (failure) -> {
				});
		loop.round();
		loop.offer(LOG.name(), new FetchDecided(1, null, 0));
		return loop;
	}

	private static Entry entry(long node, long seq) {
		return new Entry.Command(new ProposalId(new NodeId(node), 1, seq), Payload.EMPTY);
	}

}
