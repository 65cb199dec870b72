package io.omnipaxos.spring.internal.jdbc;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import io.omnipaxos.support.internal.shared.Schema;
import io.omnipaxos.support.internal.shared.SqlFault;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;

/**
 * Asks the {@link Schema} for the tables of a feature in guarded transactions, and says
 * what an administrator has to do if the database refuses. Thread-safe.
 */
public final class Tables {

	private static final Logger logger = LoggerFactory.getLogger(Tables.class);

	/** MySQL reports a deadlock to some of the instances that create a table together. */
	private static final int MYSQL_DEADLOCK = 1213;

	private static final int ATTEMPTS = 5;

	private final GuardedTransactions transactions;

	private final JdbcTemplate jdbc;

	public Tables(GuardedTransactions transactions) {
		this.transactions = transactions;
		this.jdbc = transactions.jdbc();
	}

	/**
	 * Creates the tables that are missing, and checks that they can be written.
	 * @param feature what needs the tables, for messages
	 * @throws UnusableTablesException if an administrator has to act
	 * @throws RuntimeException if the database is unavailable
	 */
	public void require(String feature, List<String> tables) {
		for (String table : tables) {
			DataAccessException refusal = has(table) ? null : change((schema) -> schema.create(table));
			// Another instance may have created it.
			if (refusal != null && !has(table)) {
				throw missing(feature, tables, refusal);
			}
			checkRights(feature, table);
		}
		OpenTables.warn(this.transactions.dataSource(), String.join("|", tables));
	}

	private UnusableTablesException missing(String feature, List<String> tables, DataAccessException refusal) {
		return new UnusableTablesException(
				("The tables of %s are missing, and this application can't create them (%s). The script"
						+ " schema-shared-PLATFORM.sql has all tables: see docs/reference/sql-schemas.md. Or create"
						+ " these with:\n%s;")
					.formatted(feature, reasonOf(refusal),
							tables.stream()
								.filter((table) -> !has(table))
								.map((table) -> inTransaction((schema) -> schema.definitionOf(table)))
								.collect(Collectors.joining(";\n"))),
				refusal);
	}

	private void checkRights(String feature, String table) {
		try {
			this.transactions
				.run((status) -> this.jdbc.update("INSERT INTO %1$s SELECT * FROM %1$s WHERE 1 = 0".formatted(table)));
		}
		catch (DataAccessException ex) {
			throw !isDenied(ex) ? ex
					: new UnusableTablesException(
							"The tables of %s can't be used (%s). Grant SELECT, INSERT, UPDATE and DELETE on %s"
								.formatted(feature, reasonOf(ex), table),
							ex);
		}
	}

	/** Returns whether statements find a table. */
	public boolean has(String table) {
		try {
			return inTransaction((schema) -> schema.has(table));
		}
		catch (DataAccessException ex) {
			// MySQL does not tell a user without rights whether a table exists.
			if (isDenied(ex) || ex instanceof BadSqlGrammarException) {
				return false;
			}
			throw ex;
		}
	}

	/**
	 * Adds a column of at most 500 characters, unless the table has it.
	 * @return the statement that an administrator has to run instead, and why, or
	 * {@code null} if the table has the column
	 */
	public @Nullable String addColumn(String table, String column) {
		if (hasColumn(table, column)) {
			return null;
		}
		String definition = column + " VARCHAR(500)";
		DataAccessException refusal = change((schema) -> schema.addColumn(table, definition));
		return (refusal == null || hasColumn(table, column)) ? null
				: "ALTER TABLE %s ADD %s. The database said: %s".formatted(table, definition, reasonOf(refusal));
	}

	private boolean hasColumn(String table, String column) {
		ResultSetExtractor<Boolean> found = (rows) -> hasColumn(rows, column);
		return this.transactions.run((status) -> Boolean.TRUE
			.equals(this.jdbc.query("SELECT * FROM %s WHERE 1 = 0".formatted(table), found)));
	}

	private static boolean hasColumn(ResultSet rows, String column) throws SQLException {
		ResultSetMetaData columns = rows.getMetaData();
		for (int i = 1; i <= columns.getColumnCount(); i++) {
			if (column.equalsIgnoreCase(columns.getColumnName(i))) {
				return true;
			}
		}
		return false;
	}

	private static boolean isDenied(DataAccessException failure) {
		return SqlFault.of(failure.getCause()) == SqlFault.DENIED;
	}

	/** Returns what the database has said, in one line. */
	private static String reasonOf(DataAccessException failure) {
		return String.valueOf(failure.getMostSpecificCause().getMessage()).lines().findFirst().orElse("");
	}

	/** Changes the schema, and returns the refusal, if any. */
	private @Nullable DataAccessException change(SchemaCallback<String> change) {
		for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
			try {
				return changeOnce(change);
			}
			catch (ConcurrencyFailureException ex) {
				if (!(ex.getCause() instanceof SQLException sql) || sql.getErrorCode() != MYSQL_DEADLOCK) {
					throw ex;
				}
				logger.debug("Another instance may be changing the schema, too", ex);
			}
		}
		return changeOnce(change);
	}

	private @Nullable DataAccessException changeOnce(SchemaCallback<String> change) {
		try {
			String done = inTransaction(change);
			logger.info("Changed the schema of the database: {}", done.split(" \\(", 2)[0]);
			return null;
		}
		catch (DataAccessException ex) {
			if (SqlFault.of(ex.getCause()).isOutage()) {
				throw ex;
			}
			return ex;
		}
	}

	private <T> T inTransaction(SchemaCallback<T> work) {
		return this.transactions.run((status) -> {
			boolean postgreSql = this.transactions.isPostgreSql();
			ConnectionCallback<T> callback = (connection) -> work
				.apply(postgreSql ? Schema.of(connection) : Schema.withoutPostgreSqlFunctions(connection));
			return Objects.requireNonNull(this.jdbc.execute(callback));
		});
	}

	@FunctionalInterface
	private interface SchemaCallback<T> {

		T apply(Schema schema) throws SQLException;

	}

}
