package io.omnipaxos.spring.internal.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import io.omnipaxos.support.internal.shared.DatabaseKind;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.StatementCallback;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Reduces tables to their digests, in one snapshot of the database, which blocks no
 * writer. A digest is the sum of the hashes of the rows, so it needs neither an order nor
 * a key.
 *
 * @param dataSource database of the tables
 * @param tables their names, as SQL has them
 */
public record TableScan(DataSource dataSource, List<String> tables) {

	/** The most rows in the heap. */
	private static final int PAGE = 32;

	/**
	 * Returns the digest of each table.
	 * @param pinned runs in the transaction, as soon as the tables may change again
	 * @param wanted ends the scan with an {@link IllegalStateException} once it is false
	 */
	public Map<String, Long> run(Runnable pinned, BooleanSupplier wanted) {
		JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);
		jdbc.setFetchSize(PAGE);
		TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(this.dataSource));
		transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
		Map<String, Long> digests = new TreeMap<>();
		transaction.executeWithoutResult((status) -> {
			// H2 takes the snapshot of each table at its first use.
			this.tables.forEach((table) -> TableSchema.hasRows(jdbc, table));
			pinned.run();
			for (String table : this.tables) {
				StatementCallback<Long> scan = (statement) -> digest(statement, table, wanted);
				digests.put(table, jdbc.execute(scan));
			}
		});
		return digests;
	}

	private static long digest(Statement statement, String table, BooleanSupplier wanted) throws SQLException {
		Connection connection = statement.getConnection();
		RowHash hash = new RowHash(Column.of(connection, table));
		if (DatabaseKind.of(connection) == DatabaseKind.H2) {
			return digestInPages(connection, table, hash, wanted);
		}
		if (DatabaseKind.of(connection) == DatabaseKind.POSTGRESQL) {
			statement.execute("SET LOCAL TIME ZONE 'UTC'");
		}
		// Only this size lets that driver stream.
		if (connection.getMetaData().getDriverName().startsWith("MySQL")) {
			statement.setFetchSize(Integer.MIN_VALUE);
		}
		long sum = 0;
		try (ResultSet rows = statement.executeQuery("SELECT * FROM " + table)) {
			while (next(rows, wanted)) {
				sum += hash.of(rows);
			}
		}
		return sum;
	}

	/** H2 would copy a whole result to the heap, or to a file. */
	private static long digestInPages(Connection connection, String table, RowHash hash, BooleanSupplier wanted)
			throws SQLException {
		String query = "SELECT *, _ROWID_ FROM %s WHERE _ROWID_ >= ? ORDER BY _ROWID_ FETCH FIRST %s ROWS ONLY"
			.formatted(table, PAGE);
		long sum = 0;
		try (PreparedStatement page = connection.prepareStatement(query)) {
			int rowId = page.getMetaData().getColumnCount();
			long from;
			long next = Long.MIN_VALUE;
			do {
				from = next;
				page.setLong(1, from);
				try (ResultSet rows = page.executeQuery()) {
					while (next(rows, wanted)) {
						sum += hash.of(rows);
						next = rows.getLong(rowId) + 1;
					}
				}
			}
			while (next > from);
		}
		return sum;
	}

	private static boolean next(ResultSet rows, BooleanSupplier wanted) throws SQLException {
		if (!wanted.getAsBoolean()) {
			throw new IllegalStateException("it has left the comparison");
		}
		return rows.next();
	}

}
