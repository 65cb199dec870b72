package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** What shared logs do only on H2. */
class H2SharedStorageTests {

	private static final Anchor ORIGIN = Anchor.origin(5);

	private static final String APPENDING = "select count(*) > 0 from information_schema.sessions"
			+ " where executing_statement like 'insert%'";

	@ParameterizedTest
	@ValueSource(strings = { "", ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE", ";DATABASE_TO_UPPER=FALSE" })
	void lookingForTablesLeavesNoErrorInTheTraceFile(String settings, @TempDir Path directory) throws SQLException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setUrl("jdbc:h2:file:" + directory.resolve("shop") + settings);
		try (JdbcSharedStorage storage = new JdbcSharedStorage(dataSource, "shop")) {
			assertThat(JdbcSharedStorage.isIn(dataSource)).isFalse();
			storage.createTables();
			assertThat(JdbcSharedStorage.isIn(dataSource)).isTrue();
		}
		assertThat(directory.resolve("shop.trace.db")).doesNotExist();
	}

	/** Otherwise, a busy instance would keep a slower one from writing. */
	@Test
	void anAppendThatWaitsForAnotherGetsTheNextPosition() throws SQLException {
		JdbcDataSource dataSource = H2.newPatientDatabase();
		try (JdbcSharedStorage storage = new JdbcSharedStorage(dataSource, "shop");
				Connection other = dataSource.getConnection()) {
			storage.createTables();
			storage.begin(ORIGIN.log());
			other.setAutoCommit(false);
			SharedBatches.append(KeptConnection.Session.of(new LentConnection(other)),
					List.of(new Append(ORIGIN, 11, List.of())));

			CompletableFuture<Void> slower = CompletableFuture.runAsync(
					() -> storage.append(List.of(new Append(ORIGIN, 12, List.of()))),
					(task) -> new Thread(task).start());
			await().until(() -> slower.isDone() || Sql.isTrue(other, APPENDING));
			other.commit();
			slower.join();

			assertThat(storage.read(List.of(ORIGIN)).get(0).batches()).endsWith(new Batch(1, 0, 11, List.of()),
					new Batch(2, 1, 12, List.of()));
		}
	}

}
