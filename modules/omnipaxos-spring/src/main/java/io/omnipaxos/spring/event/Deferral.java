package io.omnipaxos.spring.event;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.support.internal.h2.DeferredCommits;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Leaves the commits of a projection to the next write of its H2 file. That is safe if
 * the log is in the same file: it can repeat the transactions, and a compaction that
 * would prevent that is itself such a write. For one thread at a time.
 */
final class Deferral {

	/** An idle log writes nothing, so this limits the work that a crash can undo. */
	private static final long MOST_NANOS = TimeUnit.SECONDS.toNanos(1);

	private long writtenAt = System.nanoTime();

	/** Defers the commit of the current transaction, unless a write is due. */
	void apply(JdbcTemplate jdbc) {
		if (System.nanoTime() - this.writtenAt >= MOST_NANOS) {
			this.writtenAt = System.nanoTime();
			return;
		}
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			jdbc.execute((ConnectionCallback<Optional<DeferredCommits>>) DeferredCommits::of)
				.map(AroundCommit::new)
				.ifPresent(TransactionSynchronizationManager::registerSynchronization);
		}
	}

	private record AroundCommit(DeferredCommits commits) implements TransactionSynchronization {

		/** What the application commits afterwards on this thread is not deferred. */
		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void beforeCompletion() {
			this.commits.begin();
		}

		@Override
		public void afterCommit() {
			DeferredCommits.end();
		}

		@Override
		public void afterCompletion(int status) {
			DeferredCommits.end();
		}

	}

}
