package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.storage.StorageException;

/**
 * Ensures that a log has only one writer, even if connections are lost and processes are
 * killed.
 */
final class LogOwnership {

	/** Time that a database may need to notice that an owner was killed. */
	private static final long LINGERING_NANOS = TimeUnit.SECONDS.toNanos(2);

	private final Database database;

	private final String log;

	/**
	 * Sessions of this process that may be stored as the owner of the log, because the
	 * answer to a commit may have been lost.
	 */
	private final Set<String> sessions = new HashSet<>();

	LogOwnership(Database database, String log) {
		this.database = database;
		this.log = log;
	}

	/**
	 * Makes the caller the owner of a log.
	 * @throws StorageException if the owner still exists
	 */
	LogWriter claim() {
		long deadline = System.nanoTime() + LINGERING_NANOS;
		while (true) {
			try {
				return this.database.patiently("Log %s can't be opened".formatted(this.log),
						() -> writer(this::ownerless));
			}
			catch (OwnedException ex) {
				if (System.nanoTime() > deadline || !this.database.pause()) {
					throw ex;
				}
			}
		}
	}

	private LogRow ownerless(Connection connection) throws SQLException {
		LogRow row = LogRow.lock(connection, this.log);
		String owner = row.owner();
		if (owner != null && !isOurs(owner) && this.database.dialect().isAlive(connection, owner)) {
			throw new OwnedException(this.log, owner);
		}
		return owned(connection, row);
	}

	/**
	 * Restores the ownership after a lost connection.
	 * @throws StorageException if the log has another owner now
	 */
	LogWriter reclaim() throws SQLException {
		return writer((connection) -> {
			LogRow row = LogRow.lock(connection, this.log);
			String owner = row.owner();
			if (owner == null || !isOurs(owner)) {
				throw new StorageException(
						"Log %s was opened by another process while the connection was lost".formatted(this.log), null);
			}
			return owned(connection, row);
		});
	}

	private LogWriter writer(Database.Work<LogRow> work) throws SQLException {
		LogWriter writer = this.database.writer(work);
		this.sessions.removeIf((session) -> !session.equals(writer.row().owner()));
		return writer;
	}

	private boolean isOurs(String owner) {
		return this.sessions.contains(owner);
	}

	private LogRow owned(Connection connection, LogRow row) throws SQLException {
		String session = this.database.dialect().session(connection);
		this.sessions.add(session);
		return row.ownedBy(connection, session);
	}

	/** The log is open in another session. */
	private static final class OwnedException extends StorageException {

		private static final long serialVersionUID = 1L;

		OwnedException(String log, String owner) {
			super("Log %s is open elsewhere, in the database session %s. Stop the process that has it open first"
				.formatted(log, owner), null);
		}

	}

}
