package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.storage.LoneNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Writes that MariaDB or MySQL rolls back, or whose session is lost, are executed exactly
 * once.
 */
@Tag("long")
@Isolated("Counts all transactions of the server that wait")
@ParameterizedClass
@EnumSource
class InnoDbConflictTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	/** InnoDB only updates its list of transactions if no one has read it for 100 ms. */
	private static final Duration REFRESH = Duration.ofMillis(150);

	private final InnoDb server;

	private final String url;

	private HikariDataSource pool;

	InnoDbConflictTests(InnoDb server) {
		this.server = server;
		this.url = server.newDatabase();
	}

	@BeforeEach
	void createTables() {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(this.url);
		config.setMaximumPoolSize(4);
		this.pool = new HikariDataSource(config);
		Schemas.create(this.pool, this.server.platform());
	}

	@AfterEach
	void close() {
		this.pool.close();
	}

	@Test
	void missingTablesAreNamedWithTheirRemedy() {
		LogRows.execute(this.pool, "drop table omnipaxos_peer");

		assertThatExceptionOfType(StorageException.class).isThrownBy(this::open)
			.withMessageContaining("io/omnipaxos/storage/jdbc/schema-%s.sql", this.server.platform());
	}

	@Test
	void aNodeGoesOnByItselfHoweverOftenItsSessionsAreEnded() {
		UnsteadyDatabase.isOvercomeBy(() -> LoneNode.start(open()), this::endSessions);
	}

	private long endSessions() {
		List<Long> sessions = this.server.numbers(
				"select id from information_schema.processlist where db = '%s'".formatted(InnoDb.nameOf(this.url)));
		sessions.forEach(this.server::kill);
		return sessions.size();
	}

	/** The transaction with fewer changes is rolled back. */
	@Test
	void aWriteThatIsTheVictimOfADeadlockIsMadeOnce() throws SQLException {
		LogRows.execute(this.pool, "create table ballast (number integer)");
		LogRows.execute(this.pool, "insert into ballast values (0)" + ", (0)".repeat(1000));
		try (StorageFactory factory = open(); Storage storage = factory.open("accounts")) {
			storage.write(List.of(new Append(0, commands(0, 5))));
			try (Connection connection = this.pool.getConnection(); Statement other = connection.createStatement()) {
				connection.setAutoCommit(false);
				other.execute("delete from ballast");
				other.execute("select * from omnipaxos_log for update");
				CompletableFuture<Void> write = CompletableFuture
					.runAsync(() -> storage.write(List.of(new Append(5, commands(5, 10)))));
				await().pollInterval(REFRESH).until(() -> transactionsThatWait().size() == 1);

				other.execute("delete from omnipaxos_entries where first_index = 5");

				assertThat(write).isNotDone();
				connection.commit();
				assertThat(write).succeedsWithin(PATIENCE);
			}
			assertThat(storage.entries(0, 100, 1000)).isEqualTo(commands(0, 10));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "innodb_lock_wait_timeout", "max_statement_time" })
	void aWriteThatHasWaitedTooLongForALockIsMadeOnce(String timeout) throws SQLException {
		assumeFalse(this.server == InnoDb.MYSQL && timeout.equals("max_statement_time"), "MySQL has no such limit");
		DataSource impatient = this.server.dataSource(this.url + "&sessionVariables=%s=1".formatted(timeout));
		try (StorageFactory factory = open(impatient); Storage storage = factory.open("accounts")) {
			storage.write(List.of(new Append(0, commands(0, 5))));
			try (Connection connection = this.pool.getConnection(); Statement other = connection.createStatement()) {
				connection.setAutoCommit(false);
				other.execute("select * from omnipaxos_log for update");
				CompletableFuture<Void> write = CompletableFuture
					.runAsync(() -> storage.write(List.of(new Append(3, commands(103, 110)))));
				Set<Long> attempts = new HashSet<>();
				await().pollInterval(REFRESH).until(() -> {
					attempts.addAll(transactionsThatWait());
					return attempts.size() > 1;
				});

				connection.commit();
				assertThat(write).succeedsWithin(PATIENCE);
			}
			assertThat(storage.entries(0, 3, 1000)).isEqualTo(commands(0, 3));
			assertThat(storage.entries(3, 100, 1000)).isEqualTo(commands(103, 110));
		}
	}

	private List<Long> transactionsThatWait() {
		return this.server.numbers("select trx_id from information_schema.innodb_trx where trx_state = 'LOCK WAIT'");
	}

	private StorageFactory open() {
		return open(this.pool);
	}

	private static StorageFactory open(DataSource database) {
		return new JdbcStorages(database, "bank", new NodeId(2));
	}

}
