package io.omnipaxos.storage.internal.jdbc;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

/**
 * No connection is available at the moment: the pool is exhausted, or the database is
 * unavailable.
 */
final class NoConnectionException extends SQLTransientConnectionException {

	private static final long serialVersionUID = 1L;

	NoConnectionException(SQLException cause) {
		super(cause.getMessage(), cause.getSQLState(), cause.getErrorCode(), cause);
	}

}
