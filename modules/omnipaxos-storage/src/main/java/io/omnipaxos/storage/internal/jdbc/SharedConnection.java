package io.omnipaxos.storage.internal.jdbc;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import io.omnipaxos.core.storage.StorageException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection with which a node reads all of its logs, one read at a time. It is kept
 * while a log is open. Otherwise there could be a deadlock: callers that wait for the
 * node may use all other connections of the pool, while the node waits for one of them.
 * Thread-safe.
 */
final class SharedConnection {

	private static final Logger logger = LoggerFactory.getLogger(SharedConnection.class);

	private static final int BUSY_SECONDS = 1;

	/**
	 * Idle time after which a firewall may have dropped the connection, so that queries
	 * get no answer, or only after minutes.
	 */
	private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final ReentrantLock lock = new ReentrantLock(true);

	private final AtomicInteger openLogs = new AtomicInteger();

	private volatile @Nullable LentConnection kept;

	private final LongSupplier clock;

	/** Only accessed by the thread that holds the lock. */
	private long usedAt;

	SharedConnection() {
		this(System::nanoTime);
	}

	SharedConnection(LongSupplier clock) {
		this.clock = clock;
	}

	/** Records that a log was opened. */
	void opened() {
		this.openLogs.incrementAndGet();
	}

	/** Records that a log was closed. */
	void closed() {
		this.openLogs.decrementAndGet();
		settle();
	}

	/**
	 * Runs an operation on the connection. If a kept connection was lost, the operation
	 * is repeated on another one. If the connection is busy for long because the database
	 * is slow, the operation gets its own.
	 * @param source provides other connections
	 */
	<T> T use(Database.Attempt<LentConnection> source, Work<T> work) throws SQLException {
		if (!isFreeSoon()) {
			return alone(source, work);
		}
		try {
			LentConnection before = stillThere();
			if (before != null) {
				try {
					return work.on(before);
				}
				catch (SQLException ex) {
					drop(before, ex);
				}
				catch (RuntimeException | Error ex) {
					drop(before, ex);
					throw ex;
				}
			}
			LentConnection next = source.run();
			this.kept = next;
			try {
				return work.on(next);
			}
			catch (SQLException | RuntimeException | Error ex) {
				drop(next, ex);
				throw ex;
			}
		}
		finally {
			this.usedAt = this.clock.getAsLong();
			this.lock.unlock();
			settle();
		}
	}

	/** Returns the kept connection if it is still usable. */
	private @Nullable LentConnection stillThere() {
		LentConnection before = this.kept;
		if (before != null && this.clock.getAsLong() - this.usedAt > IDLE_NANOS
				&& !SqlFailures.isUsable(before.connection())) {
			this.kept = null;
			SQLException reason = new SQLException("The database does not respond");
			before.abandonAfter(reason);
			logger.debug("Dropping the connection with which the logs were read", reason);
		}
		return this.kept;
	}

	/** Returns whether the caller has acquired the lock. */
	private boolean isFreeSoon() {
		try {
			return this.lock.tryLock(BUSY_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	private static <T> T alone(Database.Attempt<LentConnection> source, Work<T> work) throws SQLException {
		LentConnection lent = source.run();
		T result;
		try {
			result = work.on(lent);
		}
		catch (SQLException | RuntimeException | Error ex) {
			lent.closeAfter(ex);
			throw ex;
		}
		lent.close();
		return result;
	}

	private void drop(LentConnection lent, Throwable failure) {
		this.kept = null;
		lent.closeAfter(failure);
	}

	/** Returns the connection to the pool when no log is open, and no thread uses it. */
	private void settle() {
		if (this.openLogs.get() == 0 && this.kept != null && this.lock.tryLock()) {
			try {
				LentConnection last = stillThere();
				this.kept = null;
				if (last != null) {
					last.close();
				}
			}
			catch (SQLException ex) {
				logger.warn("Returning the connection with which the logs were read to its pool failed: {}",
						ex.toString());
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	/**
	 * An operation on a connection whose settings may be changed.
	 *
	 * @param <T> type of the result
	 */
	@FunctionalInterface
	interface Work<T> {

		T on(LentConnection lent) throws SQLException, StorageException;

	}

}
