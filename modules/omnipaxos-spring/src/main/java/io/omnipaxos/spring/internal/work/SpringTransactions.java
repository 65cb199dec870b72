package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.internal.EvictingCall;
import io.omnipaxos.spring.internal.LocalCluster;
import io.omnipaxos.spring.internal.PersistenceContexts;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.spring.internal.jdbc.HikariStepPool;
import io.omnipaxos.spring.internal.jdbc.LogDatabase;
import io.omnipaxos.spring.internal.jdbc.PoolSize;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkTransactions;
import io.omnipaxos.work.internal.ConnectionPool;
import io.omnipaxos.work.internal.DeferredStarts;
import io.omnipaxos.work.internal.KeepsStarts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Joins workflows with Spring's transactions. Those of the primary transaction manager
 * store their starts in {@link WorkTables}. Others can only pass them on after the
 * commit.
 */
final class SpringTransactions implements WorkTransactions, KeepsStarts, ConnectionPool.Source {

	private static final Logger logger = LoggerFactory.getLogger(SpringTransactions.class);

	/** As long as HikariCP lets a thread wait for a connection. */
	private static final Duration TURN_PATIENCE = Duration.ofSeconds(30);

	/** Further commits wait for the cluster, so that it does not fall behind. */
	private static final int MAX_UNAWAITED = 1000;

	private final ListableBeanFactory beans;

	private final TransactionStarts.Outbox outbox;

	private final @Nullable WorkTables tables;

	private final @Nullable StartRelay relay;

	private final AtomicBoolean warnedOfWait = new AtomicBoolean();

	private final StepTurns turns;

	private final StepConnections connections = new StepConnections();

	SpringTransactions(ListableBeanFactory beans, WorkRunner runner) {
		this(beans, runner, true);
	}

	/** Finds the transaction manager of an application. */
	SpringTransactions(ListableBeanFactory beans, WorkRunner runner, boolean awaitStarts) {
		this.beans = beans;
		PlatformTransactionManager manager = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
		OmniPaxosNode node = beans.getBeanProvider(OmniPaxosNode.class).getIfUnique();
		boolean jdbc = ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader());
		boolean local = beans.getBeanProvider(LocalCluster.class).getIfAvailable() != null;
		this.tables = (manager != null && jdbc)
				? WorkTables.of(GuardedTransactions.of(manager, beans.getBeanProvider(LogDatabase.class).getIfUnique()),
						(node != null) ? node.clusterName() : "default", local)
				: null;
		this.relay = (this.tables != null) ? new StartRelay(this.tables, runner) : null;
		this.outbox = new TransactionStarts.Outbox((DeferredStarts) runner.work(), this.tables, this.relay,
				new Semaphore(awaitStarts ? 0 : MAX_UNAWAITED), new AtomicBoolean(), new AtomicBoolean());
		this.turns = new StepTurns(
				(this.tables != null) ? maxSteps(this.tables.dataSource(), beans) : Integer.MAX_VALUE, TURN_PATIENCE);
		PlainCommitListener.observe(beans);
		if (this.tables != null) {
			StepIsolation.observe(beans);
			// The plain steps of tenants use many pools.
			if (manager instanceof ConfigurableTransactionManager observable
					&& !PoolSize.isRouting(this.tables.dataSource())) {
				this.turns.observe(observable);
			}
		}
		if (this.tables != null && beans.getBeanProvider(LogDatabase.class).stream().anyMatch(LogDatabase::isShared)) {
			prepare(this.tables);
		}
	}

	/** Leaves a fifth of the pool to requests, and one connection to each projection. */
	private static int maxSteps(DataSource pool, ListableBeanFactory beans) {
		int size = PoolSize.of(pool) - beans.getBeanProvider(LogDatabase.class)
			.stream()
			.mapToInt((logs) -> logs.connectionsKeptFrom(pool))
			.sum();
		int left = size - Math.max(2, size / 5) - beans.getBeanNamesForAnnotation(Projection.class).length;
		// Projections only need their connections at times.
		return Math.max(left, Math.max(1, size / 4));
	}

	private static void prepare(WorkTables tables) {
		try {
			tables.prepare();
		}
		catch (DataAccessException | TransactionException ex) {
			// A data source may need a tenant.
			logger.debug("The relay looks for the tables of workflows again, and reports a failure", ex);
		}
	}

	@Override
	public Optional<ConnectionPool> pool() {
		return (this.tables != null) ? HikariStepPool.of(this.tables.dataSource(), this.turns.shared(), this.beans)
				: Optional.empty();
	}

	@Override
	public Runnable takeTurn() {
		return this.turns.take();
	}

	@Override
	public @Nullable String callPlain(Callable<@Nullable String> step) throws Exception {
		try {
			return this.turns.callPlain(step);
		}
		finally {
			if (this.tables != null) {
				this.tables.commits().syncChanges();
			}
		}
	}

	void start() {
		if (this.relay != null) {
			this.relay.start();
		}
	}

	void stop() {
		if (this.relay != null) {
			this.relay.stop();
		}
	}

	/** With open-in-view, a request keeps its connection after its transactions. */
	@Override
	public void beforeWait() {
		PersistenceContexts.releaseConnections();
		EvictingCall.endWaits();
		if (isActive() && this.warnedOfWait.compareAndSet(false, true)) {
			logger.warn("The transaction {} asks for the result of a workflow. If such transactions wait with all"
					+ " connections of the pool, steps get none, and the instance hangs. Wait after the commit instead",
					Objects.requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(),
							"of this thread"));
		}
	}

	/** Listeners that are called after a transaction find no synchronization. */
	@Override
	public boolean isActive() {
		return TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive();
	}

	@Override
	public void defer(String start, Consumer<CompletableFuture<?>> committed) {
		deferAll(List.of(start), committed);
	}

	@Override
	public void deferAll(List<String> starts, Consumer<CompletableFuture<?>> committed) {
		TransactionStarts.current(this.outbox).add(starts, committed);
	}

	@Override
	public void keepOrder() {
		TransactionStarts.current(this.outbox).keepOrder();
	}

	@Override
	public CompletableFuture<?> startsReleased() {
		return TransactionStarts.current(this.outbox).released();
	}

	@Override
	public @Nullable String once(String id, String key, Callable<@Nullable String> step) throws Exception {
		return once(id, key, TransactionDefinition.ISOLATION_DEFAULT, step);
	}

	@Override
	public @Nullable String once(String id, String key, int isolation, Callable<@Nullable String> step)
			throws Exception {
		if (this.tables == null) {
			throw new IllegalStateException(
					"steps.inTransaction() needs a transaction manager of JDBC or JPA. If there are several, make one @Primary");
		}
		DataSource pool = this.tables.dataSource();
		return this.tables.steps().once(id, key, isolation, () -> this.connections.during(key, pool, step));
	}

	@Override
	public boolean abort(String key) {
		return this.connections.abort(key);
	}

	@Override
	public void flush() {
		Objects.requireNonNull(this.tables).flush();
	}

}
