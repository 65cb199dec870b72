package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import io.omnipaxos.support.internal.shared.SqlFault;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a {@link TransactionWatch} for each server. Two named locks belong to
 * the ID of a session. The session holds its <em>mark</em> during a guarded transaction.
 * The connection of the watch holds the other lock, and so <em>vouches</em> for it.
 */
enum Sessions {

	/** Everything belongs to a transaction, so it also works behind a pooler. */
	POSTGRESQL {

		private static final String IDLE_LIMIT = "SET LOCAL idle_in_transaction_session_timeout = ";

		/** A standby refuses to assign an ID to the transaction. */
		@Override
		Mark mark(Connection connection, boolean pausing) throws SQLException {
			List<String> row = Statements.run(connection,
					"SELECT pg_backend_pid(), txid_current(), pg_try_advisory_xact_lock_shared(%s, pg_backend_pid()); %s%s"
						.formatted(MARK, IDLE_LIMIT, pausing ? 0 : SILENCE.toMillis()));
			return new Mark(Long.parseLong(row.get(0)), null);
		}

		@Override
		String beginWatch(Connection watch) throws SQLException {
			watch.setAutoCommit(false);
			watch.commit();
			vouch(watch, List.of(), List.of());
			onPrimary(watch, "SELECT 1 WHERE NOT pg_is_in_recovery()");
			return "ROLLBACK";
		}

		/**
		 * Each round has a new transaction, because {@code CREATE INDEX CONCURRENTLY}
		 * waits for older ones. It begins in the same request, so a pooler keeps the
		 * session. Only the user that has logged in sees its sessions, and may end them.
		 */
		@Override
		void vouch(Connection watch, Collection<Long> before, Collection<Long> now) throws SQLException {
			Statements.run(watch,
					"ROLLBACK; BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL ROLE NONE; %s%s; SELECT 1%s".formatted(
							IDLE_LIMIT, SILENCE.toMillis(),
							each(", pg_try_advisory_xact_lock_shared(" + VOUCHER + ", %s)", now)));
		}

		@Override
		String list() {
			return """
					SELECT pid, pid IN (%s), pid IN (%s), state LIKE 'idle%%', wait_event_type = 'Lock',
						state_change < clock_timestamp() - interval '%s seconds'
					FROM pg_stat_activity WHERE datname = current_database()""".formatted(MARKED, VOUCHED,
					SILENCE.toSeconds());
		}

		@Override
		String end(long session) {
			return "SELECT pg_terminate_backend(%1$s) WHERE %1$s IN (%2$s)".formatted(session, MARKED);
		}

	},

	/** Also MariaDB. Locks and limits belong to the session, and have to be removed. */
	MYSQL {

		/** A reader of Aurora only has the second of the two flags. */
		private static final String IF_PRIMARY = " FROM DUAL WHERE concat(@@read_only) IN ('0', 'OFF')"
				+ " AND concat(@@innodb_read_only) IN ('0', 'OFF')";

		private static final String IDLE_LIMIT = "SET SESSION wait_timeout = ";

		/** The most seconds that a server on any system accepts. */
		private static final int NO_LIMIT = 2_147_483;

		@Override
		Mark mark(Connection connection, boolean pausing) throws SQLException {
			List<String> row = onPrimary(connection, "SELECT connection_id(), @@session.wait_timeout,"
					+ " get_lock(concat('omnipaxos-mark-', connection_id()), 0)" + IF_PRIMARY);
			Statements.run(connection, IDLE_LIMIT + (pausing ? NO_LIMIT : SILENCE.toSeconds()));
			return new Mark(Long.parseLong(row.get(0)), "%s%s, @omnipaxos = release_lock('omnipaxos-mark-%s')"
				.formatted(IDLE_LIMIT, row.get(1), row.get(0)));
		}

		@Override
		String beginWatch(Connection watch) throws SQLException {
			watch.setAutoCommit(true);
			String before = onPrimary(watch, "SELECT @@session.wait_timeout" + IF_PRIMARY).get(0);
			Statements.run(watch, IDLE_LIMIT + SILENCE.toSeconds());
			return IDLE_LIMIT + before;
		}

		@Override
		void vouch(Connection watch, Collection<Long> before, Collection<Long> now) throws SQLException {
			Statements.run(watch, "DO 0" + each(", release_lock('omnipaxos-voucher-%s')", before)
					+ each(", get_lock('omnipaxos-voucher-%s', 0)", now));
		}

		/** An ordinary user can't tell a wait for a row from another long statement. */
		@Override
		String list() {
			return """
					SELECT id, is_used_lock(concat('omnipaxos-mark-', id)) = id,
						is_used_lock(concat('omnipaxos-voucher-', id)) IS NOT NULL, command = 'Sleep',
						command <> 'Sleep' AND time > 1, time >= %s
					FROM information_schema.processlist""".formatted(SILENCE.toSeconds());
		}

		@Override
		String end(long session) {
			return "KILL " + session;
		}

	};

	/** As long as the lease of an instance that runs workflows. */
	static final Duration SILENCE = Duration.ofSeconds(10);

	private static final int MARK = 0x4F50_544D;

	private static final int VOUCHER = 0x4F50_5456;

	private static final String LOCKS = "SELECT objid::int FROM pg_locks"
			+ " WHERE locktype = 'advisory' AND objsubid = 2 AND classid = ";

	/** PostgreSQL's query for the sessions that have a mark. */
	private static final String MARKED = LOCKS + MARK;

	/** The same for those for which a watch vouches. */
	private static final String VOUCHED = LOCKS + VOUCHER;

	/**
	 * Marks a transaction that has just begun, and fails on a replica.
	 * @param pausing whether it may be idle for longer than {@link #SILENCE}. Otherwise,
	 * the server ends it then
	 */
	abstract Mark mark(Connection connection, boolean pausing) throws SQLException;

	/**
	 * Has the server end the session of a watch that falls silent, and fails on a
	 * replica.
	 * @return the statement that undoes this
	 */
	abstract String beginWatch(Connection watch) throws SQLException;

	/** Replaces the sessions for which a watch vouches. */
	abstract void vouch(Connection watch, Collection<Long> before, Collection<Long> now) throws SQLException;

	/** Returns a query with the components of a {@link Session} in each row. */
	abstract String list();

	/** Returns the statement that ends a session, and so releases its locks. */
	abstract String end(long session);

	private static List<String> onPrimary(Connection connection, String query) throws SQLException {
		List<String> row = Statements.run(connection, query);
		if (row.isEmpty()) {
			throw new SQLException("The server is a read-only replica", SqlFault.READ_ONLY_STATE);
		}
		return row;
	}

	private static String each(String format, Collection<Long> sessions) {
		return sessions.stream().map(format::formatted).collect(Collectors.joining());
	}

	/**
	 * The mark of a transaction.
	 *
	 * @param removal the statement that has to follow the transaction, if any
	 */
	record Mark(long session, @Nullable String removal) {
	}

	/**
	 * A session as the server sees it. What the user may not see is {@code false}.
	 *
	 * @param idle whether it waits for its client
	 * @param blocked whether it waits for a lock
	 * @param quiet whether no statement has begun or ended for {@link #SILENCE}
	 */
	record Session(long id, boolean marked, boolean vouched, boolean idle, boolean blocked, boolean quiet) {

		boolean isOrphaned() {
			return this.marked && this.quiet && !this.vouched;
		}

		/** Without its mark, it may belong to another client, as after a fail-over. */
		boolean mayAnswer() {
			return !this.idle || (this.marked && !this.quiet);
		}

	}

}
