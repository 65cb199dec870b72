package io.omnipaxos.storage.internal.jdbc;

import java.util.List;
import java.util.function.IntPredicate;

import javax.sql.DataSource;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.InstallSnapshot;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.SetPromise;
import io.omnipaxos.core.storage.StorageOp.StageSnapshot;
import io.omnipaxos.core.storage.StorageOp.Trim;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.jdbc.FaultyDataSource.Fault;
import io.omnipaxos.test.internal.storage.StorageSamples;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.ballot;
import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static io.omnipaxos.test.internal.storage.StorageSamples.sessions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A write with all kinds of changes, in which one statement after the other fails, each
 * time in a new database. The test continues until the number of statements is exceeded
 * and none fails.
 */
@Tag("long")
class StatementFailureTests {

	private static final SnapshotId SNAPSHOT = new SnapshotId(0, 12);

	private static final List<StorageOp> BEFORE = List.of(new SetPromise(ballot(1)), new Append(0, commands(0, 20)),
			new SetDecided(11, sessions(11, 1)), new StageSnapshot(new SnapshotId(0, 10), 0, Payload.ofText("ten")),
			new InstallSnapshot(new SnapshotId(0, 10), sessions(10, 1)));

	private static final List<StorageOp> WRITE = List.of(new SetPromise(ballot(2)), new Append(15, commands(115, 118)),
			new SetDecided(14, sessions(14, 1)), new StageSnapshot(SNAPSHOT, 0, StorageSamples.bytes(300_000, 1)),
			new InstallSnapshot(SNAPSHOT, sessions(12, 1)));

	private JdbcDataSource database = H2.newDatabase();

	private JdbcConnectionPool pool;

	@AfterEach
	void close() {
		this.pool.dispose();
	}

	@Test
	void aWriteThatFailsAtAnyStatementLeavesTheStateBeforeIt() {
		int statements = atEachStatement((statement) -> {
			boolean failed;
			FaultyDataSource faulty = newDatabase();
			try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
				storage.load();
				storage.write(BEFORE);
				faulty.failAt(statement, Fault.REFUSED);
				try {
					storage.write(WRITE);
				}
				catch (StorageException ex) {
					assertThat(ex).hasMessageContaining("No space left on device");
				}
				failed = faulty.hasFailed();
			}
			verify(failed ? 11 : 14);
			return failed;
		});
		assertThat(statements).isGreaterThan(8);
	}

	/** For example because of a full heap. The open transaction must not be committed. */
	@ParameterizedTest
	@EnumSource(names = { "ERROR", "ERROR_AFTER_ERROR" })
	void aWriteThatEndsInAnErrorAtAnyStatementLeavesTheStateBeforeIt(Fault fault) {
		int statements = atEachStatement((statement) -> {
			boolean failed;
			FaultyDataSource faulty = newDatabase();
			try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
				storage.load();
				storage.write(BEFORE);
				faulty.failAt(statement, fault);
				Throwable error = catchThrowable(() -> storage.write(WRITE));
				failed = faulty.hasFailed();
				assertThat(error instanceof NoClassDefFoundError).isEqualTo(failed);
			}
			verify(failed ? 11 : 14);
			return failed;
		});
		assertThat(statements).isGreaterThan(8);
	}

	@Test
	void aWriteThatEndsInAnErrorHoldsNothingInTheDatabase() {
		FaultyDataSource faulty = newDatabase();
		try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
			storage.load();
			storage.write(BEFORE);
			faulty.failAt(5, Fault.ERROR);
			assertThat(catchThrowable(() -> storage.write(WRITE))).isInstanceOf(NoClassDefFoundError.class);

			LogRows.execute(this.pool, "delete from omnipaxos_entries");
		}
	}

	@Test
	void anOpeningThatEndsInAnErrorHoldsNothingInTheDatabase() {
		FaultyDataSource faulty = newDatabase();
		try (StorageFactory factory = open(faulty.dataSource())) {
			faulty.failAt(5, Fault.ERROR);
			assertThat(catchThrowable(() -> factory.open("accounts"))).isInstanceOf(NoClassDefFoundError.class);
			assertThat(this.pool.getActiveConnections()).isZero();

			factory.open("accounts").close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "DEADLOCK", "STATEMENT_LOST", "ANSWER_LOST" })
	void aWriteThatLosesItsConnectionOrADeadlockAtAnyStatementIsMadeOnce(Fault fault) {
		int statements = atEachStatement((statement) -> {
			boolean failed;
			FaultyDataSource faulty = newDatabase();
			try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
				storage.load();
				storage.write(BEFORE);
				faulty.failAt(statement, fault);
				storage.write(WRITE);
				failed = faulty.hasFailed();
				storage.write(List.of(new Append(18, commands(118, 120))));
			}
			verify(14);
			return failed;
		});
		assertThat(statements).isGreaterThan(8);
	}

	/**
	 * The first connection is lost during the write, and the next one while it replaces
	 * the first. There is no pool, so each is a separate session.
	 */
	@ParameterizedTest
	@EnumSource(names = { "STATEMENT_LOST", "ANSWER_LOST" })
	void aWriteThatLosesTheNextConnectionTooIsMadeOnce(Fault fault) {
		int statements = atEachStatement((statement) -> {
			boolean failed;
			newDatabase();
			FaultyDataSource faulty = new FaultyDataSource(this.database);
			try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
				storage.load();
				storage.write(BEFORE);
				faulty.failAt(2, fault);
				faulty.failAgainAt(statement);
				storage.write(WRITE);
				failed = faulty.hasFailed();
				storage.write(List.of(new Append(18, commands(118, 120))));
			}
			verify(14);
			return failed;
		});
		assertThat(statements).isGreaterThan(8);
	}

	@ParameterizedTest
	@EnumSource(names = { "STATEMENT_LOST", "ANSWER_LOST" })
	void aLogWhoseConnectionIsLostWhileItIsOpenedIsOpened(Fault fault) {
		int statements = atEachStatement((statement) -> {
			boolean failed;
			FaultyDataSource faulty = newDatabase();
			try (StorageFactory factory = open(faulty.dataSource())) {
				faulty.failAt(statement, fault);
				try (Storage storage = factory.open("accounts")) {
					failed = faulty.hasFailed();
					storage.write(BEFORE);
				}
			}
			verify(11);
			return failed;
		});
		assertThat(statements).isGreaterThan(4);
	}

	/**
	 * It may have been executed nevertheless, and have removed entries that are being
	 * read.
	 */
	@Test
	void aWriteOfUnknownOutcomeLeavesNoDamage() {
		int statements = atEachStatement((statement) -> {
			boolean failed;
			FaultyDataSource faulty = newDatabase();
			try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
				storage.load();
				storage.write(BEFORE);
				storage.endPatience();
				faulty.failAt(statement, Fault.ANSWER_LOST);
				Throwable failure = catchThrowable(() -> storage.write(List.of(new Trim(11, sessions(11, 1)))));
				failed = faulty.hasFailed();

				assertThat(failure != null).isEqualTo(failed);
				assertThat(storage.snapshot(new SnapshotId(0, 10), 0, 100)).isIn(Payload.ofText("ten"), Payload.EMPTY);
			}
			return failed;
		});
		assertThat(statements).isGreaterThan(4);
	}

	/**
	 * A previous owner that has lost its connection detects that there is another owner.
	 */
	@ParameterizedTest
	@EnumSource(names = { "STATEMENT_LOST", "ANSWER_LOST" })
	void aWriterThatWasReplacedWhileItsConnectionWasLostFails(Fault fault) {
		FaultyDataSource faulty = newDatabase();
		try (StorageFactory factory = open(faulty.dataSource()); Storage storage = factory.open("accounts")) {
			storage.load();
			storage.write(BEFORE);
			LogRows.disown(this.pool, "accounts");
			try (StorageFactory other = open(this.pool); Storage second = other.open("accounts")) {
				second.write(WRITE);
				faulty.failAt(2, fault);
				assertThatExceptionOfType(StorageException.class).isThrownBy(() -> storage.write(WRITE))
					.withMessageContaining("another process");
				second.write(List.of(new Append(18, commands(118, 120))));
			}
		}
		verify(14);
	}

	/**
	 * Injects a fault at the first statement, at the second, and so on, until an attempt
	 * returns that no fault has happened.
	 * @return statement that was the first not to be reached
	 */
	private static int atEachStatement(IntPredicate attempt) {
		int statement = 1;
		while (attempt.test(statement)) {
			statement++;
		}
		return statement;
	}

	private FaultyDataSource newDatabase() {
		if (this.pool != null) {
			this.pool.dispose();
		}
		this.database = H2.newDatabase();
		this.pool = JdbcConnectionPool.create(this.database);
		Schemas.create(this.pool, "h2");
		return new FaultyDataSource(this.pool);
	}

	private static StorageFactory open(DataSource dataSource) {
		return new JdbcStorages(dataSource, "bank", new NodeId(1));
	}

	/**
	 * Checks that the log is in the state before or after the write, depending on its
	 * decided index.
	 */
	private void verify(long decided) {
		try (StorageFactory factory = open(this.pool); Storage storage = factory.open("accounts")) {
			StoredState stored = storage.load();
			List<Entry> entries = storage.entries(stored.compactedIndex(), 100, 100_000);
			assertThat(stored.decidedIndex()).isEqualTo(decided);
			if (decided == 11) {
				assertThat(stored.promise()).isEqualTo(ballot(1));
				assertThat(entries).isEqualTo(commands(10, 20));
				assertThat(storage.snapshot(new SnapshotId(0, 10), 0, 100)).isEqualTo(Payload.ofText("ten"));
			}
			else {
				assertThat(stored.promise()).isEqualTo(ballot(2));
				assertThat(entries.subList(0, 3)).isEqualTo(commands(12, 15));
				assertThat(entries.subList(3, 6)).isEqualTo(commands(115, 118));
				assertThat(storage.snapshot(SNAPSHOT, 0, 300_000)).isEqualTo(StorageSamples.bytes(300_000, 1));
			}
		}
	}

}
