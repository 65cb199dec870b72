package io.omnipaxos.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.jdbc.TransactionWatch.Target;
import io.omnipaxos.support.internal.shared.DatabaseKind;
import io.omnipaxos.support.internal.shared.SqlFault;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The transactions that the library begins with the application's transaction manager.
 * They may contain the application's code, and take any time. On PostgreSQL, MySQL and
 * MariaDB, they only run on a primary, and a {@link TransactionWatch} ends them if the
 * instance or the connection falls silent. Thread-safe.
 */
public final class GuardedTransactions {

	/** Limit of a statement of the library, including its waits for locks. */
	public static final Duration STATEMENT_LIMIT = Duration.ofSeconds(20);

	private static final Logger logger = LoggerFactory.getLogger(GuardedTransactions.class);

	/** After a fail-over, each connection of a pool may lead to the wrong server. */
	private static final int CONNECTIONS_TRIED = 10;

	private static final Duration LOCKED_PAUSE = Duration.ofMillis(50);

	private final PlatformTransactionManager manager;

	private final DataSource dataSource;

	private final @Nullable DataSource bypass;

	private final JdbcTemplate jdbc;

	/** Whether the server only has the name of one whose transactions can be watched. */
	private volatile boolean imitation;

	/** Present once a watch has worked. Proxies report outages with any error. */
	private volatile @Nullable Target watched;

	private GuardedTransactions(PlatformTransactionManager manager, DataSource dataSource,
			@Nullable DataSource bypass) {
		this.manager = manager;
		this.bypass = bypass;
		this.dataSource = dataSource;
		this.jdbc = jdbc(STATEMENT_LIMIT);
	}

	/** Returns those of a manager, or {@code null} if that has no data source. */
	public static @Nullable GuardedTransactions of(PlatformTransactionManager manager) {
		return of(manager, null);
	}

	/** The same in an application whose logs may have a way past its pooler. */
	public static @Nullable GuardedTransactions of(PlatformTransactionManager manager, @Nullable LogDatabase logs) {
		DataSource dataSource = dataSourceOf(manager);
		return (dataSource != null)
				? new GuardedTransactions(manager, dataSource, (logs != null) ? logs.bypassOf(dataSource) : null)
				: null;
	}

	/** Returns the data source of a transaction manager or a template, if it has one. */
	public static @Nullable DataSource dataSourceOf(Object holder) {
		BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(holder);
		return (properties.isReadableProperty("dataSource")
				&& properties.getPropertyValue("dataSource") instanceof DataSource dataSource) ? dataSource : null;
	}

	public PlatformTransactionManager manager() {
		return this.manager;
	}

	public DataSource dataSource() {
		return this.dataSource;
	}

	/** Returns the template for the statements of the library. */
	public JdbcTemplate jdbc() {
		return this.jdbc;
	}

	/** Returns a new template whose statements have another limit. */
	public JdbcTemplate jdbc(Duration limit) {
		return new JdbcTemplate(this.dataSource) {

			/** H2 would keep the limit for the application's statements. */
			@Override
			protected void applyStatementSettings(Statement statement) throws SQLException {
				super.applyStatementSettings(statement);
				if (DatabaseKind.of(statement.getConnection()) != DatabaseKind.H2 && statement.getQueryTimeout() == 0) {
					statement.setQueryTimeout((int) limit.toSeconds());
				}
			}

		};
	}

	/** Returns the server of the current transaction. */
	public DatabaseKind server() {
		return Objects.requireNonNull(this.jdbc.execute((ConnectionCallback<DatabaseKind>) DatabaseKind::of));
	}

	/** Returns whether the current transaction can use the functions of PostgreSQL. */
	public boolean isPostgreSql() {
		return !this.imitation && server() == DatabaseKind.POSTGRESQL;
	}

	/**
	 * Runs statements of the library in a new transaction, which commits unless the work
	 * throws or asks for a rollback. The work is repeated while a row that it
	 * {@linkplain #claim claims} is locked, and the thread is not interrupted.
	 */
	public <T extends @Nullable Object, X extends Exception> T run(Work<T, X> work) throws X {
		return run(TransactionDefinition.ISOLATION_DEFAULT, false, work);
	}

	/** {@linkplain #run(Work) Runs work} that may pause between its statements. */
	public <T extends @Nullable Object, X extends Exception> T runApplicationCode(int isolation, Work<T, X> work)
			throws X {
		return run(isolation, true, work);
	}

	private <T extends @Nullable Object, X extends Exception> T run(int isolation, boolean pausing, Work<T, X> work)
			throws X {
		DefaultTransactionDefinition definition = new DefaultTransactionDefinition(
				TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		definition.setIsolationLevel(isolation);
		long warnAt = System.nanoTime() + STATEMENT_LIMIT.toNanos();
		for (boolean lockedOut = false;; lockedOut = true) {
			try {
				return runOnce(begin(definition, pausing, lockedOut), work);
			}
			catch (RowLockedException ex) {
				if (Thread.currentThread().isInterrupted()) {
					throw ex.failure;
				}
				if (System.nanoTime() - warnAt >= 0) {
					warnAt = System.nanoTime() + Duration.ofMinutes(1).toNanos();
					logger.warn("{} is waiting for another transaction, which has locked its row. If no instance is"
							+ " working on it, end the session that has the lock", ex.getMessage());
				}
				LockSupport.parkNanos(LOCKED_PAUSE.toNanos());
			}
		}
	}

	/**
	 * Writes the row by which instances take turns, before the work that depends on it.
	 * @param owner what the row stands for, as the subject of a sentence
	 * @return the number of rows that were written
	 */
	public static int claim(Supplier<String> owner, IntSupplier statement) {
		try {
			return statement.getAsInt();
		}
		catch (DataAccessException ex) {
			throw (SqlFault.of(ex.getCause()) == SqlFault.LOCKED) ? new RowLockedException(owner.get(), ex) : ex;
		}
	}

	private <T extends @Nullable Object, X extends Exception> T runOnce(TransactionStatus transaction, Work<T, X> work)
			throws X {
		T result;
		try {
			result = work.run(transaction);
		}
		catch (Throwable ex) {
			rollBack(transaction, ex);
			throw ex;
		}
		this.manager.commit(transaction);
		return result;
	}

	private TransactionStatus begin(TransactionDefinition definition, boolean pausing, boolean lockedOut) {
		Target known = this.watched;
		Runnable endWait = (known != null) ? TransactionWatch.addWait(known) : () -> {
		};
		try {
			return beginOnPrimary(definition, pausing, lockedOut);
		}
		finally {
			endWait.run();
		}
	}

	private TransactionStatus beginOnPrimary(TransactionDefinition definition, boolean pausing, boolean lockedOut) {
		for (int tried = 1;; tried++) {
			TransactionStatus transaction = this.manager.getTransaction(definition);
			try {
				watch(pausing, lockedOut);
				return transaction;
			}
			catch (SQLException ex) {
				rollBack(transaction, ex);
				if (this.watched == null && !SqlFault.of(ex).isOutage()) {
					this.imitation = true;
					logger.warn("This database can't end the transactions of an instance that falls silent, so they may"
							+ " block projections and steps. It said: {}", ex.getMessage());
				}
				else if (tried >= CONNECTIONS_TRIED) {
					throw new RecoverableDataAccessException("No connection leads to the primary database", ex);
				}
			}
			catch (RuntimeException | Error ex) {
				rollBack(transaction, ex);
				throw ex;
			}
		}
	}

	private void watch(boolean pausing, boolean lockedOut) throws SQLException {
		if (this.imitation || !TransactionSynchronizationManager.isSynchronizationActive()
				|| !TransactionSynchronizationManager.hasResource(this.dataSource)) {
			return;
		}
		Connection lent = DataSourceUtils.getConnection(this.dataSource);
		try {
			watch(DataSourceUtils.getTargetConnection(lent), pausing, lockedOut);
		}
		finally {
			DataSourceUtils.releaseConnection(lent, this.dataSource);
		}
	}

	private void watch(Connection connection, boolean pausing, boolean lockedOut) throws SQLException {
		DatabaseKind server = DatabaseKind.of(connection);
		if (server != DatabaseKind.POSTGRESQL && !server.isMySqlOrMariaDb()) {
			return;
		}
		try {
			Sessions sessions = server.isMySqlOrMariaDb() ? Sessions.MYSQL : Sessions.POSTGRESQL;
			Target target = new Target(this.dataSource, this.bypass, sessions);
			WatchedTransaction transaction = new WatchedTransaction(connection, target,
					Statements.within(Sessions.SILENCE, connection, (open) -> sessions.mark(open, pausing)));
			TransactionSynchronizationManager.registerSynchronization(transaction);
			TransactionWatch.add(target, transaction, lockedOut);
			this.watched = target;
		}
		catch (SQLException ex) {
			// The pool would otherwise hand out a connection to a replica again.
			if (SqlFault.of(ex) == SqlFault.READ_ONLY) {
				connection.abort(Runnable::run);
			}
			throw ex;
		}
	}

	private void rollBack(TransactionStatus transaction, Throwable reason) {
		try {
			this.manager.rollback(transaction);
		}
		catch (RuntimeException ex) {
			reason.addSuppressed(ex);
		}
	}

	/**
	 * Runs statements of the library on the connection of a transaction that the
	 * application has begun, and that is not watched.
	 */
	public <T> T inTransactionOfApplication(ConnectionCallback<T> work) {
		ConnectionCallback<T> limited = (connection) -> Statements.within(STATEMENT_LIMIT.plus(Sessions.SILENCE),
				connection, work);
		return Objects.requireNonNull(this.jdbc.execute(limited));
	}

	/**
	 * What is done in a transaction.
	 *
	 * @param <T> type of the result
	 * @param <X> type of its checked exceptions
	 */
	@FunctionalInterface
	public interface Work<T extends @Nullable Object, X extends Exception> {

		T run(TransactionStatus transaction) throws X;

	}

	/** Another transaction has the row of the owner that the message names. */
	private static final class RowLockedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		private final DataAccessException failure;

		RowLockedException(String owner, DataAccessException failure) {
			super(owner, failure);
			this.failure = failure;
		}

	}

}
