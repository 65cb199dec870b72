package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.LongStream;

import javax.sql.DataSource;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.InstallSnapshot;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.StageSnapshot;
import io.omnipaxos.core.storage.StorageOp.Trim;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Obsolete rows are deleted a few megabytes at a time, on each database. */
@Tag("full")
@ParameterizedClass
@ValueSource(strings = { "h2", "postgresql", "mariadb", "mysql" })
class SweepTests {

	private static final Payload LARGE = bytes(900_000, 1);

	private final Queue<Runnable> sweeps = new ArrayDeque<>();

	private final DataSource dataSource;

	SweepTests(String platform) {
		this.dataSource = switch (platform) {
			case "postgresql" -> SharedStorageTests.Kind.postgres();
			case "mariadb" -> InnoDb.MARIADB.dataSource(InnoDb.MARIADB.newDatabase());
			case "mysql" -> InnoDb.MYSQL.dataSource(InnoDb.MYSQL.newDatabase());
			default -> H2.newDatabase();
		};
		Schemas.create(this.dataSource, platform);
	}

	@Test
	void aSmallWriteDeletesLittleAndALargeOneMoreThanItAdds() throws SQLException {
		try (Storage storage = open()) {
			storage.write(List.of(new Append(0, large(0, 14))));

			storage.write(List.of(new SetDecided(14, sessions(1, 1)), new Trim(13, sessions(1, 1))));
			assertThat(stored("omnipaxos_entries")).isEqualTo(11);

			storage.write(List.of(new Append(14, large(14, 20))));
			assertThat(stored("omnipaxos_entries")).isLessThan(11);
			assertThat(storage.entries(13, 20, Long.MAX_VALUE)).isEqualTo(large(13, 20));
		}
	}

	@Test
	void abandonedReplacedAndTrimmedSnapshotsLeaveNothing() throws SQLException {
		try (Storage storage = open()) {
			storage.write(List.of(new Append(0, large(0, 3)), new SetDecided(3, sessions(1, 1))));
			stage(storage, new SnapshotId(0, 1), 5);
			SnapshotId first = stage(storage, new SnapshotId(0, 1), 4);
			storage.write(List.of(new InstallSnapshot(first, sessions(1, 1))));
			assertThat(stored("omnipaxos_snapshot")).isEqualTo(4);

			SnapshotId second = stage(storage, new SnapshotId(0, 2), 3);
			storage.write(List.of(new InstallSnapshot(second, sessions(1, 1))));
			assertThat(stored("omnipaxos_snapshot")).as("the write deletes only a piece").isEqualTo(4);
			runSweeps();
			assertThat(stored("omnipaxos_snapshot")).isEqualTo(3);
			assertThat(storage.snapshot(second, 0, LARGE.size())).isEqualTo(LARGE);

			storage.write(List.of(new Trim(3, sessions(1, 1))));
			runSweeps();
			assertThat(stored("omnipaxos_snapshot")).isZero();
		}
	}

	@Test
	void anIdleLogDeletesWhatACrashHasLeft() throws SQLException {
		try (Storage crashed = open()) {
			replaceALargeSnapshot(crashed);
			LogRows.disown(this.dataSource, "orders");

			try (Storage storage = new JdbcStorages(this.dataSource, "shop", new NodeId(1)).open("orders")) {
				await().untilAsserted(() -> assertThat(stored("omnipaxos_snapshot")).isOne());
				assertThat(storage.snapshot(new SnapshotId(0, 2), 0, LARGE.size())).isEqualTo(LARGE);
			}
		}
	}

	@Test
	void closingDeletesTheRestOfAReplacedSnapshot() throws SQLException {
		try (Storage storage = open()) {
			replaceALargeSnapshot(storage);
		}

		assertThat(stored("omnipaxos_snapshot")).isOne();
		runSweeps();
	}

	@ParameterizedTest
	@EnumSource(names = { "REFUSED", "STATEMENT_LOST" })
	void aSweepThatFailsContinuesAfterTheNextWrite(FaultyDataSource.Fault fault) throws SQLException {
		FaultyDataSource faulty = new FaultyDataSource(this.dataSource);
		try (Storage storage = open(faulty.dataSource())) {
			replaceALargeSnapshot(storage);
			faulty.failAt(1, fault);
			runSweeps();

			storage.write(List.of(new Append(3, large(3, 4))));
			runSweeps();
			assertThat(stored("omnipaxos_snapshot")).isOne();
		}
	}

	@Test
	void noSweepCommitsWhatAFailedWriteHasLeft() throws SQLException {
		FaultyDataSource faulty = new FaultyDataSource(this.dataSource);
		try (Storage storage = open(faulty.dataSource())) {
			replaceALargeSnapshot(storage);
			faulty.failAt(2, FaultyDataSource.Fault.ERROR_AFTER_ERROR);
			assertThatExceptionOfType(NoClassDefFoundError.class)
				.isThrownBy(() -> storage.write(List.of(new Append(3, List.of(command(3, bytes(10, 1)))))));
			runSweeps();
		}

		try (Connection connection = this.dataSource.getConnection()) {
			assertThat(Sql.<Long>row(connection, "select max(first_index) from omnipaxos_entries",
					(row) -> row.getLong(1)))
				.isLessThan(3);
		}
	}

	private void replaceALargeSnapshot(Storage storage) throws SQLException {
		storage.write(List.of(new Append(0, large(0, 3)), new SetDecided(3, sessions(1, 1))));
		storage.write(List.of(new InstallSnapshot(stage(storage, new SnapshotId(0, 1), 10), sessions(1, 1))));
		storage.write(List.of(new InstallSnapshot(stage(storage, new SnapshotId(0, 2), 1), sessions(1, 1))));
		assertThat(stored("omnipaxos_snapshot")).isGreaterThan(7);
	}

	private void runSweeps() {
		while (!this.sweeps.isEmpty()) {
			this.sweeps.remove().run();
		}
	}

	/** The snapshot that it would delete may be that of the new owner by now. */
	@Test
	void aWriterThatWasReplacedDeletesNothing() throws SQLException {
		try (Storage storage = open()) {
			stage(storage, new SnapshotId(0, 1), 1);
			LogRows.disown(this.dataSource, "orders");

			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> stage(storage, new SnapshotId(0, 2), 1))
				.withMessageContaining("opened by another process");
			assertThat(stored("omnipaxos_snapshot")).isOne();
		}
	}

	@Test
	void aSweepOfSharedLogsDeletesLittle() throws SQLException {
		SharedLog log = new SharedLog("orders", 5, null, null);
		LogCursor cursor = new LogCursor(log);
		try (JdbcSharedStorage storage = new JdbcSharedStorage(this.dataSource, "shop")) {
			storage.createTables();
			storage.begin(log.id());
			storage.register(List.of(log));
			for (int i = 0; i < 5 + Anchor.WINDOW; i++) {
				storage.append(List
					.of(new SharedStorage.Append(cursor.anchor(), i + 1, (i < 5) ? large(i, i + 1) : List.of())));
				storage.read(List.of(cursor.anchor()))
					.get(0)
					.batches()
					.stream()
					.filter(cursor::isNext)
					.forEach(cursor::take);
			}
			SharedSnapshot empty = new SharedSnapshot(1, cursor.anchor(), cursor.index(), 0, cursor.sessions(), 0);
			storage.writePiece(empty, 0, Payload.EMPTY);
			storage.publish(empty);

			assertThat(storage.sweep(log.id())).isTrue();
			assertThat(stored("omnipaxos_shared_batch")).isEqualTo(2);
		}
	}

	private Storage open() {
		return open(this.dataSource);
	}

	/** The sweeps between its writes only run when the test says so. */
	private Storage open(DataSource source) {
		SharedConnection reads = new SharedConnection();
		reads.opened();
		return JdbcStorage.open(new Database(source, JdbcStorages.dialectOf(source), reads, System::nanoTime),
				new JdbcStorages(source, "shop", new NodeId(1)).identity(), "orders", null, this.sweeps::add,
				reads::closed);
	}

	private static List<Entry> large(long from, long to) {
		return LongStream.range(from, to).mapToObj((index) -> command(index, LARGE)).toList();
	}

	private static SnapshotId stage(Storage storage, SnapshotId id, int pieces) {
		for (long piece = 0; piece < pieces; piece++) {
			storage.write(List.of(new StageSnapshot(id, piece * LARGE.size(), LARGE)));
		}
		return id;
	}

	/** Returns how many times the large payload is in a table. */
	private long stored(String table) throws SQLException {
		try (Connection connection = this.dataSource.getConnection()) {
			return Sql.row(connection, "select sum(octet_length(data)) from " + table, (row) -> row.getLong(1))
					/ LARGE.size();
		}
	}

}
