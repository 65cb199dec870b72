package io.omnipaxos.storage.internal.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import javax.sql.DataSource;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import io.omnipaxos.test.internal.MemoryDatabase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The contract of shared storages, on each database and on the one of the simulator. */
@Tag("full")
@ParameterizedClass
@EnumSource(SharedStorageTests.Kind.class)
class SharedStorageTests {

	private static final long LOG = 1L << 62;

	private static final NodeId NODE = new NodeId(7);

	private final Supplier<SharedStorage> connections;

	private final SharedStorage storage;

	private final LogCursor cursor = new LogCursor(new SharedLog("orders", LOG, null, null));

	private long seq;

	SharedStorageTests(Kind kind) {
		this.connections = kind.newDatabase();
		this.storage = this.connections.get();
		this.storage.begin(LOG);
		this.storage.register(List.of(new SharedLog("orders", LOG, null, null)));
	}

	@AfterEach
	void close() {
		this.storage.close();
	}

	@Test
	void logsAreRegisteredTogetherOrNotAtAll() {
		SharedLog other = new SharedLog("Orders", 2, null, null);

		assertThat(this.storage.register(List.of(other, new SharedLog("orders", 3, null, null)))).isFalse();
		assertThat(this.storage.logs()).containsOnlyKeys("orders");
		assertThat(this.storage.register(List.of(other))).isTrue();
		assertThat(this.storage.logs()).containsEntry("Orders", other);
	}

	@Test
	void oneAppendWritesSeveralLogs() {
		this.storage.begin(2);
		List<Entry> large = List.of(entry(1 << 20));
		List<Entry> small = List.of(entry(1), entry(0));

		this.storage.append(List.of(new Append(Anchor.origin(LOG), 5, large), new Append(Anchor.origin(2), 6, small)));

		assertThat(this.storage.read(List.of(Anchor.origin(2), Anchor.origin(LOG))))
			.extracting((page) -> page.batches().get(1))
			.containsExactly(new Batch(1, 0, 6, small), new Batch(1, 0, 5, large));
	}

	@Test
	void anAppendAndAReadTogetherShowTheCommittedBatches() {
		this.storage.begin(2);
		List<Entry> large = List.of(entry(1 << 20));
		List<Anchor> anchors = List.of(Anchor.origin(2), Anchor.origin(LOG));

		List<Page> pages = this.storage.appendAndRead(List.of(new Append(Anchor.origin(LOG), 5, large)), anchors);

		assertThat(pages.get(1).batches()).endsWith(new Batch(1, 0, 5, large));
		try (SharedStorage other = this.connections.get()) {
			assertThat(other.read(anchors)).isEqualTo(pages);
		}
	}

	@Test
	void longLogsAreReadInPages() {
		List<Entry> written = new ArrayList<>();
		for (int i = 0; i < 300; i++) {
			written.addAll(append(entry((i % 50 == 0) ? 1 << 20 : 10)));
		}
		LogCursor reader = new LogCursor(log());

		assertThat(this.storage.read(List.of(reader.anchor())).get(0).more()).isTrue();
		assertThat(read(this.storage, reader)).hasSize(300).isEqualTo(written);
	}

	@Test
	void anAppendAfterAnotherHistoryIsDropped() {
		append(entry(1));
		Anchor lost = new Anchor(LOG, 1, List.of(this.cursor.anchor().sum() + 1));

		this.storage.append(List.of(new Append(lost, 9, List.of(entry(1)))));

		assertThat(read(this.storage, this.cursor)).isEmpty();
		assertThat(lost.isIn(this.storage.read(List.of(lost)).get(0))).isFalse();
	}

	/**
	 * Otherwise, a busy instance near the database would keep a slow one from writing.
	 */
	@Test
	void aWriterThatIsFarBehindGetsTheNextPosition() {
		LogCursor slow = new LogCursor(log());
		for (int i = 0; i < Anchor.WINDOW + 5; i++) {
			append(entry(1));
		}
		Entry entry = entry(1);

		this.storage.append(List.of(new Append(slow.anchor(), mark(), List.of(entry))));

		assertThat(read(this.storage, slow)).hasSize(Anchor.WINDOW + 6).endsWith(entry);
	}

	@Test
	void aMovedLogTakesNoAppends() {
		Entry entry = entry(1);
		this.storage.markMoved("file:/data");

		assertThat(log().moved()).isEqualTo("file:/data");
		assertThat(append(entry)).isEmpty();
		this.storage.markMoved(null);
		assertThat(append(entry)).containsExactly(entry);
	}

	@Test
	void concurrentWritersReadTheSameLog() {
		List<CompletableFuture<List<Entry>>> writers = LongStream.rangeClosed(2, 5)
			.mapToObj((node) -> CompletableFuture.supplyAsync(() -> write(new NodeId(node), 30),
					(task) -> new Thread(task).start()))
			.toList();
		List<List<Entry>> seen = writers.stream().map(CompletableFuture::join).toList();

		List<Entry> all = read(this.storage, this.cursor);
		assertThat(all).hasSize(120);
		assertThat(seen).allSatisfy((prefix) -> assertThat(prefix).isEqualTo(all.subList(0, prefix.size())));
	}

	private List<Entry> write(NodeId node, int count) {
		LogCursor own = new LogCursor(new SharedLog("orders", LOG, null, null));
		List<Entry> seen = new ArrayList<>();
		try (SharedStorage connection = this.connections.get()) {
			for (int i = 1; i <= count; i++) {
				Entry entry = new Entry.Command(new ProposalId(node, 1, i), Payload.EMPTY);
				while (!own.sessions().covers(entry.id())) {
					connection.append(List.of(new Append(own.anchor(), mark(), List.of(entry))));
					seen.addAll(read(connection, own));
				}
			}
		}
		return seen;
	}

	@Test
	void aSnapshotIsPublishedOnlyIfItIsCompleteOfThisHistoryAndLater() {
		append(entry(1));
		SharedSnapshot early = written(snapshot(1, this.cursor.anchor(), 1));
		append(entry(1));
		SharedSnapshot late = snapshot(2, this.cursor.anchor(), SharedStorage.PIECE_BYTES + 1);
		this.storage.writePiece(late, 0, Payload.of(new byte[SharedStorage.PIECE_BYTES]));

		this.storage.publish(late);
		this.storage.publish(written(snapshot(3, new Anchor(LOG, 2, List.of(99L)), 1)));
		assertThat(log().snapshot()).isNull();
		this.storage.publish(written(late));
		this.storage.publish(early);
		assertThat(log().snapshot()).isEqualTo(late);
	}

	@Test
	void aSnapshotThatEndsInsideABatchIsPublishedOnlyWithThatBatch() {
		Anchor origin = this.cursor.anchor();
		SharedSnapshot inside = written(new SharedSnapshot(1, origin, 11, 1, 0, this.cursor.sessions(), -5));
		this.storage.publish(inside);
		this.storage.append(List.of(new Append(origin, 11, List.of(entry(1), entry(1)))));
		this.storage.publish(written(new SharedSnapshot(2, origin, 12, 1, 0, this.cursor.sessions(), -5)));
		assertThat(log().snapshot()).isNull();

		this.storage.publish(inside);

		assertThat(log().snapshot()).isEqualTo(inside);
	}

	@Test
	void aSweepKeepsThePublishedSnapshotItsAnchorAndLaterPieces() {
		append(entry(1));
		SharedSnapshot early = written(snapshot(1, this.cursor.anchor(), 0));
		assertThat(this.storage.sweep(LOG)).isFalse();
		append(entry(1));
		SharedSnapshot published = written(snapshot(2, this.cursor.anchor(), 0));
		List<Entry> tail = append(entry(1));
		SharedSnapshot later = written(snapshot(3, this.cursor.anchor(), 0));
		this.storage.publish(published);

		await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> !this.storage.sweep(LOG));

		assertThat(this.storage.read(List.of(Anchor.origin(LOG))).get(0).batches()).extracting(Batch::position)
			.containsExactly(2L, 3L);
		assertThat(read(this.storage, new LogCursor(log()))).isEqualTo(tail);
		assertThat(this.storage.readPiece(early, 0)).isNull();
		assertThat(this.storage.readPiece(published, 0)).isEqualTo(Payload.EMPTY);
		assertThat(this.storage.readPiece(later, 0)).isNotNull();
	}

	@Test
	void aDeletedLogLeavesNothing() {
		SharedSnapshot snapshot = written(snapshot(1, this.cursor.anchor(), 1));

		this.storage.delete(LOG);

		assertThat(this.storage.logs()).isEmpty();
		assertThat(this.storage.read(List.of(Anchor.origin(LOG))).get(0).batches()).isEmpty();
		assertThat(this.storage.readPiece(snapshot, 0)).isNull();
	}

	@Test
	void instancesKeepTheirStartAndReplaceTheirFacts() {
		this.storage.renew(NODE, "pod-ä'", Map.of("a", "1"));
		long started = this.storage.instances().get(0).started();
		this.storage.renew(new NodeId(8), "other", Map.of());
		this.storage.renew(NODE, "pod-ä'", Map.of("b", "ü\n"));
		this.storage.remove(new NodeId(8));

		assertThat(this.storage.instances()).singleElement().satisfies((instance) -> {
			assertThat(instance.name()).isEqualTo("pod-ä'");
			assertThat(instance.started()).isEqualTo(started);
			assertThat(instance.facts()).isEqualTo(Map.of("b", "ü\n"));
			assertThat(instance.now()).isCloseTo(System.currentTimeMillis(), Assertions.within(60_000L));
		});
	}

	@Test
	void nodesAppendAtOnceAndANewOneHasEverything() {
		EntryType<byte[]> type = EntryType.ofBytes("orders");
		try (OmniPaxosNode first = node(2, type); OmniPaxosNode second = node(3, type)) {
			List<CompletableFuture<Appended>> appends = IntStream.range(0, 200)
				.mapToObj((i) -> ((i % 2 == 0) ? first : second).log(type).append(new byte[i * 100]))
				.toList();

			assertThat(appends).map((append) -> append.join().index()).doesNotHaveDuplicates();
		}
		try (OmniPaxosNode third = node(4, type)) {
			assertThat(third.log(type).readBarrier().join()).isEqualTo(200);
		}
	}

	private OmniPaxosNode node(long id, EntryType<?> type) {
		ServerConfig server = ServerConfig.of(new NodeId(id)).withElectionTickTimeout(5);
		OmniPaxosNode node = new SharedTransport(this.connections, new MemoryStorageFactory("node-" + id, 0), "host")
			.configure(OmniPaxosNode.builder(new OmniPaxosConfig(SharedStorage.CONFIGURATION, server)).log(type))
			.build();
		node.start();
		return node;
	}

	private SharedLog log() {
		return this.storage.logs().get("orders");
	}

	private Entry entry(int bytes) {
		return new Entry.Command(new ProposalId(NODE, 1, ++this.seq), Payload.of(new byte[bytes]));
	}

	private static long mark() {
		return ThreadLocalRandom.current().nextLong(1, Anchor.MAX_MARK);
	}

	/** Returns the entries that the cursor has read afterwards. */
	private List<Entry> append(Entry entry) {
		this.storage.append(List.of(new Append(this.cursor.anchor(), mark(), List.of(entry))));
		return read(this.storage, this.cursor);
	}

	private static List<Entry> read(SharedStorage storage, LogCursor cursor) {
		List<Entry> entries = new ArrayList<>();
		Page page;
		do {
			page = storage.read(List.of(cursor.anchor())).get(0);
			assertThat(cursor.anchor().isIn(page)).isTrue();
			page.batches().stream().filter(cursor::isNext).forEach((batch) -> entries.addAll(cursor.take(batch)));
		}
		while (page.more());
		return entries;
	}

	private SharedSnapshot snapshot(long id, Anchor anchor, long size) {
		return new SharedSnapshot(id, anchor, this.cursor.index(), size, this.cursor.sessions(), -5);
	}

	private SharedSnapshot written(SharedSnapshot snapshot) {
		for (long piece = 0; piece < snapshot.pieces(); piece++) {
			long offset = piece * SharedStorage.PIECE_BYTES;
			this.storage.writePiece(snapshot, offset,
					Payload.of(new byte[(int) Math.min(SharedStorage.PIECE_BYTES, snapshot.size() - offset)]));
		}
		return snapshot;
	}

	enum Kind {

		MEMORY, H2_IN_MEMORY, POSTGRESQL, MARIADB, MYSQL;

		Supplier<SharedStorage> newDatabase() {
			return switch (this) {
				case MEMORY -> new MemoryDatabase()::connect;
				case H2_IN_MEMORY -> withTables(H2.newPatientDatabase());
				case POSTGRESQL -> withTables(postgres());
				case MARIADB -> withTables(InnoDb.MARIADB.dataSource(InnoDb.MARIADB.newDatabase()));
				case MYSQL -> withTables(InnoDb.MYSQL.dataSource(InnoDb.MYSQL.newDatabase()));
			};
		}

		static PGSimpleDataSource postgres() {
			PGSimpleDataSource dataSource = new PGSimpleDataSource();
			dataSource.setUrl(Postgres.newSchema().getUrl());
			dataSource.setUser(Postgres.USER);
			return dataSource;
		}

		private static Supplier<SharedStorage> withTables(DataSource dataSource) {
			try (JdbcSharedStorage first = new JdbcSharedStorage(dataSource, "shop")) {
				first.createTables();
			}
			return () -> new JdbcSharedStorage(dataSource, "shop");
		}

	}

}
