package io.omnipaxos.spring.work;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.spring.internal.LocalCluster;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkTransactions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.Ordered;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Joins workflows with Spring's transactions. Those of the primary transaction manager
 * store their starts in {@link WorkTables}. Others can only pass them on after the
 * commit.
 */
final class SpringTransactions implements WorkTransactions {

	private static final Logger logger = LoggerFactory.getLogger(SpringTransactions.class);

	private final WorkRunner runner;

	private final @Nullable WorkTables tables;

	private final @Nullable StartRelay relay;

	private final AtomicBoolean warned = new AtomicBoolean();

	SpringTransactions(BeanFactory beans, WorkRunner runner) {
		PlatformTransactionManager manager = beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
		OmniPaxosNode node = beans.getBeanProvider(OmniPaxosNode.class).getIfUnique();
		boolean jdbc = ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader());
		boolean local = beans.getBeanProvider(LocalCluster.class).getIfAvailable() != null;
		this.runner = runner;
		this.tables = (manager != null && jdbc)
				? WorkTables.of(manager, (node != null) ? node.clusterName() : "default", local) : null;
		this.relay = (this.tables != null) ? new StartRelay(this.tables, runner) : null;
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

	/** Listeners that are called after a transaction find no synchronization. */
	@Override
	public boolean isActive() {
		return TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive();
	}

	@Override
	public void defer(String start, Consumer<CompletableFuture<?>> committed) {
		boolean stored = this.tables != null && this.tables.addStart(start);
		if (!stored && this.warned.compareAndSet(false, true)) {
			logger.warn("A workflow was started in a transaction that can't store this. It starts after the commit, and"
					+ " is lost if the node crashes just then. To avoid that, use a writing transaction of the primary"
					+ " transaction manager, with JDBC or JPA");
		}
		TransactionSynchronizationManager
			.registerSynchronization(new AfterCommit(start, stored ? this.relay : null, committed));
	}

	@Override
	public @Nullable String once(String id, String key, Callable<@Nullable String> step) throws Exception {
		if (this.tables == null) {
			throw new IllegalStateException(
					"steps.inTransaction() needs a transaction manager of JDBC or JPA. If there are several, make one @Primary");
		}
		return this.tables.once(id, key, step);
	}

	/** Passes a start on when its transaction has ended. */
	private final class AfterCommit implements TransactionSynchronization {

		private final String start;

		/** Reads the start from its table, if it is stored. */
		private final @Nullable StartRelay reader;

		private final Consumer<CompletableFuture<?>> committed;

		/** Those that were set after the start, which a rollback to them keeps. */
		private final List<Object> savepoints = new ArrayList<>();

		private boolean undone;

		private boolean passed;

		AfterCommit(String start, @Nullable StartRelay reader, Consumer<CompletableFuture<?>> committed) {
			this.start = start;
			this.reader = reader;
			this.committed = committed;
		}

		/** The callbacks of the application may ask for the workflow. */
		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void savepoint(Object savepoint) {
			this.savepoints.add(savepoint);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.undone |= !this.savepoints.contains(savepoint);
		}

		@Override
		public void afterCommit() {
			this.passed = true;
			if (this.reader != null) {
				this.committed.accept(this.reader.request());
			}
			else if (!this.undone) {
				startDirectly();
			}
		}

		/** A start in another callback after the commit was too late for its row. */
		@Override
		public void afterCompletion(int status) {
			if (status == STATUS_COMMITTED && !this.passed) {
				startDirectly();
			}
		}

		private void startDirectly() {
			this.committed.accept(CompletableFuture.completedFuture(this.start)
				.thenCompose(SpringTransactions.this.runner::startCommitted)
				.whenComplete((done, failure) -> {
					if (failure != null) {
						logger.error("A workflow may not have started, although its transaction has committed",
								failure);
					}
				}));
		}

	}

}
