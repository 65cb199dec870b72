package io.omnipaxos.spring.internal.tables;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.omnipaxos.support.internal.shared.DatabaseKind;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.StatementCallback;

/**
 * What the catalogue of a database says about the tables of a projection.
 *
 * @param jdbc database of the tables
 * @param tables their names, as SQL has them
 */
public record TableSchema(JdbcTemplate jdbc, List<String> tables) {

	/** In these, a repeatable read is a snapshot, which takes no locks. */
	private static final Set<DatabaseKind> SUPPORTED = Set.of(DatabaseKind.H2, DatabaseKind.POSTGRESQL,
			DatabaseKind.MYSQL, DatabaseKind.MARIADB);

	private static final String IDENTIFIER = "([\\p{L}_][\\p{L}\\p{N}_$]*|\"[^\"]+\"|`[^`]+`)";

	private static final Pattern NAME = Pattern.compile(IDENTIFIER + "(\\." + IDENTIFIER + ")?");

	private static final Pattern VARYING = Pattern
		.compile("(?i)\\b(current_(time|date)|localtime|sys(date|time)|next value"
				+ "|(now|nextval|cur(date|time)|\\w*(rand|uuid|_timestamp)\\w*)\\()");

	/** The query for the last migration, by the table of Flyway or Liquibase. */
	private static final Map<String, String> MIGRATIONS = Map.of("flyway_schema_history",
			"SELECT \"version\" FROM \"%s\" WHERE \"version\" IS NOT NULL" + " ORDER BY \"installed_rank\" DESC",
			"databasechangelog", "SELECT COUNT(*) FROM \"%s\"");

	/**
	 * Checks that the tables can be compared.
	 * @throws IllegalStateException if not
	 */
	public void check(String projection) {
		if (!SUPPORTED.contains(ask(DatabaseKind::of))) {
			throw new IllegalStateException(("Remove 'tables' from the projection %s. Tables are only compared in H2,"
					+ " PostgreSQL, MySQL and MariaDB")
				.formatted(projection));
		}
		for (String table : this.tables) {
			String advice = ("The projection %s names the table '%s', which can't be read. Write each name in its own"
					+ " string, as in SQL, and create the table before the application starts")
				.formatted(projection, table);
			if (!NAME.matcher(table).matches()) {
				throw new IllegalStateException(advice);
			}
			try {
				columnsOf(table);
			}
			catch (DataAccessException ex) {
				throw new IllegalStateException(advice, ex);
			}
		}
	}

	/**
	 * Returns a text that changes with the columns. It also changes with each migration,
	 * which may change rows on one node after the other.
	 */
	public String describe() {
		List<String> parts = new ArrayList<>(ask(TableSchema::migrations));
		parts.add(ask(DatabaseKind::of).name());
		for (String table : this.tables) {
			columnsOf(table).forEach((column) -> parts
				.add("%s.%s %s %s".formatted(table, column.name(), column.type(), column.scale())));
		}
		return parts.stream().sorted().toList().toString();
	}

	private static List<String> migrations(Connection connection) throws SQLException {
		DatabaseMetaData catalogue = connection.getMetaData();
		List<String> found = new ArrayList<>();
		for (String table : allTables(connection)) {
			String query = MIGRATIONS.get(table.toLowerCase(Locale.ROOT));
			if (query != null) {
				try (Statement statement = connection.createStatement();
						ResultSet last = statement
							.executeQuery(query.formatted(table).replace("\"", catalogue.getIdentifierQuoteString()))) {
					found.add(last.next() ? last.getString(1) : "");
				}
				// Only the user of the migrations may have the right to read it.
				catch (SQLException ex) {
					found.add(table + " is unreadable: " + ex.getSQLState());
				}
			}
		}
		return found;
	}

	/** Returns whether the database runs in this process. */
	public boolean isEmbedded() {
		return ask((connection) -> connection.getMetaData().getURL().matches("jdbc:h2:(?!tcp:|ssl:).*"));
	}

	/** Returns whether any of the tables has a row. */
	public boolean hasRows() {
		return this.tables.stream().anyMatch((table) -> hasRows(this.jdbc, table));
	}

	static boolean hasRows(JdbcTemplate jdbc, String table) {
		StatementCallback<Boolean> first = (statement) -> {
			statement.setMaxRows(1);
			try (ResultSet rows = statement.executeQuery("SELECT 1 FROM " + table)) {
				return rows.next();
			}
		};
		return Boolean.TRUE.equals(jdbc.execute(first));
	}

	/** Returns the other tables that have a foreign key to one of these. */
	public Set<String> dependants() {
		List<String> own = this.tables.stream().map((table) -> columnsOf(table).get(0).table()).toList();
		return ask((connection) -> {
			Set<String> found = new TreeSet<>();
			for (String table : own) {
				try (ResultSet keys = connection.getMetaData()
					.getExportedKeys(connection.getCatalog(), connection.getSchema(), table)) {
					while (keys.next()) {
						found.add(keys.getString("FKTABLE_NAME"));
					}
				}
			}
			own.forEach(found::remove);
			return found;
		});
	}

	/** Describes what may give the nodes different values. */
	public List<String> varyingValues() {
		List<String> found = new ArrayList<>();
		for (String table : this.tables) {
			List<Column> columns = columnsOf(table);
			Set<String> defaults = ask((connection) -> varyingDefaults(connection, columns.get(0).table()));
			for (Column column : columns) {
				if (column.identity() || defaults.contains(column.name())) {
					found.add("the %s %s.%s".formatted(column.identity() ? "identity column" : "default of", table,
							column.name()));
				}
			}
		}
		sequences().forEach((sequence) -> found.add("the sequence " + sequence));
		return found;
	}

	private static Set<String> varyingDefaults(Connection connection, String table) throws SQLException {
		Set<String> found = new HashSet<>();
		try (ResultSet columns = connection.getMetaData().getColumns(connection.getCatalog(), null, table, "%")) {
			while (columns.next()) {
				if (VARYING.matcher(String.valueOf(columns.getString("COLUMN_DEF"))).find()) {
					found.add(columns.getString("COLUMN_NAME"));
				}
			}
		}
		return found;
	}

	/** The catalogue does not say for which table JPA uses a sequence. */
	private List<String> sequences() {
		String query = ask(DatabaseKind::of).isMySqlOrMariaDb()
				? "SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_TYPE = 'SEQUENCE'"
						+ " AND TABLE_SCHEMA = DATABASE()"
				: "SELECT SEQUENCE_NAME FROM INFORMATION_SCHEMA.SEQUENCES WHERE SEQUENCE_SCHEMA = CURRENT_SCHEMA";
		return this.jdbc.query(query, (row, number) -> row.getString(1));
	}

	private static List<String> allTables(Connection connection) throws SQLException {
		List<String> names = new ArrayList<>();
		try (ResultSet all = connection.getMetaData()
			.getTables(connection.getCatalog(), connection.getSchema(), "%", null)) {
			while (all.next()) {
				names.add(all.getString("TABLE_NAME"));
			}
		}
		return names;
	}

	private List<Column> columnsOf(String table) {
		return ask((connection) -> Column.of(connection, table));
	}

	private <T> T ask(ConnectionCallback<T> question) {
		return Objects.requireNonNull(this.jdbc.execute(question));
	}

}
