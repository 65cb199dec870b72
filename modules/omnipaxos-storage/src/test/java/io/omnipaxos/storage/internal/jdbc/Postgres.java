package io.omnipaxos.storage.internal.jdbc;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.Assumptions;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGConnectionPoolDataSource;

/**
 * A PostgreSQL server, which is started at the first call, and stopped at the end of the
 * tests.
 */
public final class Postgres {

	/** User of all connections, without a password. */
	public static final String USER = "postgres";

	private static final AtomicInteger schemas = new AtomicInteger();

	private Postgres() {
	}

	/**
	 * Returns a data source for a new schema. Skips the test if PostgreSQL is not
	 * installed.
	 */
	public static PGConnectionPoolDataSource newSchema() {
		Assumptions.assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		String schema = "node_" + schemas.incrementAndGet();
		PGConnectionPoolDataSource dataSource = new PGConnectionPoolDataSource();
		dataSource.setUrl(Server.URL);
		dataSource.setUser(USER);
		dataSource.setCurrentSchema(schema);
		execute("create schema " + schema);
		return dataSource;
	}

	/** Same as above, with tables in a given directory. */
	public static PGConnectionPoolDataSource newSchemaIn(Path directory) {
		PGConnectionPoolDataSource dataSource = newSchema();
		String schema = dataSource.getCurrentSchema();
		execute("create tablespace %s location '%s'".formatted(schema, directory));
		dataSource.setOptions("-c default_tablespace=" + schema);
		return dataSource;
	}

	/** Drops the result of {@link #newSchemaIn}. */
	public static void drop(PGConnectionPoolDataSource dataSource) {
		execute("drop schema %s cascade".formatted(dataSource.getCurrentSchema()));
		execute("drop tablespace " + dataSource.getCurrentSchema());
	}

	/** Copies the tables of a schema to another, like {@code pg_dump}. */
	public static void copyTables(String from, String to) throws IOException {
		try (Connection source = DriverManager.getConnection(from, USER, "");
				Connection target = DriverManager.getConnection(to, USER, "");
				Statement statement = target.createStatement()) {
			for (String sql : Schemas.statements("postgresql")) {
				statement.execute(sql);
			}
			for (String table : Schemas.TABLES) {
				ByteArrayOutputStream rows = new ByteArrayOutputStream();
				source.unwrap(PGConnection.class).getCopyAPI().copyOut("copy %s to stdout".formatted(table), rows);
				target.unwrap(PGConnection.class)
					.getCopyAPI()
					.copyIn("copy %s from stdin".formatted(table), new ByteArrayInputStream(rows.toByteArray()));
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Executes a statement as the administrator. */
	static void execute(String sql) {
		try (Connection connection = DriverManager.getConnection(Server.URL);
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the number in the result of an administrator's query. */
	static long count(String sql) {
		try (Connection connection = DriverManager.getConnection(Server.URL);
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(sql)) {
			row.next();
			return row.getLong(1);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static final class Server {

		static final String URL = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();

	}

}
