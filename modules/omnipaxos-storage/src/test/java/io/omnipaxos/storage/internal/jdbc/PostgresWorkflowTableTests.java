package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** The table of workflows on PostgreSQL. */
@Tag("full")
class PostgresWorkflowTableTests extends WorkflowTableContract {

	private final PGSimpleDataSource own = SharedStorageTests.Kind.postgres();

	private final String schema = this.own.getCurrentSchema();

	@Override
	DataSource newDatabase() {
		return this.own;
	}

	/** The driver gives each session the zone of its JVM, whatever the options say. */
	@Override
	DataSource inAnotherZone() {
		return new PGSimpleDataSource() {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = PostgresWorkflowTableTests.this.own.getConnection();
				Sql.change(connection, "set time zone 'Europe/Berlin'");
				return connection;
			}

		};
	}

	@Override
	String inUtc(String column) {
		return "(%s at time zone 'UTC')::text".formatted(column);
	}

	@Override
	DataSource ofReader() {
		Postgres.execute(("create role %1$s login; grant usage on schema %1$s to %1$s;"
				+ " grant select on %1$s.omnipaxos_workflow to %1$s")
			.formatted(this.schema));
		PGSimpleDataSource reader = copy();
		reader.setUser(this.schema);
		return reader;
	}

	/** A function hides that of the server, which spares the test a second server. */
	@Test
	void aReplicaDoesNotSayThatARowIsMissing() {
		Postgres.execute("create function %s.pg_is_in_recovery() returns boolean language sql as 'select true'"
			.formatted(this.schema));
		PGSimpleDataSource replica = copy();
		replica.setCurrentSchema(this.schema + ",pg_catalog");

		try (WorkflowTable behind = tableIn(replica)) {
			assertThat(List.<Runnable>of(() -> behind.heads(List.of("a")), () -> behind.rows(List.of("a")),
					() -> behind.line("resting", 0, "", NEVER, 1)))
				.allSatisfy(
						(query) -> assertThatExceptionOfType(StorageUnavailableException.class).isThrownBy(query::run)
							.withMessageContaining("read-only replica"));
		}
	}

	@Test
	void aDatabaseThatLacksCharactersIsNotUsed() {
		Postgres.execute("create database %s encoding 'LATIN1' locale 'C' template template0".formatted(this.schema));
		PGSimpleDataSource latin = copy();
		latin.setDatabaseName(this.schema);

		try (WorkflowTable narrow = tableIn(latin)) {
			assertThat(narrow.prepare(true)).contains("needs a database with the encoding UTF8");
		}
	}

	@Test
	void aLookupReadsOnlyItsRowsBeforeTheTableIsAnalysed() {
		List<String> ids = IntStream.range(0, 3000).mapToObj("order-%s"::formatted).toList();
		this.table.write(ids.stream().map((id) -> waiting(id, 1)).toList(), NEVER);

		assertThat(this.table.heads(ids.subList(0, 500))).hasSize(500);

		// A session reports its counts at the latest when it ends.
		this.table.close();
		await().untilAsserted(() -> assertThat(texts("select seq_tup_read + idx_tup_fetch from pg_stat_user_tables"
				+ " where relid = 'omnipaxos_workflow'::regclass"))
			.containsExactly("500"));
	}

	private PGSimpleDataSource copy() {
		PGSimpleDataSource copy = new PGSimpleDataSource();
		copy.setUrl(this.own.getUrl());
		copy.setUser(Postgres.USER);
		return copy;
	}

}
