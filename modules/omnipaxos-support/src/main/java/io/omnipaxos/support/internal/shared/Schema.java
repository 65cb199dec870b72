package io.omnipaxos.support.internal.shared;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

/** Finds and creates the tables of the library, on a connection of the caller. */
public final class Schema {

	/**
	 * Makes instances that start together take turns, as PostgreSQL logs an error for
	 * each conflict. The lock ends with the transaction, or else with the statements that
	 * are sent with it. No log uses this key.
	 */
	public static final String IN_TURN = "select pg_advisory_xact_lock(-7001); ";

	private static final String KNOWN_TO_H2 = "select 1 from INFORMATION_SCHEMA.TABLES where TABLE_NAME ilike ?1"
			+ " union all select 1 from INFORMATION_SCHEMA.SYNONYMS where SYNONYM_NAME ilike ?1";

	private static final Set<String> CREATED_MEANWHILE = Set.of("23505", "42P07", "42710");

	private final Connection connection;

	private final DatabaseKind kind;

	private final boolean postgreSqlFunctions;

	private Schema(Connection connection, DatabaseKind kind, boolean postgreSqlFunctions) {
		this.connection = connection;
		this.kind = kind;
		this.postgreSqlFunctions = postgreSqlFunctions;
	}

	public static Schema of(Connection connection) throws SQLException {
		DatabaseKind kind = DatabaseKind.of(connection);
		return new Schema(connection, kind, kind == DatabaseKind.POSTGRESQL);
	}

	/** Returns the schema of a database that may only pass itself off as PostgreSQL. */
	public static Schema withoutPostgreSqlFunctions(Connection connection) throws SQLException {
		return new Schema(connection, DatabaseKind.of(connection), false);
	}

	/**
	 * Returns whether statements find a table. PostgreSQL and H2 are asked in a way that
	 * leaves no error in their logs.
	 */
	public boolean has(String table) throws SQLException {
		if (this.postgreSqlFunctions) {
			return findsRow("select 1 where to_regclass('%s') is not null".formatted(table));
		}
		if (this.kind == DatabaseKind.H2 && !isKnownToH2(table)) {
			return false;
		}
		try {
			return !findsRow("select 1 from %s where 1 = 0".formatted(table));
		}
		catch (SQLException ex) {
			if (SqlFault.of(ex) == SqlFault.MISSING_TABLE) {
				return false;
			}
			throw ex;
		}
	}

	private boolean findsRow(String query) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
			return rows.next();
		}
	}

	private boolean isKnownToH2(String table) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(KNOWN_TO_H2)) {
			statement.setString(1, table);
			try (ResultSet rows = statement.executeQuery()) {
				return rows.next();
			}
		}
	}

	/** Returns the statements that create a table and its indexes. */
	public String definitionOf(String table) {
		return TableDefinitions.of(table, this.kind);
	}

	/**
	 * Creates a table that statements don't {@linkplain #has find}. On its own, "if not
	 * exists" only looks into the first schema of PostgreSQL's search path, and would
	 * hide a table in a later one.
	 * @return the statements that were run
	 */
	public String create(String table) throws SQLException {
		return change(definitionOf(table));
	}

	/**
	 * Adds a column to a table.
	 * @param column its name and type
	 * @return the statement that was run
	 */
	public String addColumn(String table, String column) throws SQLException {
		return change("ALTER TABLE %s ADD %s%s".formatted(table,
				(this.kind == DatabaseKind.POSTGRESQL) ? "IF NOT EXISTS " : "", column));
	}

	private String change(String statements) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(this.postgreSqlFunctions ? IN_TURN + statements : statements);
		}
		catch (SQLException ex) {
			// A migration may do the same just now, which only harms a transaction.
			if (!CREATED_MEANWHILE.contains(String.valueOf(ex.getSQLState())) || !this.connection.getAutoCommit()) {
				throw ex;
			}
		}
		return statements;
	}

}
