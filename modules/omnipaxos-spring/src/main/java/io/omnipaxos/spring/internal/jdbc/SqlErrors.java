package io.omnipaxos.spring.internal.jdbc;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientException;
import java.util.Set;
import java.util.function.Predicate;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;

/** Interprets the errors of databases, more exactly than Spring's exception classes. */
public final class SqlErrors {

	/** State for a write on a server that only reads. */
	static final String READ_ONLY = "25006";

	/**
	 * Connections, transactions that were rolled back because of others, resources of the
	 * server, its operators and its disks; locks that timed out in H2 and PostgreSQL; and
	 * read-only servers, such as a standby before it takes over. Spring counts 54 as such
	 * a problem, but PostgreSQL uses it for a value that is too long for an index.
	 */
	private static final Set<String> PASSING = Set.of("08", "40", "53", "57", "58", "HYT0", "55P03", "55006",
			READ_ONLY);

	/**
	 * Codes of MariaDB, MySQL and Oracle that have a general state: locks and deadlocks,
	 * rows that were changed concurrently, and read-only servers.
	 */
	private static final Set<Integer> PASSING_CODES = Set.of(1205, 1213, 1020, 1036, 1290, 1836, 1874, 54, 60, 30006);

	/** Constraints that are checked when a transaction is committed. */
	private static final String CONSTRAINT = "40002";

	/** Deadlocks and conflicts, and waits that the client or the server has ended. */
	private static final Set<String> LOCKED = Set.of("40001", "40P01", "57014", "55P03", "HYT0", "70100", "HY008");

	private static final int LOCK_WAIT_IN_INNODB = 1205;

	private SqlErrors() {
	}

	/** Returns whether the same statement may succeed later. */
	public static boolean isPassing(SQLException failure) {
		return !CONSTRAINT.equals(failure.getSQLState()) && (failure instanceof SQLTransientException
				|| failure instanceof SQLRecoverableException || failure instanceof SQLNonTransientConnectionException
				|| PASSING_CODES.contains(failure.getErrorCode()) || hasState(failure, PASSING));
	}

	static boolean isPassing(DataAccessException failure) {
		return isCausedBy(failure, SqlErrors::isPassing);
	}

	/** Returns whether a statement has failed while it waited for another transaction. */
	static boolean isLocked(DataAccessException failure) {
		return isCausedBy(failure, (cause) -> cause instanceof SQLTimeoutException || hasState(cause, LOCKED)
				|| cause.getErrorCode() == LOCK_WAIT_IN_INNODB);
	}

	/** Spring does not know the state that Microsoft's driver has for it. */
	static boolean isTableMissing(DataAccessException failure) {
		return (failure instanceof BadSqlGrammarException && !isDenied(failure))
				|| isCausedBy(failure, (cause) -> hasState(cause, Set.of("S0002")) && cause.getErrorCode() == 208);
	}

	/** Returns whether the user lacks a right, in PostgreSQL, H2, MySQL or MariaDB. */
	static boolean isDenied(DataAccessException failure) {
		return isCausedBy(failure,
				(cause) -> hasState(cause, Set.of("42501", "90096")) || cause.getErrorCode() == 1142);
	}

	/**
	 * Returns whether the server or the user has no connections left, in PostgreSQL,
	 * MySQL or MariaDB.
	 */
	static boolean isTooManyConnections(SQLException failure) {
		return hasState(failure, Set.of("53300")) || Set.of(1040, 1203, 1226).contains(failure.getErrorCode());
	}

	/** Returns what the database has said, in one line. */
	static String reasonOf(DataAccessException failure) {
		return String.valueOf(failure.getMostSpecificCause().getMessage()).lines().findFirst().orElse("");
	}

	private static boolean isCausedBy(DataAccessException failure, Predicate<SQLException> condition) {
		return failure.getCause() instanceof SQLException cause && condition.test(cause);
	}

	private static boolean hasState(SQLException failure, Set<String> prefixes) {
		String state = failure.getSQLState();
		return state != null && prefixes.stream().anyMatch(state::startsWith);
	}

}
