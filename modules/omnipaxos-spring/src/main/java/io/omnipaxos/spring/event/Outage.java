package io.omnipaxos.spring.event;

import java.sql.SQLException;

import io.omnipaxos.core.AppendRefusedException;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.state.StateUnavailableException;
import io.omnipaxos.support.internal.shared.SqlFault;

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
				return SqlFault.of(sql).isOutage();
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

}
