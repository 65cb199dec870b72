package io.omnipaxos.storage.jdbc;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.url.Passwords;

/** Interprets the errors of databases. */
final class SqlFailures {

	/** SQL state for a write on a server that only reads. */
	static final String READ_ONLY = "25006";

	private static final int PROBE_SECONDS = 1;

	/**
	 * H2 has closed the database, because a session could not write, its thread was
	 * interrupted, or the process is exiting. Further calls on the connection may never
	 * return, above all a rollback.
	 */
	private static final Set<String> DATABASE_CLOSED = Set.of("90098", "90121");

	/**
	 * SQL states after which a retry may succeed: connection errors, shutdowns,
	 * serialization failures, lock timeouts (H2, PostgreSQL), cancelled statements
	 * (PostgreSQL, MariaDB), and too many connections.
	 */
	private static final Set<String> PASSING = Set.of("08", "57P0", "40", "HYT0", "55P03", "57014", "70100", "53300");

	/**
	 * Errors of MySQL and MariaDB with a general SQL state: lock timeouts, and queries
	 * that exceed {@code max_execution_time}.
	 */
	private static final Set<Integer> PASSING_IN_INNODB = Set.of(1205, 3024);

	/** Their errors for tables, servers and engines that are read-only. */
	private static final Set<Integer> READ_ONLY_IN_INNODB = Set.of(1036, 1290, 1836, 1874);

	/**
	 * SQL states for a missing table: the standard one, and those of H2 and PostgreSQL.
	 */
	private static final Set<String> MISSING_TABLE = Set.of("42S02", "42S03", "42S04", "42P01");

	/** States and codes for a missing table in SQL Server and Oracle. */
	private static final Set<String> MISSING_TABLE_CODES = Set.of("S0002/208", "42000/942");

	private SqlFailures() {
	}

	/**
	 * Returns whether a retry on another connection may succeed.
	 */
	static boolean isPassing(SQLException failure) {
		return !isDatabaseClosed(failure) && isPassingState(failure);
	}

	private static boolean isPassingState(SQLException failure) {
		return failure instanceof SQLNonTransientConnectionException
				|| failure instanceof SQLTransientConnectionException || failure instanceof SQLRecoverableException
				|| isReadOnly(failure) || PASSING_IN_INNODB.contains(failure.getErrorCode())
				|| PASSING.stream().anyMatch((prefix) -> hasState(failure, prefix));
	}

	/** Returns whether the server only reads, as a standby does before it is promoted. */
	static boolean isReadOnly(SQLException failure) {
		return hasState(failure, READ_ONLY) || READ_ONLY_IN_INNODB.contains(failure.getErrorCode());
	}

	/** Same as above, and also checks whether the connection is still usable. */
	static boolean isPassing(SQLException failure, Connection connection) {
		return !isDatabaseClosed(failure) && (isPassing(failure) || !isUsable(connection));
	}

	/**
	 * Returns whether the database of a connection was closed permanently. The connection
	 * must then neither be used nor returned to its pool, which would use it.
	 */
	static boolean isDatabaseClosed(Throwable failure) {
		return failure instanceof SQLException sql
				&& DATABASE_CLOSED.stream().anyMatch((state) -> hasState(sql, state));
	}

	/**
	 * Returns the cause of a failed batch. PostgreSQL's driver includes the whole batch
	 * in its message. Entries may be confidential and have megabytes, so they must not be
	 * logged.
	 */
	static SQLException unbatched(SQLException failure) {
		if (!(failure instanceof BatchUpdateException)) {
			return failure;
		}
		return (failure.getCause() instanceof SQLException cause) ? cause
				: Objects.requireNonNullElse(failure.getNextException(), failure);
	}

	private static boolean hasState(SQLException failure, String prefix) {
		String state = failure.getSQLState();
		return state != null && state.startsWith(prefix);
	}

	/** Returns whether the server responds on a connection within a second. */
	static boolean isUsable(Connection connection) {
		try {
			return connection.isValid(PROBE_SECONDS);
		}
		catch (SQLException ex) {
			return false;
		}
	}

	static boolean isTableMissing(SQLException failure) {
		String state = failure.getSQLState();
		return state != null && (MISSING_TABLE.contains(state)
				|| MISSING_TABLE_CODES.contains(state + "/" + failure.getErrorCode()));
	}

	/** A pooler in transaction mode causes failures that look like the database's. */
	static String adviceForPooler(SQLException failure) {
		if (failure.getCause() instanceof SocketTimeoutException) {
			return ". Behind a pooler such as PgBouncer, check whether its pool is smaller than those of all"
					+ " instances together";
		}
		// A prepared statement exists already, or does not exist.
		return ("42P05".equals(failure.getSQLState()) || "26000".equals(failure.getSQLState()))
				? ". Behind a pooler such as PgBouncer, add prepareThreshold=0 to the URL" : "";
	}

	/** Returns an exception with the failed operation and, if known, the remedy. */
	static StorageException describe(String what, Dialect dialect, SQLException failure) {
		if (isTableMissing(failure)) {
			return new StorageException(("%s: a table is missing. Set omnipaxos.storage.jdbc.initialize-schema=always, "
					+ "or run the script io/omnipaxos/storage/jdbc/schema-%s.sql of omnipaxos-storage (%s)")
				.formatted(what, dialect.platform(), failure.getMessage()), failure);
		}
		String message = "%s: %s".formatted(what, reasonOf(failure));
		return isPassing(failure) ? new StorageUnavailableException(message, failure)
				: new StorageException(message, failure);
	}

	/**
	 * Returns the message of a failure, and that of the system, which H2 only includes in
	 * the causes. Replaces H2's advice for damaged files, which may restore an older
	 * state.
	 */
	static String reasonOf(SQLException failure) {
		String message = Passwords.hideIn(failure.getMessage())
			.replace("Possible solution: use the recovery tool", "Treat the storage as lost");
		Throwable root = failure;
		while (root.getCause() != null) {
			root = root.getCause();
		}
		String cause = (root.getMessage() != null) ? root.getMessage() : root.getClass().getSimpleName();
		return (root instanceof IOException) ? "%s (%s)".formatted(message, cause) : message;
	}

}
