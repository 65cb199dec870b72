package io.omnipaxos.spring.internal.jdbc;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.omnipaxos.support.internal.shared.SqlFault;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;

/**
 * Finds and creates the tables of a feature. A table that statements find is never
 * created again, as the new one could be in another schema, and hide it. Thread-safe.
 */
public final class Tables {

	private static final Logger logger = LoggerFactory.getLogger(Tables.class);

	/**
	 * Makes instances that start together take turns, as PostgreSQL logs an error for
	 * each conflict. The tables of shared logs are created under the same lock.
	 */
	private static final String IN_TURN = "SELECT pg_advisory_xact_lock(-7001)";

	private static final String KNOWN_TO_H2 = "SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_NAME ILIKE ?1"
			+ " UNION ALL SELECT 1 FROM INFORMATION_SCHEMA.SYNONYMS WHERE SYNONYM_NAME ILIKE ?1";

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
	public void require(String feature, List<Table> tables) {
		for (Table table : tables) {
			DataAccessException refusal = has(table) ? null : change((server) -> server.create(table));
			// Another instance may have created it.
			if (refusal != null && !has(table)) {
				throw missing(feature, tables, refusal);
			}
			checkRights(feature, table);
		}
		OpenTables.warn(this.transactions.dataSource(),
				tables.stream().map(Table::name).collect(Collectors.joining("|")));
	}

	private UnusableTablesException missing(String feature, List<Table> tables, DataAccessException refusal) {
		Server server = this.transactions.run((status) -> this.transactions.server());
		return new UnusableTablesException(
				("The tables of %s are missing, and this application can't create them (%s). The script"
						+ " schema-shared-PLATFORM.sql has all tables: see docs/reference/sql-schemas.md. Or create"
						+ " these with:\n%s;")
					.formatted(feature, reasonOf(refusal),
							tables.stream()
								.filter((table) -> !has(table))
								.map(server::create)
								.collect(Collectors.joining(";\n"))),
				refusal);
	}

	private void checkRights(String feature, Table table) {
		try {
			this.transactions.run((status) -> this.jdbc
				.update("INSERT INTO %1$s SELECT * FROM %1$s WHERE 1 = 0".formatted(table.name())));
		}
		catch (DataAccessException ex) {
			throw !isDenied(ex) ? ex
					: new UnusableTablesException(
							"The tables of %s can't be used (%s). Grant SELECT, INSERT, UPDATE and DELETE on %s"
								.formatted(feature, reasonOf(ex), table.name()),
							ex);
		}
	}

	/** Returns whether statements find a table. */
	public boolean has(Table table) {
		try {
			return this.transactions.run((status) -> hasInThisTransaction(table));
		}
		catch (DataAccessException ex) {
			// MySQL does not tell a user without rights whether a table exists.
			if (isDenied(ex)) {
				return false;
			}
			throw ex;
		}
	}

	/** PostgreSQL and H2 are asked in a way that leaves no error in their logs. */
	private boolean hasInThisTransaction(Table table) {
		if (this.transactions.isPostgreSql()) {
			return Boolean.TRUE.equals(this.jdbc
				.queryForObject("SELECT to_regclass('%s') IS NOT NULL".formatted(table.name()), Boolean.class));
		}
		if (this.transactions.server() == Server.H2 && this.jdbc.queryForList(KNOWN_TO_H2, table.name()).isEmpty()) {
			return false;
		}
		try {
			return this.jdbc.queryForList("SELECT 1 FROM %s WHERE 1 = 0".formatted(table.name())).isEmpty();
		}
		catch (DataAccessException ex) {
			if (SqlFault.of(ex.getCause()) == SqlFault.MISSING_TABLE
					|| (ex instanceof BadSqlGrammarException && !isDenied(ex))) {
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
	public @Nullable String addColumn(Table table, String column) {
		if (hasColumn(table, column)) {
			return null;
		}
		DataAccessException refusal = change((server) -> server.addColumn(table, column));
		return (refusal == null || hasColumn(table, column)) ? null
				: "%s. The database said: %s".formatted(Server.OTHER.addColumn(table, column), reasonOf(refusal));
	}

	private boolean hasColumn(Table table, String column) {
		ResultSetExtractor<Boolean> found = (rows) -> hasColumn(rows, column);
		return this.transactions.run((status) -> Boolean.TRUE
			.equals(this.jdbc.query("SELECT * FROM %s WHERE 1 = 0".formatted(table.name()), found)));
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
	private @Nullable DataAccessException change(Function<Server, String> change) {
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

	private @Nullable DataAccessException changeOnce(Function<Server, String> change) {
		try {
			String done = this.transactions.run((status) -> {
				if (this.transactions.isPostgreSql()) {
					this.jdbc.execute(IN_TURN);
				}
				String statement = change.apply(this.transactions.server());
				this.jdbc.execute(statement);
				return statement;
			});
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

}
