package io.omnipaxos.spring.event;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.Set;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.state.StateUnavailableException;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.NonTransientDataAccessResourceException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionTimedOutException;

/**
 * Distinguishes temporary problems, such as an unavailable database, a lock or a missing
 * quorum, from failures that an event causes.
 */
final class Outage {

	/**
	 * Connections, transactions that were rolled back because of others, resources of the
	 * server, its operators and its disks; locks that timed out in H2 and PostgreSQL; and
	 * read-only servers, such as a standby before it takes over. Spring counts 54 as such
	 * a problem, but PostgreSQL uses it for a value that is too long for an index.
	 */
	private static final Set<String> STATES = Set.of("08", "40", "53", "57", "58", "HYT0", "55P03", "55006", "25006");

	/** Constraints that are checked when a transaction is committed. */
	private static final String CONSTRAINT = "40002";

	/**
	 * Codes of MariaDB, MySQL and Oracle that have a general state: locks and deadlocks,
	 * rows that were changed concurrently, and read-only servers.
	 */
	private static final Set<Integer> CODES = Set.of(1205, 1213, 1020, 1290, 1836, 54, 60, 30006);

	private static final int MAX_DEPTH = 20;

	private Outage() {
	}

	/** Returns whether the same call may succeed later. */
	static boolean isReasonOf(Throwable failure) {
		boolean passing = false;
		Throwable cause = failure;
		for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
			if (cause instanceof SQLException sql) {
				// More exact than the exception class that Spring has chosen.
				return isPassing(sql);
			}
			passing |= isPassing(cause);
			cause = cause.getCause();
		}
		return passing;
	}

	private static boolean isPassing(Throwable failure) {
		return failure instanceof TransientDataAccessException || failure instanceof RecoverableDataAccessException
				|| failure instanceof NonTransientDataAccessResourceException
				|| failure instanceof CannotCreateTransactionException
				|| failure instanceof TransactionTimedOutException || failure instanceof PositionUnavailableException
				|| failure instanceof AppendRefusedException || failure instanceof StateUnavailableException
				|| failure instanceof ReplicaStoppedException;
	}

	private static boolean isPassing(SQLException failure) {
		String state = failure.getSQLState();
		return !CONSTRAINT.equals(state) && (failure instanceof SQLTransientException
				|| failure instanceof SQLRecoverableException || failure instanceof SQLNonTransientConnectionException
				|| CODES.contains(failure.getErrorCode()) || isPassing(state));
	}

	private static boolean isPassing(@Nullable String state) {
		return state != null && STATES.stream().anyMatch(state::startsWith);
	}

}
