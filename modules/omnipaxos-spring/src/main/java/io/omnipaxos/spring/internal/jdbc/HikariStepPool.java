package io.omnipaxos.spring.internal.jdbc;

import java.util.Optional;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.omnipaxos.work.internal.ConnectionPool;

/** A pool of HikariCP, as the steps of workflows see it. */
public final class HikariStepPool implements ConnectionPool {

	private final HikariDataSource pool;

	private final int share;

	private HikariStepPool(HikariDataSource pool, int share) {
		this.pool = pool;
		this.share = share;
	}

	/** Returns the pool behind a data source, if it has exactly one, of HikariCP. */
	public static Optional<ConnectionPool> of(DataSource dataSource, int share) {
		return (OwnConnections.HAS_HIKARI && !PoolSize.isRouting(dataSource)
				&& PoolSize.poolOf(dataSource) instanceof HikariDataSource pool)
						? Optional.of(new HikariStepPool(pool, share)) : Optional.empty();
	}

	@Override
	public int share() {
		return this.share;
	}

	@Override
	public int demand() {
		HikariPoolMXBean started = this.pool.getHikariPoolMXBean();
		return (started != null) ? started.getActiveConnections() + started.getThreadsAwaitingConnection() : 0;
	}

	/** The pool's proxies are in the stack of every statement and commit. */
	@Override
	public boolean isUsedBy(StackTraceElement frame) {
		return frame.getClassName().startsWith("com.zaxxer.hikari.");
	}

}
