package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Deletes obsolete rows in one transaction, up to a limit in bytes. H2 holds several
 * copies of each deleted row in the heap until the commit, and on any database a large
 * deletion could take longer than a write may.
 */
final class Sweep {

	/** A sweep ends with the row that reaches this size. */
	static final int BYTES = 2 << 20;

	/** A smaller row counts with this size, which limits a sweep to 256 rows. */
	private static final int ROW_BYTES = BYTES / 256;

	/** A database may have to read a row to tell its size, so few are asked for first. */
	private static final int FIRST_ROWS = BYTES / EntryTable.ROW_BYTES;

	private final Connection connection;

	private final Dialect dialect;

	private long room = BYTES;

	Sweep(Connection connection, Dialect dialect) {
		this.connection = connection;
		this.dialect = dialect;
	}

	/**
	 * Deletes the first of some rows, as far as the limit allows.
	 * @param parameters those of the condition of the rows
	 * @return whether any were deleted
	 */
	boolean delete(Rows rows, Object... parameters) throws SQLException {
		long last = -1;
		long wanted = FIRST_ROWS;
		while (!isFull()) {
			long before = this.room;
			List<Size> sizes = Sql.rows(this.connection, this.dialect.translate(rows.sizes()),
					(row) -> new Size(row.getLong(1), row.getLong(2)), with(parameters, last, wanted));
			for (int i = 0; i < sizes.size() && !isFull(); i++) {
				last = sizes.get(i).key();
				this.room -= Math.max(sizes.get(i).bytes(), ROW_BYTES);
			}
			if (sizes.size() < wanted) {
				break;
			}
			wanted = 1 + this.room * wanted / (before - this.room);
		}
		return last >= 0 && Sql.change(this.connection, rows.delete(), with(parameters, last)) > 0;
	}

	/** Returns whether the limit was reached, so that obsolete rows may be left. */
	boolean isFull() {
		return this.room <= 0;
	}

	private static Object[] with(Object[] parameters, Object... more) {
		return Stream.concat(Stream.of(parameters), Stream.of(more)).toArray();
	}

	/**
	 * Rows of a table with the column {@code data}.
	 *
	 * @param prefix first columns of the primary key, for which the condition has one
	 * value each
	 * @param key next column of the primary key, which is never negative. Rows that agree
	 * in it are deleted together
	 */
	record Rows(String table, String prefix, String key, String condition) {

		String sizes() {
			return "select %3$s, octet_length(data) from %1$s where %4$s and %3$s > ? order by %2$s, %3$s"
				.formatted(this.table, this.prefix, this.key, this.condition) + " fetch first ? rows only";
		}

		String delete() {
			return "delete from %s where %s and %s <= ?".formatted(this.table, this.condition, this.key);
		}

	}

	private record Size(long key, long bytes) {
	}

}
