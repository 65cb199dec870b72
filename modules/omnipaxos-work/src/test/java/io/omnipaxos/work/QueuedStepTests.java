package io.omnipaxos.work;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.ConnectionPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** Steps that wait for their share of the connection pool. */
class QueuedStepTests {

	private final Reports reports = new Reports();

	@Test
	void aCancellationOnAnotherNodeEndsTheWait() {
		try (WorkCluster cluster = new WorkCluster((node) -> (node == 0) ? List.of(this.reports) : List.of())) {
			cluster.runner(0).transactions(new OneConnection());
			answer(cluster.work(0).start("running", Reports::report, "x"));
			patiently().until(() -> this.reports.queried.contains("running"));
			answer(cluster.work(0).start("queued", Reports::report, "x"));
			patiently().until(() -> this.reports.begun.contains("queued"));

			answer(cluster.work(1).cancel("queued"));

			cluster.await("queued", State.CANCELLED);
			this.reports.database.release();
			cluster.await("running", State.DONE);
			assertThat(this.reports.queried).containsExactly("running");
		}
	}

	static class Reports {

		final Set<String> begun = ConcurrentHashMap.newKeySet();

		final Set<String> queried = ConcurrentHashMap.newKeySet();

		final Semaphore database = new Semaphore(0);

		@Durable
		void report(String argument, Steps steps) {
			String id = steps.id();
			this.begun.add(id);
			steps.run("query", (key) -> {
				this.queried.add(id);
				this.database.acquire();
			});
		}

	}

	/** A pool whose only connection every running step uses, outside a transaction. */
	private static final class OneConnection implements WorkTransactions, ConnectionPool.Source, ConnectionPool {

		@Override
		public Optional<ConnectionPool> pool() {
			return Optional.of(this);
		}

		@Override
		public int share() {
			return 1;
		}

		@Override
		public int demand() {
			return 1;
		}

		@Override
		public boolean isUsedBy(StackTraceElement frame) {
			return true;
		}

		@Override
		public boolean isActive() {
			return false;
		}

		@Override
		public void defer(String start, Consumer<CompletableFuture<?>> committed) {
			throw new UnsupportedOperationException();
		}

		@Override
		public @Nullable String once(String id, String key, Callable<@Nullable String> step) {
			throw new UnsupportedOperationException();
		}

	}

}
