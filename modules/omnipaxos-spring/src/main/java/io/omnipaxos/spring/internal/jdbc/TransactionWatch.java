package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Ends a transaction at both ends if its instance or its connection falls silent, however
 * long it may take otherwise.
 * <p>
 * The server ends it after an {@link IdleLimit}, which pings keep from happening while
 * this process lives. A ping without an answer waits either behind a long statement of
 * the application, or for a connection that is gone. Another connection tells which, and
 * in the second case this one is aborted, so that its thread continues. In the first
 * case, the statement may be in a queue behind the transactions of a silent instance,
 * which are ended.
 */
final class TransactionWatch implements TransactionSynchronization {

	private static final Logger logger = LoggerFactory.getLogger(TransactionWatch.class);

	/** MySQL's driver sends a ping of its protocol instead, which changes no session. */
	private static final String PING = "/* ping */ SELECT 1";

	private final Connection pooled;

	/** Unlike the wrappers of pools and tracers, drivers serialize concurrent calls. */
	private final Connection physical;

	private final IdleLimit limit;

	private final DataSource others;

	/** Keeps a ping from following the commit, where it would begin a transaction. */
	private final Lock turn = new ReentrantLock();

	private final AtomicBoolean pinging = new AtomicBoolean();

	private final AtomicBoolean probing = new AtomicBoolean();

	private volatile boolean completing;

	/** When to ask another connection, unless a ping is answered before. */
	private volatile long probeAt;

	/** Absent once the transaction has ended. */
	private @Nullable Future<?> beats;

	private TransactionWatch(Connection pooled, IdleLimit limit, DataSource others) throws SQLException {
		this.pooled = pooled;
		this.physical = pooled.isWrapperFor(Connection.class) ? pooled.unwrap(Connection.class) : pooled;
		this.limit = limit;
		this.others = others;
	}

	/**
	 * Watches the current transaction until it ends.
	 * @param others provides further connections to the same server
	 */
	static void start(Connection connection, IdleLimit limit, DataSource others) throws SQLException {
		TransactionWatch watch = new TransactionWatch(connection, limit, others);
		TransactionSynchronizationManager.registerSynchronization(watch);
		watch.schedule();
	}

	private synchronized void schedule() {
		answered();
		this.beats = Background.TIMER.scheduleWithFixedDelay(this::beat, IdleLimit.PING_INTERVAL.toMillis(),
				IdleLimit.PING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
	}

	private void answered() {
		this.probeAt = System.nanoTime() + IdleLimit.SILENCE.toNanos();
	}

	private void beat() {
		if (!this.completing && this.pinging.compareAndSet(false, true)) {
			Background.CALLS.execute(this::ping);
		}
		else if (System.nanoTime() - this.probeAt >= 0 && this.probing.compareAndSet(false, true)) {
			Background.CALLS.execute(this::probe);
		}
	}

	private void ping() {
		this.turn.lock();
		try {
			if (!this.completing) {
				Statements.run(this.physical, PING);
			}
		}
		catch (SQLException ex) {
			logger.debug("A ping has failed, and the transaction will see why", ex);
		}
		finally {
			this.turn.unlock();
			answered();
			this.pinging.set(false);
		}
	}

	private void probe() {
		try (Connection other = this.others.getConnection()) {
			if (Statements.within(IdleLimit.SILENCE, other, this.limit::hasEnded)) {
				abort();
				return;
			}
			int ended = Statements.within(IdleLimit.SILENCE, other, this.limit::endSilentWaiters);
			if (ended > 0) {
				logger.warn("An instance has fallen silent. Its {} transactions that were waiting for locks are rolled"
						+ " back, and their work is retried", ended);
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The database can't tell whether a transaction still runs", ex);
		}
		finally {
			this.probeAt = System.nanoTime() + IdleLimit.PING_INTERVAL.toNanos();
			this.probing.set(false);
		}
	}

	private synchronized void abort() throws SQLException {
		if (this.beats != null && System.nanoTime() - this.probeAt >= 0) {
			logger.warn("A connection to the database has fallen silent, and its transaction has ended there."
					+ " The connection is closed, and its work is retried");
			this.pooled.abort(Runnable::run);
		}
	}

	/** The callbacks of the application may take long after the commit. */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void beforeCompletion() {
		this.turn.lock();
		try {
			this.completing = true;
		}
		finally {
			this.turn.unlock();
		}
	}

	@Override
	public void afterCommit() {
		end();
	}

	@Override
	public void afterCompletion(int status) {
		end();
	}

	private void end() {
		try {
			if (stopBeats()) {
				Statements.within(IdleLimit.SILENCE, this.physical, (connection) -> {
					this.limit.remove(connection);
					return connection;
				});
			}
		}
		catch (SQLException ex) {
			logger.debug("The connection was lost, and its limit with it", ex);
		}
	}

	private synchronized boolean stopBeats() {
		Future<?> running = this.beats;
		this.beats = null;
		if (running != null) {
			running.cancel(false);
		}
		return running != null;
	}

}
