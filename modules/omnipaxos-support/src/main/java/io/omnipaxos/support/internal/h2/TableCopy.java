package io.omnipaxos.support.internal.h2;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.h2.engine.Database;
import org.h2.mvstore.db.MVTable;
import org.h2.table.Column;
import org.h2.table.Table;
import org.h2.util.HasSQL;
import org.h2.util.StringUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy that an interrupted {@code ALTER TABLE} has left. H2 fills the copy, drops the
 * original, and renames the copy, in separate commits.
 * <p>
 * A crash within the drop can keep the original's definition without its map of rows. H2
 * then creates an empty map, which is younger than that of the copy. So is the map after
 * any later {@code ALTER TABLE}. A copy therefore gets a comment once it has been seen
 * next to an intact original, which the application may then change, empty or drop.
 */
final class TableCopy {

	private static final Logger logger = LoggerFactory.getLogger(TableCopy.class);

	/**
	 * The numbers count the sessions and the copies since the start, so a name with a
	 * year or a date is a user's.
	 */
	private static final Pattern NAME = Pattern.compile("(.+)_COPY_[1-9]\\d{0,2}_(?:0|[1-9]\\d{0,2})");

	private static final String STALE = "Stale copy from an interrupted ALTER TABLE";

	private final MVTable copy;

	private final String originalName;

	private final @Nullable Table original;

	private TableCopy(MVTable copy, String originalName) {
		this.copy = copy;
		this.originalName = originalName;
		this.original = copy.getSchema().findTableOrView(null, originalName);
	}

	static void checkAll(Connection connection) throws SQLException {
		Database database = LocalDatabase.of(connection);
		if (database != null) {
			in(database).forEach((copy) -> copy.check(connection));
		}
	}

	/** Returns the copies in a database, the youngest first. */
	private static List<TableCopy> in(Database database) {
		List<TableCopy> copies = new ArrayList<>();
		for (Table table : database.getAllTablesAndViews()) {
			Matcher name = NAME.matcher(table.getName());
			if (table instanceof MVTable stored && stored.isPersistData() && name.matches()) {
				copies.add(new TableCopy(stored, name.group(1)));
			}
		}
		copies.sort(Comparator.comparingInt((found) -> -mapOf(found.copy)));
		return copies;
	}

	/** H2 numbers its maps in the order of their creation. */
	private static int mapOf(MVTable table) {
		return table.getDatabase().getStore().getMvStore().openMap(table.getMapName()).getId();
	}

	/**
	 * Warns of this copy.
	 * @throws IllegalStateException if the original has lost its rows
	 */
	private void check(Connection connection) {
		try (Statement sql = connection.createStatement()) {
			String comment = Objects.requireNonNullElse(this.copy.getComment(), "");
			if (!comment.endsWith(STALE) && hasRows(sql, this.copy)) {
				if (isOriginalLost(sql)) {
					throw new IllegalStateException(
							"H2 was interrupted in ALTER TABLE, and the rows of %s are only in %s. %s"
								.formatted(this.originalName, this.copy.getName(), remedy()));
				}
				sql.execute("COMMENT ON TABLE %s IS %s".formatted(quoted(this.copy),
						StringUtils.quoteStringSQL((comment + " " + STALE).strip())));
			}
		}
		catch (SQLException ex) {
			logger.warn("Can't check the table {}: {}", this.copy.getName(), ex.getMessage());
		}
		logger.warn(
				"An interrupted ALTER TABLE seems to have left the table {}. If {} lacks rows, look for them"
						+ " there. Otherwise, run: DROP TABLE {} CASCADE",
				this.copy.getName(), this.originalName, quoted(this.copy));
	}

	/** With equal columns, the {@code ALTER TABLE} has been repeated since. */
	private boolean isOriginalLost(Statement sql) throws SQLException {
		return this.original == null || (this.original instanceof MVTable stored && !hasRows(sql, stored)
				&& mapOf(stored) > mapOf(this.copy) && !columnsOf(stored).equals(columnsOf(this.copy)));
	}

	private String remedy() {
		String name = this.copy.getSchema().getSQL(HasSQL.DEFAULT_SQL_FLAGS) + "."
				+ StringUtils.quoteIdentifier(this.originalName);
		return ("Copy the file %s.mv.db, and then run this in H2's shell: DROP TABLE IF EXISTS %s CASCADE;"
				+ " ALTER TABLE %s RENAME TO %s; The table then has its new columns, so complete the migration,"
				+ " and check the table's views and constraints. If you don't need those rows, drop or rename"
				+ " the copy instead")
			.formatted(this.copy.getDatabase().getName(), name, quoted(this.copy), name);
	}

	private static List<String> columnsOf(Table table) {
		return Stream.of(table.getColumns()).map(Column::getCreateSQL).toList();
	}

	private static boolean hasRows(Statement sql, Table table) throws SQLException {
		try (ResultSet rows = sql.executeQuery("SELECT 1 FROM %s FETCH FIRST ROW ONLY".formatted(quoted(table)))) {
			return rows.next();
		}
	}

	private static String quoted(Table table) {
		return table.getSQL(HasSQL.DEFAULT_SQL_FLAGS);
	}

}
