package io.omnipaxos.spring.internal.jdbc;

import java.util.Optional;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.omnipaxos.work.internal.ConnectionPool;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

/** A pool of HikariCP, as the steps of workflows see it. */
public final class HikariStepPool implements ConnectionPool {

	private final HikariDataSource pool;

	private final int share;

	private HikariStepPool(HikariDataSource pool, int share) {
		this.pool = pool;
		this.share = share;
	}

	/**
	 * Returns the pool behind a data source, if that is the application's only pool of
	 * HikariCP. A stack does not tell two pools apart, so a busy one would hold back the
	 * steps that use the other.
	 */
	public static Optional<ConnectionPool> of(DataSource dataSource, int share, ListableBeanFactory beans) {
		return (OwnConnections.HAS_HIKARI && !PoolSize.isRouting(dataSource)
				&& PoolSize.poolOf(dataSource) instanceof HikariDataSource pool && !hasAnother(beans, pool))
						? Optional.of(new HikariStepPool(pool, share)) : Optional.empty();
	}

	/** Creates no bean. */
	private static boolean hasAnother(ListableBeanFactory beans, DataSource pool) {
		return beans instanceof SingletonBeanRegistry created
				&& Stream.of(beans.getBeanNamesForType(DataSource.class, false, false))
					.anyMatch((name) -> created.getSingleton(name) instanceof DataSource bean
							&& PoolSize.poolOf(bean) instanceof HikariDataSource other && !other.equals(pool));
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
