package io.omnipaxos.work.internal;

import java.util.concurrent.CompletableFuture;

/** Transactions that keep their starts in the heap until they have passed them on. */
public interface KeepsStarts {

	/**
	 * Returns a future that completes once this thread's transaction keeps no starts any
	 * more. All calls in one transaction get the same future.
	 */
	CompletableFuture<?> startsReleased();

	/** Says that the next starts of this thread's transaction must not be overtaken. */
	void keepOrder();

}
