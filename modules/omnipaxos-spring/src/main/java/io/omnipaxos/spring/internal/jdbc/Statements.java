package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.ConnectionCallback;

/** Runs statements on a connection that may have fallen silent. */
final class Statements {

	private Statements() {
	}

	/**
	 * Runs statements, and closes the connection if the server is silent for too long.
	 */
	static <T extends @Nullable Object> T within(Duration limit, Connection connection, ConnectionCallback<T> work)
			throws SQLException {
		int before;
		try {
			before = connection.getNetworkTimeout();
			connection.setNetworkTimeout(Runnable::run,
					(int) ((before > 0) ? Math.min(before, limit.toMillis()) : limit.toMillis()));
		}
		catch (SQLFeatureNotSupportedException ex) {
			return work.doInConnection(connection);
		}
		try {
			return work.doInConnection(connection);
		}
		finally {
			if (!connection.isClosed()) {
				connection.setNetworkTimeout(Runnable::run, before);
			}
		}
	}

	/** Runs a statement, and returns the texts of its first row, if it has one. */
	static List<String> run(Connection connection, String sql) throws SQLException {
		List<String> texts = new ArrayList<>();
		try (Statement statement = connection.createStatement()) {
			ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
			if (rows != null && rows.next()) {
				for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
					texts.add(String.valueOf(rows.getString(i)));
				}
			}
		}
		return texts;
	}

}
