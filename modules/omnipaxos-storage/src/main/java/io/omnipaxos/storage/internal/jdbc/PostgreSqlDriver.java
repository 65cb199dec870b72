package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What only the API of PostgreSQL's own driver can do. That driver is optional. */
final class PostgreSqlDriver {

	private static final Logger logger = LoggerFactory.getLogger(PostgreSqlDriver.class);

	private static final boolean PRESENT = isPresent();

	private PostgreSqlDriver() {
	}

	private static boolean isPresent() {
		try {
			return Class.forName("org.postgresql.PGConnection").isInterface();
		}
		catch (ClassNotFoundException ex) {
			return false;
		}
	}

	/**
	 * Returns whether a connection has this driver, and a session of the server to
	 * itself. A pooler that shares sessions has to invent the process ID of the login.
	 */
	static boolean ownsSession(Connection connection) throws SQLException {
		return PRESENT && connection.isWrapperFor(PGConnection.class) && Sql.isTrue(connection,
				"select pg_backend_pid() = ?", connection.unwrap(PGConnection.class).getBackendPID());
	}

	/**
	 * Waits for notifications, and returns their payloads. The driver has no timeout once
	 * a message has begun, so the connection is aborted if the rest does not arrive.
	 */
	static List<String> notifications(Connection connection, String channel, int millis) throws SQLException {
		CompletableFuture<Boolean> returned = new CompletableFuture<>();
		returned.orTimeout((long) millis + connection.getNetworkTimeout(), TimeUnit.MILLISECONDS)
			.exceptionally((late) -> abort(connection));
		try {
			return Stream.ofNullable(connection.unwrap(PGConnection.class).getNotifications(millis))
				.flatMap(Arrays::stream)
				.filter((one) -> one.getName().equals(channel))
				.map(PGNotification::getParameter)
				.toList();
		}
		finally {
			returned.complete(true);
		}
	}

	private static boolean abort(Connection connection) {
		try {
			connection.abort((closing) -> {
				Thread thread = new Thread(closing, "omnipaxos-database-abort");
				thread.setDaemon(true);
				thread.start();
			});
			return true;
		}
		catch (SQLException ex) {
			logger.warn("A connection to the database is silent, and can't be closed", ex);
			return false;
		}
	}

}
