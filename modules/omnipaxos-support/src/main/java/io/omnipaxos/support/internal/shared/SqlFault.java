package io.omnipaxos.support.internal.shared;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * What an error of a database means. Its state tells that, except where MySQL, MariaDB,
 * Oracle and SQL Server have a general state and a numeric code.
 */
public enum SqlFault {

	/**
	 * H2 has closed the database, because a session could not write, its thread was
	 * interrupted, or the process is exiting. Further calls on the connection may never
	 * return, above all a rollback.
	 */
	CLOSED,

	/** The server only reads, as a standby does before it is promoted. */
	READ_ONLY,

	/** The server or the user has no connections left. */
	TOO_MANY_CONNECTIONS,

	/** A deadlock or conflict, or a wait that the client or the server has ended. */
	LOCKED,

	/** The connection is lost or can't be opened, or the server shuts down. */
	CONNECTION,

	/** The server lacks disk space, memory or another resource. */
	RESOURCES,

	/** The user lacks a right. */
	DENIED,

	MISSING_TABLE,

	/** The statement or its data is wrong. */
	OTHER;

	/** The state of {@link #READ_ONLY}. */
	public static final String READ_ONLY_STATE = "25006";

	/** Returns the meaning of an {@link SQLException}, or {@link #OTHER} for the rest. */
	public static SqlFault of(@Nullable Throwable failure) {
		// This state has the class of conflicts, but means a deferred constraint.
		if (!(failure instanceof SQLException sql) || hasState(sql, "40002")) {
			return OTHER;
		}
		return Stream.of(values()).filter((fault) -> fault.matches(sql)).findFirst().orElseThrow();
	}

	/**
	 * The order of the constants matters: a pool that times out reports the state of its
	 * last login in an exception for connections.
	 */
	private boolean matches(SQLException sql) {
		return switch (this) {
			case CLOSED -> hasState(sql, "90098", "90121");
			case READ_ONLY -> hasState(sql, READ_ONLY_STATE) || hasCode(sql, 1036, 1290, 1836, 1874);
			case TOO_MANY_CONNECTIONS -> hasState(sql, "53300") || hasCode(sql, 1040, 1203, 1226);
			case LOCKED ->
				sql instanceof SQLTimeoutException || hasState(sql, "40", "55P03", "57014", "70100", "HYT0", "HY008")
						|| hasCode(sql, 1020, 1205, 1213, 3024, 54, 60, 30006);
			case CONNECTION -> sql instanceof SQLTransientConnectionException || sql instanceof SQLRecoverableException
					|| sql instanceof SQLNonTransientConnectionException || hasState(sql, "08", "57P0", "25P03");
			case RESOURCES -> sql instanceof SQLTransientException || hasState(sql, "53", "57", "58", "55006");
			case DENIED -> hasState(sql, "42501", "90096") || hasCode(sql, 1142);
			case MISSING_TABLE -> hasState(sql, "42S02", "42S03", "42S04", "42P01")
					|| (hasState(sql, "S0002") && hasCode(sql, 208)) || (hasState(sql, "42000") && hasCode(sql, 942));
			case OTHER -> true;
		};
	}

	/** Returns whether a retry on another connection may succeed without an operator. */
	public boolean isTransient() {
		return this == READ_ONLY || this == TOO_MANY_CONNECTIONS || this == LOCKED || this == CONNECTION;
	}

	/** Returns whether the database is at fault, and not the statement or the schema. */
	public boolean isOutage() {
		return isTransient() || this == RESOURCES || this == CLOSED;
	}

	/**
	 * Returns whether a server that runs has turned a new connection down. PgBouncer has
	 * one state for all its errors.
	 */
	public static boolean isLoginRefused(SQLException failure) {
		String message = String.valueOf(failure.getMessage());
		return of(failure) == TOO_MANY_CONNECTIONS || hasState(failure, "28", "08004") || (hasState(failure, "08P01")
				&& (message.contains("authentication failed") || message.contains("max_client_conn")));
	}

	private static boolean hasState(SQLException failure, String... prefixes) {
		String state = failure.getSQLState();
		return state != null && Stream.of(prefixes).anyMatch(state::startsWith);
	}

	private static boolean hasCode(SQLException failure, int... codes) {
		return IntStream.of(codes).anyMatch((code) -> code == failure.getErrorCode());
	}

}
