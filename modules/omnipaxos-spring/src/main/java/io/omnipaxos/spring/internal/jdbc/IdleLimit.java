package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * The server's limit on how long the client of one transaction may be silent. When the
 * time is up, the server ends the session, which releases its locks.
 */
sealed interface IdleLimit {

	/** As long as the lease of an instance that runs workflows. */
	Duration SILENCE = Duration.ofSeconds(10);

	Duration PING_INTERVAL = SILENCE.dividedBy(5);

	/**
	 * Returns whether the server has ended the transaction, as another connection sees
	 * it. A replica can't tell.
	 */
	boolean hasEnded(Connection other) throws SQLException;

	/**
	 * Ends the transactions of silent clients that wait for a lock. The server does not
	 * count that wait as silence, so each would get the lock in turn, and keep it for the
	 * whole limit. MySQL limits such waits itself.
	 * @return how many transactions were ended
	 */
	default int endSilentWaiters(Connection other) throws SQLException {
		return 0;
	}

	/** Removes the limit after the transaction. */
	default void remove(Connection connection) throws SQLException {
	}

	/**
	 * A setting of the transaction, which also works behind a pooler.
	 *
	 * @param transaction ID of the transaction
	 */
	record OfPostgreSql(long transaction) implements IdleLimit {

		/** The ID is in the future of a standby that has taken over. */
		private static final String UNKNOWN_ID = "22023";

		/**
		 * The first key of the shared advisory lock that marks a transaction. The second
		 * key is its client.
		 */
		private static final int MARK = 0x4F50_5458;

		private static final String SET = """
				SELECT txid_current(), set_config('idle_in_transaction_session_timeout', '%s', true),
				pg_try_advisory_xact_lock_shared(%s, %s)""";

		/** A client is silent if one of its transactions has missed three pings. */
		private static final String END_SILENT_WAITERS = """
				WITH marked AS (
					SELECT pid, objid AS client, state, state_change, wait_event_type
					FROM pg_locks JOIN pg_stat_activity USING (pid)
					WHERE locktype = 'advisory' AND classid = %s AND objsubid = 2
					AND datname = current_database() AND usename = session_user)
				SELECT count(pg_terminate_backend(pid)) FROM marked
				WHERE wait_event_type = 'Lock' AND client IN (
					SELECT client FROM marked WHERE state = 'idle in transaction'
					AND state_change < clock_timestamp() - interval '%s milliseconds')""".formatted(MARK,
				PING_INTERVAL.multipliedBy(3).toMillis());

		/** A standby refuses to assign an ID. */
		static IdleLimit set(Connection connection, int client) throws SQLException {
			return new OfPostgreSql(
					Long.parseLong(Statements.run(connection, SET.formatted(SILENCE.toMillis(), MARK, client)).get(0)));
		}

		@Override
		public int endSilentWaiters(Connection other) throws SQLException {
			return Integer.parseInt(Statements.run(other, END_SILENT_WAITERS).get(0));
		}

		@Override
		public boolean hasEnded(Connection other) throws SQLException {
			try {
				return Statements
					.run(other,
							("SELECT 1 WHERE CASE WHEN pg_is_in_recovery() THEN false"
									+ " ELSE txid_status(%s) IS DISTINCT FROM 'in progress' END")
								.formatted(this.transaction))
					.size() == 1;
			}
			catch (SQLException ex) {
				if (UNKNOWN_ID.equals(ex.getSQLState())) {
					return true;
				}
				throw ex;
			}
		}

	}

	/**
	 * A setting of the session, as MySQL has none for a transaction.
	 *
	 * @param session ID of the session
	 * @param before its own limit, in seconds
	 */
	record OfMySql(long session, long before) implements IdleLimit {

		/** A reader of Aurora only has the second of the two flags. */
		private static final String PRIMARY = "concat(@@read_only) IN ('0', 'OFF')"
				+ " AND concat(@@innodb_read_only) IN ('0', 'OFF')";

		static IdleLimit set(Connection connection) throws SQLException {
			List<String> row = Statements.run(connection,
					"SELECT connection_id(), @@session.wait_timeout FROM DUAL WHERE " + PRIMARY);
			if (row.isEmpty()) {
				throw new SQLException("The server is a read-only replica", SqlErrors.READ_ONLY);
			}
			Statements.run(connection, "SET SESSION wait_timeout = " + SILENCE.toSeconds());
			return new OfMySql(Long.parseLong(row.get(0)), Long.parseLong(row.get(1)));
		}

		/** After a fail-over, another session may have the ID, but it sleeps at times. */
		@Override
		public boolean hasEnded(Connection other) throws SQLException {
			return !Statements
				.run(other,
						("SELECT 1 FROM DUAL WHERE %s AND NOT EXISTS (SELECT 1 FROM information_schema.processlist"
								+ " WHERE id = %s AND (command <> 'Sleep' OR time < %s))")
							.formatted(PRIMARY, this.session, SILENCE.toSeconds()))
				.isEmpty();
		}

		@Override
		public void remove(Connection connection) throws SQLException {
			Statements.run(connection, "SET SESSION wait_timeout = " + this.before);
		}

	}

}
