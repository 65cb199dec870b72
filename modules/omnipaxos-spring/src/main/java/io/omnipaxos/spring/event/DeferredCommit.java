package io.omnipaxos.spring.event;

import io.omnipaxos.support.internal.h2.DeferredCommits;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Leaves the commit of a projection to the next write of its H2 file. That is safe if the
 * log is in the same file: it can repeat the transaction, and a compaction that would
 * prevent that is itself such a write.
 */
final class DeferredCommit implements TransactionSynchronization {

	private DeferredCommit() {
	}

	static void ofCurrentTransaction() {
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new DeferredCommit());
		}
	}

	/** What the application commits afterwards, on the same thread, is not deferred. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void beforeCompletion() {
		DeferredCommits.begin();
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
