package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.JournaledHeader;
import io.omnipaxos.storage.internal.format.LogHeader;
import org.jspecify.annotations.Nullable;

/**
 * The row of a log, with its owner, its number of writes and its state. The owner is
 * identified by the name of its database session. The session of a crashed owner no
 * longer exists, and a replaced owner finds another name at its next write.
 *
 * @param logId number of the log in the other tables
 * @param name name of the log
 * @param owner session that writes the log, or {@code null} if there is none
 * @param writeCount number of writes so far, which shows a writer that lost its
 * connection whether the last write succeeded
 * @param header state of the log in the tables
 * @param journal generation of the {@link Journal} that may have later writes
 */
record LogRow(int logId, String name, @Nullable String owner, long writeCount, LogHeader header, long journal) {

	private static final String ALL = "select log_id, log_name, owner, write_count, header from omnipaxos_log";

	private static final String BY_NAME = ALL + " where log_name = ? for update";

	/** Finds or creates a log, and locks its row until the end of the transaction. */
	static LogRow lock(Connection connection, String name) throws SQLException {
		LogRow row = find(connection, name);
		if (row == null) {
			create(connection, name);
			row = find(connection, name);
		}
		if (row == null) {
			throw new StorageException("Log %s was deleted while it was opened".formatted(name), null);
		}
		return row;
	}

	private static @Nullable LogRow find(Connection connection, String name) throws SQLException {
		return Sql.rows(connection, BY_NAME, (row) -> read(row, name), name).stream().findFirst().orElse(null);
	}

	private static LogRow read(ResultSet row, String name) throws SQLException {
		JournaledHeader stored = JournaledHeader.of(row.getInt(1), name, row.getBytes(5));
		return new LogRow(row.getInt(1), name, row.getString(3), row.getLong(4), stored.header(), stored.generation());
	}

	/** Returns the names of the logs that contain data. */
	static Set<String> used(Connection connection) throws SQLException {
		return Sql.rows(connection, ALL, (row) -> read(row, row.getString(2)))
			.stream()
			.filter((row) -> row.header().state().acceptedIndex() > 0)
			.map(LogRow::name)
			.collect(Collectors.toSet());
	}

	/** Returns the names of all logs. */
	static List<String> names(Connection connection) throws SQLException {
		return Sql.rows(connection, ALL, (row) -> row.getString(2));
	}

	/** Returns the names of the logs that name a journal, and that nobody has open. */
	static List<String> abandonedWithJournal(Connection connection, Dialect dialect) throws SQLException {
		List<String> names = new ArrayList<>();
		Sql.rows(connection, ALL,
				(row) -> JournaledHeader.namesJournal(row.getBytes(5))
						&& (row.getString(3) == null || !dialect.isAlive(connection, row.getString(3)))
						&& names.add(row.getString(2)));
		return names;
	}

	boolean namesJournal() {
		return this.journal != JournaledHeader.NO_JOURNAL;
	}

	private static void create(Connection connection, String name) throws SQLException {
		int logId = firstUnused(connection, "omnipaxos_log");
		if (firstUnused(connection, "omnipaxos_entries") > logId) {
			throw new StorageException(
					("The table omnipaxos_log has no row for log %s, although there are entries. The row was deleted,"
							+ " or not copied. Restore it. If it is lost, treat this node's storage as lost")
						.formatted(name),
					null);
		}
		Sql.change(connection, "insert into omnipaxos_log (log_id, log_name, write_count, header) values (?, ?, 0, ?)",
				logId, name, LogHeader.NEW.toBytes(logId, name));
	}

	/** Returns the next number after the highest log number in a table. */
	static int firstUnused(Connection connection, String table) throws SQLException {
		return Sql.row(connection, "select coalesce(max(log_id), 0) + 1 from " + table, (row) -> row.getInt(1));
	}

	/** Stores the owner of the log. */
	LogRow ownedBy(Connection connection, String session) throws SQLException {
		Sql.change(connection, "update omnipaxos_log set owner = ? where log_id = ?", session, this.logId);
		return new LogRow(this.logId, this.name, session, this.writeCount, this.header, this.journal);
	}

	/** Removes the owner of the log, if it is still the same. */
	void release(Connection connection) throws SQLException {
		Sql.change(connection, "update omnipaxos_log set owner = null where log_id = ? and owner = ?", this.logId,
				this.owner);
	}

	/** Returns this row after another write. */
	LogRow written(JournaledHeader after) {
		return new LogRow(this.logId, this.name, this.owner, this.writeCount + 1, after.header(), after.generation());
	}

}
