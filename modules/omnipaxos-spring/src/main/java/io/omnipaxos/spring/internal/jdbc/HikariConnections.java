package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Opens connections as a pool of HikariCP does, but outside of it. Its settings are read
 * each time, as passwords may be rotated, and a data source may route to another pool.
 */
final class HikariConnections {

	private HikariConnections() {
	}

	/** Returns the pool behind a data source and its wrappers, or {@code null}. */
	static @Nullable HikariDataSource poolOf(DataSource dataSource) throws SQLException {
		return (dataSource.isWrapperFor(HikariConfigMXBean.class)
				&& dataSource.unwrap(HikariConfigMXBean.class) instanceof HikariDataSource pool) ? pool : null;
	}

	/** Returns a new connection, or {@code null} if a data source has no such pool. */
	static @Nullable Connection open(DataSource dataSource) throws SQLException {
		HikariDataSource pool = poolOf(dataSource);
		if (pool == null) {
			return null;
		}
		HikariCredentialsProvider provider = pool.getCredentialsProvider();
		Credentials user = (provider != null) ? provider.getCredentials() : pool.getCredentials();
		Connection connection = (user.getUsername() != null)
				? driverOf(pool).getConnection(user.getUsername(), user.getPassword()) : driverOf(pool).getConnection();
		try {
			return Statements.within(IdleLimit.SILENCE, connection, (open) -> prepare(open, pool));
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
			boolean lost = Server.of(connection) == Server.POSTGRESQL
					&& !pool.getSchema().equals(connection.getSchema());
			return lost ? pool.getSchema() : null;
		}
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
