package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.url.Passwords;
import io.omnipaxos.support.internal.shared.SqlFault;

/** What the storages do about a {@link SqlFault}, and how they describe it. */
final class SqlFailures {

	private static final int PROBE_SECONDS = 1;

	/** The state with which H2 reports a page that it can't read. */
	private static final String FILE_CORRUPTED = "90030";

	/** H2 passes some of these on as general errors. Its classes may be absent. */
	private static final Pattern STORE_CORRUPTED = Pattern
		.compile("(?s)org\\.h2\\.mvstore\\.MVStoreException: .*\\[[\\d.]+/6]");

	/** Causes may form a circle. */
	private static final int MOST_CAUSES = 20;

	private SqlFailures() {
	}

	/**
	 * Returns whether a retry on another connection may succeed.
	 */
	static boolean isPassing(SQLException failure) {
		return SqlFault.of(failure).isTransient();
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
		return SqlFault.of(failure) == SqlFault.CLOSED;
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

	static boolean isDamage(SQLException failure) {
		return FILE_CORRUPTED.equals(failure.getSQLState())
				|| Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
					.limit(MOST_CAUSES)
					.anyMatch((cause) -> STORE_CORRUPTED.matcher(cause.toString()).matches());
	}

	static boolean isTableMissing(SQLException failure) {
		return SqlFault.of(failure) == SqlFault.MISSING_TABLE;
	}

	/** A pooler in transaction mode causes failures that look like the database's. */
	static String adviceForPooler(SQLException failure) {
		if (failure.getCause() instanceof SocketTimeoutException) {
			return ". Behind a pooler such as PgBouncer, check whether its pool is smaller than those of all"
					+ " instances together. If so, give the logs their own with 'omnipaxos.storage.jdbc.url'";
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
		if (isDamage(failure)) {
			return new StorageDamagedException(message, failure);
		}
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
			.replace("Possible solution: use the recovery tool",
					"Unless the node repairs itself, treat its storage as lost");
		Throwable root = failure;
		while (root.getCause() != null) {
			root = root.getCause();
		}
		String cause = (root.getMessage() != null) ? root.getMessage() : root.getClass().getSimpleName();
		return (root instanceof IOException) ? "%s (%s)".formatted(message, cause) : message;
	}

}
