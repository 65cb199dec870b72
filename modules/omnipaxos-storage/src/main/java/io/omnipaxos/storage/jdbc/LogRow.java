package io.omnipaxos.storage.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.format.LogHeader;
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
 * @param header state of the log
 */
record LogRow(int logId, String name, @Nullable String owner, long writeCount, LogHeader header) {

	private static final String BY_NAME = "select log_id, owner, write_count, header from omnipaxos_log "
			+ "where log_name = ? for update";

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
		return Sql
			.rows(connection, BY_NAME,
					(row) -> new LogRow(row.getInt(1), name, row.getString(2), row.getLong(3),
							LogHeader.of(row.getInt(1), name, row.getBytes(4))),
					name)
			.stream()
			.findFirst()
			.orElse(null);
	}

	/** Returns the names of the logs that contain data. */
	static Set<String> used(Connection connection) throws SQLException {
		Set<String> names = new HashSet<>();
		Sql.rows(connection, "select log_id, log_name, header from omnipaxos_log", (row) -> {
			LogHeader header = LogHeader.of(row.getInt(1), row.getString(2), row.getBytes(3));
			return header.state().acceptedIndex() > 0 && names.add(row.getString(2));
		});
		return names;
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
		return new LogRow(this.logId, this.name, session, this.writeCount, this.header);
	}

	/** Removes the owner of the log, if it is still the same. */
	void release(Connection connection) throws SQLException {
		Sql.change(connection, "update omnipaxos_log set owner = null where log_id = ? and owner = ?", this.logId,
				this.owner);
	}

	/** Returns this row after another write. */
	LogRow written(LogHeader after) {
		return new LogRow(this.logId, this.name, this.owner, this.writeCount + 1, after);
	}

}
