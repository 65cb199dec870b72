package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Executes statements with parameters. */
final class Sql {

	private Sql() {
	}

	/** Returns what a query finds, with one element for each row. */
	static <T> List<T> rows(Connection connection, String query, Row<T> row, @Nullable Object... parameters)
			throws SQLException {
		try (PreparedStatement statement = prepare(connection, query, parameters);
				ResultSet rows = statement.executeQuery()) {
			return all(rows, row);
		}
	}

	/** Sends several statements at once, and returns what the last one finds. */
	static <T> List<T> lastRows(Connection connection, String statements, Row<T> row, @Nullable Object... parameters)
			throws SQLException {
		try (PreparedStatement statement = prepare(connection, statements, parameters)) {
			List<T> found = List.of();
			boolean hasRows = statement.execute();
			while (hasRows || statement.getUpdateCount() >= 0) {
				found = hasRows ? all(statement.getResultSet(), row) : List.of();
				hasRows = statement.getMoreResults();
			}
			return found;
		}
	}

	/**
	 * Sends several statements at once, and returns how many rows the last one changes.
	 */
	static int lastChange(Connection connection, String statements, @Nullable Object... parameters)
			throws SQLException {
		try (PreparedStatement statement = prepare(connection, statements, parameters)) {
			int changed = 0;
			boolean hasRows = statement.execute();
			while (hasRows || statement.getUpdateCount() >= 0) {
				changed = hasRows ? 0 : statement.getUpdateCount();
				hasRows = statement.getMoreResults();
			}
			return changed;
		}
	}

	private static <T> List<T> all(ResultSet rows, Row<T> row) throws SQLException {
		List<T> found = new ArrayList<>();
		while (rows.next()) {
			found.add(row.read(rows));
		}
		return found;
	}

	/** Returns what a query finds that always finds one row. */
	static <T> T row(Connection connection, String query, Row<T> row, @Nullable Object... parameters)
			throws SQLException {
		return rows(connection, query, row, parameters).get(0);
	}

	static boolean isTrue(Connection connection, String question, @Nullable Object... parameters) throws SQLException {
		return row(connection, question, (row) -> row.getBoolean(1), parameters);
	}

	/** Changes rows, and returns how many. */
	static int change(Connection connection, String change, @Nullable Object... parameters) throws SQLException {
		try (PreparedStatement statement = prepare(connection, change, parameters)) {
			return statement.executeUpdate();
		}
	}

	private static PreparedStatement prepare(Connection connection, String sql, @Nullable Object... parameters)
			throws SQLException {
		PreparedStatement statement = connection.prepareStatement(sql);
		try {
			for (int i = 0; i < parameters.length; i++) {
				statement.setObject(i + 1, parameters[i]);
			}
			return statement;
		}
		catch (SQLException ex) {
			statement.close();
			throw ex;
		}
	}

	/**
	 * Reads a row.
	 *
	 * @param <T> type of what it contains
	 */
	@FunctionalInterface
	interface Row<T> {

		T read(ResultSet row) throws SQLException;

	}

}
