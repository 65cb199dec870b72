package io.omnipaxos.storage.internal.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.test.internal.Patience;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * An H2 file that a log shares with the application. H2 closes the whole database if one
 * of its sessions can't write.
 */
class H2ClosedByOthersTests {

	@TempDir
	private Path directory;

	private JdbcConnectionPool pool;

	private JdbcStorages factory;

	private Storage log;

	@BeforeEach
	void open() {
		FullDisk.mount();
		this.pool = JdbcConnectionPool.create("jdbc:h2:full:%s;DB_CLOSE_ON_EXIT=FALSE".formatted(place()), "sa", "");
		Schemas.create(this.pool, "h2");
		this.factory = new JdbcStorages(this.pool, "omnipaxos", new NodeId(1));
		this.log = this.factory.open("texts");
		append(0);
	}

	private Path place() {
		return this.directory.resolve("node");
	}

	@AfterEach
	void close() {
		FullDisk.mount();
		this.pool.dispose();
	}

	@Test
	void aDiskThatTheApplicationFindsFullStopsTheLog() throws SQLException {
		try (Connection connection = this.pool.getConnection(); Statement statement = connection.createStatement()) {
			statement.execute("create table orders (content varbinary(200000))");
			FullDisk.fill();
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> fill(connection));
		}
		assertStops();
	}

	@Test
	void anInterruptOfTheApplicationLeavesTheLogRunning() throws Exception {
		try (Connection connection = this.pool.getConnection(); Statement statement = connection.createStatement()) {
			Thread.currentThread().interrupt();
			statement.execute("create table orders (content varbinary(200000))");
		}
		finally {
			assertThat(Thread.interrupted()).isTrue();
		}
		append(1);
		assertThat(this.log.entries(0, 2, Long.MAX_VALUE)).hasSize(2);
		this.log.close();
	}

	private static void fill(Connection connection) throws SQLException {
		try (PreparedStatement insert = connection.prepareStatement("insert into orders values (?)")) {
			while (!connection.isClosed()) {
				insert.setBytes(1, new byte[100_000]);
				insert.execute();
			}
		}
	}

	private void assertStops() {
		assertTimeoutPreemptively(Patience.LIMIT,
				() -> assertThatExceptionOfType(StorageException.class).isThrownBy(() -> append(1))
					.isNotInstanceOf(StorageUnavailableException.class));
		assertTimeoutPreemptively(Patience.LIMIT, this.log::close);
		assertThat(this.pool.getActiveConnections()).as("connections that were given back").isLessThanOrEqualTo(1);
	}

	private void append(long index) {
		this.log.write(List.of(new StorageOp.Append(index,
				List.of(new Entry.Command(new ProposalId(new NodeId(1), 1, index + 1), Payload.ofText("text"))))));
	}

}
