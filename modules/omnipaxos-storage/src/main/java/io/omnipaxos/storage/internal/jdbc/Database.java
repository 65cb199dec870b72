package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.threads.CalmThreads;

/**
 * Provides connections, and retries operations while a database is temporarily
 * unavailable.
 */
final class Database {

	private static final long PAUSE_MILLIS = 50;

	private final DataSource dataSource;

	private final Dialect dialect;

	private final SharedConnection shared;

	private final LongSupplier clock;

	private final CountDownLatch patienceEnded = new CountDownLatch(1);

	private final AtomicBoolean closed = new AtomicBoolean();

	private final CalmThreads calm = new CalmThreads();

	Database(DataSource dataSource, Dialect dialect) {
		this(dataSource, dialect, new SharedConnection(), System::nanoTime);
	}

	/**
	 * Creates a database.
	 * @param shared connection with which all logs of a node are read
	 * @param clock returns the time in nanoseconds
	 */
	Database(DataSource dataSource, Dialect dialect, SharedConnection shared, LongSupplier clock) {
		this.dataSource = dataSource;
		this.dialect = dialect;
		this.shared = shared;
		this.clock = clock;
	}

	Dialect dialect() {
		return this.dialect;
	}

	/**
	 * Runs a read outside the application's transactions, on a thread whose interrupt
	 * can't harm the database.
	 */
	<T> T read(String what, Work<T> work) {
		return undisturbed(() -> here(what, (lent) -> work.on(lent.connection())));
	}

	/**
	 * Runs a write in the same way. The data are on the disk when this method returns.
	 */
	<T> T write(String what, Work<T> work) {
		return undisturbed(() -> here(what, (lent) -> this.dialect.writing(() -> {
			T result = work.on(lent.connection());
			this.dialect.force(lent.connection());
			return result;
		})));
	}

	/** Runs work on a thread whose interrupt can't harm the database. */
	<T> T undisturbed(Supplier<T> work) {
		return this.dialect.isHarmedByInterrupts() ? this.calm.call(work) : work.get();
	}

	private <T> T here(String what, SharedConnection.Work<T> work) {
		return patiently(what, () -> this.shared.use(this::connectForStatements, work));
	}

	private LentConnection connectForStatements() throws SQLException {
		LentConnection lent = connect();
		try {
			lent.setAutoCommit(true);
			lent.changeSession(this.dialect::makeDurable);
			return lent;
		}
		catch (SQLException | RuntimeException | Error ex) {
			lent.closeAfter(ex);
			throw ex;
		}
	}

	/**
	 * Connection pools do not always report by an SQL state that they are exhausted, or
	 * that the database can't be reached.
	 */
	private LentConnection connect() throws SQLException {
		try {
			return new LentConnection(this.dataSource.getConnection());
		}
		catch (SQLException ex) {
			throw (ex.getSQLState() == null || SqlFailures.isPassing(ex)) ? new NoConnectionException(ex) : ex;
		}
	}

	/** Repeats an attempt until it succeeds, fails permanently, or the time is up. */
	<T> T patiently(String what, Attempt<T> attempt) {
		Patience patience = new Patience(this.clock);
		while (true) {
			try {
				return attempt.run();
			}
			catch (SQLException ex) {
				if (!SqlFailures.isPassing(ex) || !patience.isLeftAfter(ex) || !pause()) {
					throw SqlFailures.describe(what, this.dialect, ex);
				}
			}
		}
	}

	/** Waits for a moment. Returns {@code false} if the result is not needed any more. */
	boolean pause() {
		try {
			return !this.patienceEnded.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/**
	 * Returns a connection for writing a log.
	 * @param work makes its session the owner of the log, in a transaction
	 */
	LogWriter writer(Work<LogRow> work) throws SQLException {
		LentConnection lent = connect();
		try {
			lent.readCommitted();
			lent.setAutoCommit(false);
			lent.changeSession(this.dialect::makeDurable);
			lent.changeSession(this.dialect::makeLasting);
			lent.changeSession(this.dialect::skipStatistics);
			LogRow row = this.dialect.writing(() -> {
				LogRow written = work.on(lent.connection());
				lent.connection().commit();
				return written;
			});
			return new LogWriter(lent, this.dialect, row);
		}
		catch (SQLException | RuntimeException | Error ex) {
			lent.closeAfter(ex);
			throw ex;
		}
	}

	/** Stops all retries. */
	void endPatience() {
		this.patienceEnded.countDown();
	}

	/**
	 * Stops all retries, and accepts no more work.
	 * @param last final work, which is not retried
	 */
	void close(Runnable last) {
		endPatience();
		if (this.closed.compareAndSet(false, true)) {
			if (this.dialect.isHarmedByInterrupts()) {
				this.calm.callInAnyCase(() -> {
					last.run();
					return this;
				});
			}
			else {
				last.run();
			}
			this.calm.close();
		}
	}

	/**
	 * An operation on a connection.
	 *
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	interface Work<T> {

		T on(Connection connection) throws SQLException, StorageException;

	}

	/**
	 * An operation that can be repeated.
	 *
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	interface Attempt<T> {

		T run() throws SQLException, StorageException;

	}

}
