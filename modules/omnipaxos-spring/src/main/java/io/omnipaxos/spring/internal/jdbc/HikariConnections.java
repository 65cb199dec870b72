package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import io.omnipaxos.support.internal.shared.DatabaseKind;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Opens connections as a pool of HikariCP does, but outside of it. Its settings are read
 * each time, as passwords may be rotated, and a data source may route to another pool.
 */
final class HikariConnections {

	/** With this system property, the pool asks getters that a subclass may override. */
	private static final String ASKS_GETTERS = "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";

	private HikariConnections() {
	}

	/** Returns the pool behind a data source and its wrappers, or {@code null}. */
	static @Nullable HikariDataSource poolOf(DataSource dataSource) throws SQLException {
		return (dataSource.isWrapperFor(HikariConfigMXBean.class)
				&& dataSource.unwrap(HikariConfigMXBean.class) instanceof HikariDataSource pool) ? pool : null;
	}

	/**
	 * Returns whether a data source has a pool with credentials. Their provider may
	 * request beans when it is first asked, which only the thread that creates beans may
	 * do.
	 */
	static boolean hasCredentials(DataSource dataSource) throws SQLException {
		HikariDataSource pool = poolOf(dataSource);
		return pool != null && credentialsOf(pool) != null;
	}

	/**
	 * Returns a new connection, or {@code null} if a data source has no such pool.
	 * @param url replaces that of the pool, if present
	 */
	static @Nullable Connection open(DataSource dataSource, @Nullable String url) throws SQLException {
		HikariDataSource pool = poolOf(dataSource);
		if (pool == null) {
			return null;
		}
		Credentials user = credentialsOf(pool);
		DataSource driver = (url != null) ? new DriverDataSource(url, pool.getDriverClassName(),
				pool.getDataSourceProperties(), null, user.getPassword()) : driverOf(pool);
		Connection connection = (user.getUsername() != null)
				? driver.getConnection(user.getUsername(), user.getPassword()) : driver.getConnection();
		try {
			return Statements.within(Sessions.SILENCE, connection, (open) -> prepare(open, pool));
		}
		catch (SQLException | RuntimeException ex) {
			try (connection) {
				throw ex;
			}
		}
	}

	/** Returns the schema of a pool without auto-commit, if a connection has another. */
	static @Nullable String lostSchema(DataSource dataSource) throws SQLException {
		HikariDataSource pool = poolOf(dataSource);
		if (pool == null || pool.isAutoCommit() || pool.getSchema() == null) {
			return null;
		}
		try (Connection connection = pool.getConnection()) {
			boolean lost = DatabaseKind.of(connection) == DatabaseKind.POSTGRESQL
					&& !pool.getSchema().equals(connection.getSchema());
			return lost ? pool.getSchema() : null;
		}
	}

	private static Credentials credentialsOf(HikariDataSource pool) {
		HikariCredentialsProvider provider = pool.getCredentialsProvider();
		if (provider != null) {
			return provider.getCredentials();
		}
		return Boolean.getBoolean(ASKS_GETTERS) ? Credentials.of(pool.getUsername(), pool.getPassword())
				: pool.getCredentials();
	}

	private static DataSource driverOf(HikariDataSource pool) throws SQLException {
		if (pool.getDataSource() != null) {
			return pool.getDataSource();
		}
		String type = pool.getDataSourceClassName();
		return (type != null) ? (DataSource) pool.unwrap(ClassUtils.resolveClassName(type, null))
				: pool.unwrap(DriverDataSource.class);
	}

	private static Connection prepare(Connection connection, HikariDataSource pool) throws SQLException {
		connection.setAutoCommit(true);
		if (pool.getCatalog() != null) {
			connection.setCatalog(pool.getCatalog());
		}
		if (pool.getSchema() != null) {
			connection.setSchema(pool.getSchema());
		}
		if (pool.getConnectionInitSql() != null) {
			Statements.run(connection, pool.getConnectionInitSql());
		}
		return connection;
	}

}
