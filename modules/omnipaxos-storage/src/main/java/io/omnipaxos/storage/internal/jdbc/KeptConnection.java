package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage.OtherSchema;
import io.omnipaxos.support.internal.shared.SqlFault;

/**
 * A connection for shared logs, on which each statement commits on its own. It is kept
 * until it fails. For one thread.
 * <p>
 * It has a network timeout and no query timeout: PostgreSQL makes a cancelled commit
 * visible although its synchronous standby lacks it.
 */
final class KeptConnection implements AutoCloseable {

	private static final int FIRST_TIMEOUT_MILLIS = 10_000;

	private static final int MAX_TIMEOUT_MILLIS = 320_000;

	private final DataSource dataSource;

	private @Nullable Session session;

	/**
	 * Doubles while statements time out. Each leaves a session behind on a server that
	 * waits for its standby, and these must not use up its connections.
	 */
	private int timeoutMillis = FIRST_TIMEOUT_MILLIS;

	private long timedOutAt;

	KeptConnection(DataSource dataSource) {
		this.dataSource = dataSource;
	}

	/** Returns the exception for a server that is not the primary. */
	static SQLException standby() {
		return new SQLException("the server is a read-only replica, and may be behind its primary",
				SqlFault.READ_ONLY_STATE);
	}

	<T> T read(String what, Work<T> work) {
		long start = System.nanoTime();
		try {
			Session open = session();
			if (this.timeoutMillis != FIRST_TIMEOUT_MILLIS && millisSince(this.timedOutAt) > this.timeoutMillis) {
				this.timeoutMillis = FIRST_TIMEOUT_MILLIS;
				open.connection().setNetworkTimeout(Runnable::run, this.timeoutMillis);
			}
			return work.on(open);
		}
		catch (SQLException ex) {
			if (this.session != null && millisSince(start) >= this.timeoutMillis) {
				this.timedOutAt = System.nanoTime();
				this.timeoutMillis = Math.min(2 * this.timeoutMillis, MAX_TIMEOUT_MILLIS);
			}
			throw failed(what, ex);
		}
	}

	private static long millisSince(long nanos) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
	}

	/** Runs statements that are on the disk when this method returns. */
	<T> T write(String what, Work<T> work) {
		return read(what, (open) -> open.dialect().writing(() -> {
			T result = work.on(open);
			open.dialect().force(open.connection());
			return result;
		}));
	}

	private Session session() throws SQLException {
		if (this.session == null) {
			this.session = connect();
		}
		return this.session;
	}

	private Session connect() throws SQLException {
		LentConnection lent = new LentConnection(borrow());
		try {
			lent.setNetworkTimeout(this.timeoutMillis);
			lent.setAutoCommit(true);
			lent.readCommitted();
			Session open = Session.of(lent);
			// A pooler may give each statement another session of a server.
			if (open.sql() == SharedSql.H2) {
				lent.changeSession(open.dialect()::makeDurable);
			}
			return open;
		}
		catch (SQLException | RuntimeException | Error ex) {
			lent.closeAfter(ex);
			throw ex;
		}
	}

	private Connection borrow() throws SQLException {
		try {
			return this.dataSource.getConnection();
		}
		catch (SQLException ex) {
			throw (ex.getSQLState() == null || SqlFailures.isPassing(ex)) ? new NoConnectionException(ex) : ex;
		}
	}

	private StorageException failed(String what, SQLException failure) {
		Session open = this.session;
		this.session = null;
		if (open != null) {
			String remedy = SqlFailures.isTableMissing(failure) ? remedyForMissingTable(open, failure) : null;
			release(open, failure);
			if (remedy != null) {
				return new StorageException(
						"%s: a table is missing. %s (%s)".formatted(what, remedy, failure.getMessage()), failure);
			}
		}
		String advice = (open != null && open.sql() == SharedSql.POSTGRESQL) ? SqlFailures.adviceForPooler(failure)
				: "";
		String message = "%s: %s%s".formatted(what, SqlFailures.reasonOf(failure), advice);
		return SqlFailures.isPassing(failure) ? new StorageUnavailableException(message, failure)
				: new StorageException(message, failure);
	}

	private static String remedyForMissingTable(Session open, SQLException failure) {
		String create = "Set omnipaxos.storage.jdbc.initialize-schema=always, or run the script"
				+ " io/omnipaxos/storage/jdbc/%s of omnipaxos-storage".formatted(open.script());
		try {
			List<OtherSchema> others = SharedSchema.others(open);
			List<String> readable = others.stream().filter(OtherSchema::readable).map(OtherSchema::name).toList();
			if (!readable.isEmpty()) {
				return ("The connection does not search %s, where there are such tables. To use them, add"
						+ " 'currentSchema=%s,public' to the URL. To start empty instead: %s")
					.formatted(readable, readable.get(0), create);
			}
			return others.isEmpty() ? create
					: ("The user may not read such tables in %s. To use them, GRANT USAGE ON SCHEMA %s, and the rights"
							+ " in docs/reference/sql-schemas.md. To start empty instead: %s")
						.formatted(others.stream().map(OtherSchema::name).toList(), others.get(0).name(), create);
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
			return create;
		}
	}

	/** The pool would otherwise return the same connection to a replica again. */
	private static void release(Session open, SQLException failure) {
		if (SqlFault.of(failure) == SqlFault.READ_ONLY) {
			try {
				open.connection().abort(Runnable::run);
			}
			catch (SQLException ex) {
				failure.addSuppressed(ex);
			}
		}
		open.lent().closeAfter(failure);
	}

	@Override
	public void close() {
		Session open = this.session;
		this.session = null;
		try {
			if (open != null) {
				open.lent().close();
			}
		}
		catch (SQLException ex) {
			throw failed("The connection can't be returned", ex);
		}
	}

	/** An open connection, the kind of its database, and what it has read. */
	record Session(LentConnection lent, Dialect dialect, SharedSql sql, PacketLimit packets,
			AtomicLong batchesSincePlans) {

		static Session of(LentConnection lent) throws SQLException {
			Connection connection = lent.connection();
			SharedSql sql = SharedSql.of(connection);
			return new Session(lent, Dialect.of(connection), sql,
					(sql == SharedSql.MYSQL) ? PacketLimit.of(connection) : PacketLimit.NONE, new AtomicLong());
		}

		Connection connection() {
			return this.lent.connection();
		}

		/** Returns the name of the script that creates the tables. */
		String script() {
			return "schema-shared-%s.sql".formatted(this.dialect.platform());
		}

		int change(String change, Object... parameters) throws SQLException {
			return Sql.change(connection(), change, parameters);
		}

		/** Inserts rows, and returns whether there were any, and no key was taken. */
		boolean insert(String insert, Object... parameters) throws SQLException {
			return insertUnlessTaken(insert, parameters) > 0;
		}

		/** Inserts rows, and returns how many, or -1 if a key is taken. */
		int insertUnlessTaken(String insert, Object... parameters) throws SQLException {
			try {
				return Sql.lastChange(connection(), insert, parameters);
			}
			catch (SQLException ex) {
				if ("23505".equals(ex.getSQLState()) || "23000".equals(ex.getSQLState())) {
					return -1;
				}
				throw ex;
			}
		}

		/**
		 * Runs statements in one transaction, which commits if they return {@code true}.
		 * After an exception, closing the connection rolls it back.
		 */
		boolean atomically(Work<Boolean> work) throws SQLException {
			this.lent.setAutoCommit(false);
			boolean done = work.on(this);
			if (done) {
				connection().commit();
			}
			else {
				connection().rollback();
			}
			this.lent.setAutoCommit(true);
			return done;
		}

		/**
		 * Begins a transaction whose queries all see the same moment. Closing the
		 * connection ends it.
		 */
		boolean holdMoment() throws SQLException {
			if (this.sql == SharedSql.H2) {
				// At a lower level, H2 takes each table as it is at its first query.
				this.lent.setIsolation(Connection.TRANSACTION_SERIALIZABLE);
			}
			this.lent.setAutoCommit(false);
			if (this.sql != SharedSql.H2) {
				// Behind a pooler, a setting of the session would reach other clients.
				change("set transaction isolation level repeatable read");
			}
			return true;
		}

		<T> List<T> rows(String query, Sql.Row<T> row, Object... parameters) throws SQLException {
			return Sql.rows(connection(), query, row, parameters);
		}

	}

	/**
	 * Statements on a connection.
	 *
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	interface Work<T> {

		T on(Session session) throws SQLException;

	}

}
