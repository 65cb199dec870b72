package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import io.omnipaxos.support.internal.h2.DeferredCommits;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class H2DeferredCommitsTests {

	@TempDir
	private Path directory;

	private Connection projection;

	private Connection application;

	@BeforeEach
	void connect() throws SQLException {
		this.projection = open("live");
		EmbeddedH2.protect(this.projection);
		this.application = open("live");
		Sql.change(this.application, "create table item (id int primary key)");
	}

	@AfterEach
	void disconnect() throws SQLException {
		DeferredCommits.end();
		this.projection.close();
		this.application.close();
	}

	@Test
	void aDeferredCommitIsSeenAtOnceAndStoredWithTheNextOther() throws Exception {
		DeferredCommits.of(this.projection).orElseThrow().begin();
		Sql.change(this.projection, "insert into item values 1");
		DeferredCommits.end();

		assertThat(rows(this.application)).isOne();
		assertThat(rowsAfterAKill()).isZero();

		Sql.change(this.application, "insert into item values 2");
		assertThat(rowsAfterAKill()).isEqualTo(2);
	}

	@Test
	void aTransactionThatWasStoredInPartIsUndoneAsAWhole() throws Exception {
		this.projection.setAutoCommit(false);
		Sql.change(this.projection, "insert into item values 1");
		Sql.change(this.application, "insert into item values 2");
		Sql.change(this.projection, "insert into item values 3");
		DeferredCommits.of(this.projection).orElseThrow().begin();
		this.projection.commit();
		DeferredCommits.end();

		assertThat(rows(this.application)).isEqualTo(3);
		assertThat(rowsAfterAKill()).isOne();
	}

	@Test
	void closingTheDatabaseStoresADeferredCommit() throws Exception {
		DeferredCommits.of(this.projection).orElseThrow().begin();
		Sql.change(this.projection, "insert into item values 1");
		disconnect();

		assertThat(rowsAfterAKill()).isOne();
	}

	@Test
	void aCommitToAnotherDatabaseIsNotDeferred() throws Exception {
		try (Connection other = open("other")) {
			DeferredCommits.of(other).orElseThrow().begin();
			Sql.change(this.projection, "insert into item values 1");

			assertThat(rowsAfterAKill()).isOne();
		}
	}

	private int rowsAfterAKill() throws IOException, SQLException {
		LockedFiles.copy(this.directory.resolve("live.mv.db"), this.directory.resolve("killed.mv.db"));
		try (Connection connection = open("killed")) {
			return rows(connection);
		}
	}

	private static int rows(Connection connection) throws SQLException {
		return Sql.row(connection, "select count(distinct id) from item", (row) -> row.getInt(1));
	}

	private Connection open(String name) throws SQLException {
		return H2.at("jdbc:h2:%s;WRITE_DELAY=0;MAX_COMPACT_TIME=0".formatted(this.directory.resolve(name)))
			.getConnection();
	}

}
