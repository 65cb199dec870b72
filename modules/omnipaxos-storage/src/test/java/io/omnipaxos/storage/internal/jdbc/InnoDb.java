package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.ConnectionPoolDataSource;
import javax.sql.DataSource;

import com.mysql.cj.jdbc.MysqlConnectionPoolDataSource;
import io.omnipaxos.test.internal.DatabaseServer;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Assumptions;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The servers of MariaDB and MySQL. Each is started at the first call, and stopped at the
 * end of the tests.
 */
public enum InnoDb {

	/** MariaDB, with its own driver. */
	MARIADB,

	/** MySQL, with its own driver. */
	MYSQL;

	private static final AtomicInteger databases = new AtomicInteger();

	/** Returns the name of its schema script. */
	public String platform() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns the URL of a new database. Skips the test if the server is not installed.
	 */
	public String newDatabase() {
		Assumptions.assumeTrue((this == MYSQL) ? DatabaseServer.hasMySql() : DatabaseServer.hasMariaDb(),
				this + " is not installed on this machine");
		String name = "node_" + databases.incrementAndGet();
		execute("create database " + name);
		return url().replace("/?", "/%s?".formatted(name));
	}

	private String url() {
		return (this == MYSQL) ? MySqlServer.URL : MariaDbServer.URL;
	}

	/** Returns a data source without a pool. */
	public DataSource dataSource(String url) {
		return (DataSource) connections(url);
	}

	/** Returns a pool, which the caller disposes of. */
	public JdbcConnectionPool pool(String url) {
		return JdbcConnectionPool.create(connections(url));
	}

	private ConnectionPoolDataSource connections(String url) {
		if (this == MYSQL) {
			MysqlConnectionPoolDataSource connections = new MysqlConnectionPoolDataSource();
			connections.setUrl(url);
			return connections;
		}
		try {
			return new MariaDbDataSource(url);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Copies the tables of a database to another. */
	public void copyTables(String from, String to) {
		try (Connection source = DriverManager.getConnection(from);
				Connection target = DriverManager.getConnection(to);
				Statement statement = target.createStatement()) {
			for (String sql : Schemas.statements(platform())) {
				statement.execute(sql);
			}
			for (String table : Schemas.TABLES) {
				statement.execute("insert into %1$s select * from %2$s.%1$s".formatted(table, source.getCatalog()));
			}
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Executes a statement as the administrator. */
	void execute(String sql) {
		try (Connection connection = DriverManager.getConnection(url());
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the numbers in the result of an administrator's query. */
	List<Long> numbers(String sql) {
		try (Connection connection = DriverManager.getConnection(url());
				Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(sql)) {
			List<Long> numbers = new ArrayList<>();
			while (row.next()) {
				numbers.add(row.getLong(1));
			}
			return numbers;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Ends a session, if it still exists. */
	void kill(long session) {
		try {
			execute("kill " + session);
		}
		catch (IllegalStateException ex) {
			// The session has already ended.
			assertThat(ex).hasMessageContaining("Unknown thread id");
		}
	}

	/** Returns the name of the database in a URL. */
	static String nameOf(String url) {
		return url.replaceAll(".*/|[?].*", "");
	}

	private static final class MariaDbServer {

		static final String URL = DatabaseServer.untilExit(DatabaseServer::mariaDb).url();

	}

	private static final class MySqlServer {

		static final String URL = DatabaseServer.untilExit(DatabaseServer::mySql).url();

	}

}
