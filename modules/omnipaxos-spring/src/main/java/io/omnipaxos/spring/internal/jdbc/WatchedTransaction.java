package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.omnipaxos.spring.internal.jdbc.Sessions.Mark;
import io.omnipaxos.spring.internal.jdbc.Sessions.Session;
import io.omnipaxos.spring.internal.jdbc.TransactionWatch.Target;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;

/** An open transaction under a {@link TransactionWatch}. For its thread and the watch. */
final class WatchedTransaction implements TransactionSynchronization {

	private static final Logger logger = LoggerFactory.getLogger(WatchedTransaction.class);

	/** The classes with which the drivers read what their servers send. */
	private static final Set<String> READERS = Set.of("org.postgresql.core.VisibleBufferedInputStream",
			"com.mysql.cj.protocol.FullReadInputStream", "org.mariadb.jdbc.client.socket.Reader",
			"org.mariadb.jdbc.client.socket.impl.PacketReader");

	private final Thread thread = Thread.currentThread();

	private final Connection pooled;

	/** Unlike the wrappers of pools and tracers, drivers serialize concurrent calls. */
	private final Connection physical;

	private final Target target;

	private final Mark mark;

	private final long since = System.nanoTime();

	private volatile boolean ended;

	/** Completes once no thread is inside the driver. */
	private @Nullable Future<?> driverFree;

	private int silentRounds;

	WatchedTransaction(Connection pooled, Target target, Mark mark) throws SQLException {
		this.pooled = pooled;
		this.physical = pooled.isWrapperFor(Connection.class) ? pooled.unwrap(Connection.class) : pooled;
		this.target = target;
		this.mark = mark;
	}

	long session() {
		return this.mark.session();
	}

	boolean hasEnded() {
		return this.ended;
	}

	boolean isOlderThan(Duration age) {
		return System.nanoTime() - this.since > age.toNanos();
	}

	/**
	 * Returns for how many rounds in a row one call of the driver has waited for an
	 * answer that the server is not working on.
	 * @param session its state on the server
	 */
	int countSilence(@Nullable Session session) {
		// A driver is also busy while it waits for a stream that the application sends.
		boolean serverMayAnswer = session != null && (session.mayAnswer() || (session.marked() && !isReading()));
		boolean waiting = this.driverFree != null && !this.driverFree.isDone();
		if (!waiting && !serverMayAnswer && !this.ended) {
			this.driverFree = Background.CALLS.submit(this::awaitDriver);
		}
		this.silentRounds = (waiting && !serverMayAnswer) ? this.silentRounds + 1 : 0;
		return this.silentRounds;
	}

	private boolean isReading() {
		return Stream.of(this.thread.getStackTrace()).map(StackTraceElement::getClassName).anyMatch(READERS::contains);
	}

	/**
	 * These calls send nothing and change nothing. They only need the lock that the
	 * driver holds during a statement. With a driver that has no such lock, nothing is
	 * aborted.
	 */
	private void awaitDriver() {
		try {
			if (this.target.sessions() == Sessions.POSTGRESQL) {
				this.physical.getWarnings();
			}
			else {
				this.physical.createStatement().close();
			}
		}
		catch (SQLException ex) {
			logger.debug("The connection is closed, and its transaction will see that", ex);
		}
	}

	/** Closes the connection, unless it may be back in its pool. */
	synchronized void abort() {
		try {
			if (!this.ended) {
				this.pooled.abort(Runnable::run);
			}
		}
		catch (SQLException ex) {
			logger.warn("A connection to the database is silent, and can't be closed", ex);
		}
	}

	/** The callbacks of the application may take long after the commit. */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void afterCommit() {
		afterCompletion(STATUS_COMMITTED);
	}

	@Override
	public void afterCompletion(int status) {
		String removal = this.mark.removal();
		try {
			if (end() && removal != null) {
				Statements.within(Sessions.SILENCE, this.physical, (open) -> Statements.run(open, removal));
			}
		}
		catch (SQLException ex) {
			logger.debug("The connection was lost, and its session may still run a statement", ex);
			TransactionWatch.addLost(this.target, session());
		}
	}

	private synchronized boolean end() {
		boolean first = !this.ended;
		this.ended = true;
		return first;
	}

}
