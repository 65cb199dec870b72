package io.omnipaxos.spring.internal.tables;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

import javax.sql.DataSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Copies tables to new ones in the same database, which nothing deletes.
 *
 * @param tables their names, as SQL has them
 */
public record RowsAside(DataSource dataSource, List<String> tables) {

	/** Begins the name of each copy. */
	public static final String PREFIX = "omnipaxos_aside_";

	/** The limit of PostgreSQL. */
	private static final int LONGEST_NAME = 63;

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	/** Copies all tables that have rows, or none, and returns the names of the copies. */
	public List<String> copy() {
		JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);
		// The pool may have turned auto-commit off.
		TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(this.dataSource));
		Consumer<String> run = (sql) -> transaction.executeWithoutResult((status) -> jdbc.execute(sql));
		String time = TIME.format(Instant.now());
		List<String> copies = new ArrayList<>();
		try {
			for (String table : this.tables) {
				if (TableSchema.hasRows(jdbc, table)) {
					int last = copies.size();
					// What a crash leaves behind must not look like a whole copy.
					String partial = nameOf(table, "partial_" + time, last + 1);
					String copy = nameOf(table, time, last + 1);
					// In H2, other sessions would wait for a long statement that creates
					// a table.
					run.accept("CREATE TABLE %s AS SELECT * FROM %s WHERE 1 = 0".formatted(partial, table));
					copies.add(partial);
					run.accept("INSERT INTO %s SELECT * FROM %s".formatted(partial, table));
					run.accept("ALTER TABLE %s RENAME TO %s".formatted(partial, copy));
					copies.set(last, copy);
				}
			}
			return copies;
		}
		catch (DataAccessException ex) {
			copies.forEach((copy) -> run.accept("DROP TABLE " + copy));
			throw ex;
		}
	}

	/** The number keeps apart the names that are cut, or have no Latin letters. */
	private static String nameOf(String table, String label, int number) {
		String name = "%s%s_%s_%s".formatted(PREFIX, label, number,
				table.toLowerCase(Locale.ROOT).replace('.', '_').replaceAll("[^a-z0-9_]", ""));
		return name.substring(0, Math.min(name.length(), LONGEST_NAME));
	}

}
