package io.omnipaxos.spring.internal.work;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.spring.internal.jdbc.PoolSize;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ClassUtils;

/**
 * The connections of the transactional steps whose code runs, so that one can be taken
 * from a job that hangs. Thread-safe.
 */
final class StepConnections {

	private static final Logger logger = LoggerFactory.getLogger(StepConnections.class);

	private final Map<String, Lent> open = new ConcurrentHashMap<>();

	/** Calls a step in the current transaction. */
	@Nullable String during(String key, DataSource pool, Callable<@Nullable String> step) throws Exception {
		Connection connection = DataSourceUtils.getConnection(pool);
		Lent lent = new Lent(pool, DataSourceUtils.getTargetConnection(connection));
		DataSourceUtils.releaseConnection(connection, pool);
		this.open.put(key, lent);
		try {
			return step.call();
		}
		finally {
			this.open.remove(key, lent);
			lent.end();
		}
	}

	/** Closes the connection of a step, and returns whether its pool replaces it. */
	boolean abort(String key) {
		Lent lent = this.open.remove(key);
		try {
			return lent != null && lent.abort();
		}
		catch (SQLException ex) {
			logger.warn("The connection of a job that hangs can't be closed", ex);
			return false;
		}
	}

	private static final class Lent {

		private final DataSource pool;

		private final Connection connection;

		private boolean ended;

		Lent(DataSource pool, Connection connection) {
			this.pool = pool;
			this.connection = connection;
		}

		/** After this, the pool may lend the connection to another thread. */
		synchronized void end() {
			this.ended = true;
		}

		synchronized boolean abort() throws SQLException {
			if (this.ended) {
				return false;
			}
			if (this.connection.isClosed()) {
				// The pool has already taken it back, because it was broken.
				return true;
			}
			Connection physical = this.connection.unwrap(Connection.class);
			cancelStatement(physical);
			this.connection.abort(Runnable::run);
			// HikariCP is optional, and can't evict a connection that a tracer has
			// wrapped.
			if (this.connection.getClass().getName().startsWith("com.zaxxer.hikari.")
					&& Hikari.evict(this.pool, this.connection)) {
				return true;
			}
			// H2 ignores an abort, and the job must not share its connection with others.
			if (!physical.isClosed()) {
				return false;
			}
			JdbcUtils.closeConnection(this.connection);
			return true;
		}

		/**
		 * PostgreSQL only notices a closed connection after the statement, which keeps
		 * its locks until then.
		 */
		private static void cancelStatement(Connection physical) {
			Method cancel = ClassUtils.getMethodIfAvailable(physical.getClass(), "cancelQuery");
			try {
				if (cancel != null) {
					cancel.invoke(physical);
				}
			}
			catch (ReflectiveOperationException ex) {
				logger.warn("The statement of a job that hangs can't be cancelled", ex);
			}
		}

	}

	private static final class Hikari {

		private Hikari() {
		}

		static boolean evict(DataSource pool, Connection connection) throws SQLException {
			// Behind a routing data source, this thread may get another pool.
			if (PoolSize.isRouting(pool) || !pool.isWrapperFor(HikariDataSource.class)) {
				return false;
			}
			pool.unwrap(HikariDataSource.class).evictConnection(connection);
			return true;
		}

	}

}
