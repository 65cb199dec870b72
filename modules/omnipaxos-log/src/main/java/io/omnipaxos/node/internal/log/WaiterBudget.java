package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.OverloadedException;

/**
 * Limits how many futures without an append a log may have: barriers and waits for an
 * index. Thread-safe.
 */
public final class WaiterBudget {

	private final int max;

	private final AtomicInteger held = new AtomicInteger();

	public WaiterBudget(int max) {
		this.max = max;
	}

	/**
	 * Counts a future until it is released.
	 * @return whether there was room; if not, the future has failed
	 */
	public boolean reserve(CompletableFuture<?> future) {
		if (this.held.incrementAndGet() > this.max) {
			this.held.decrementAndGet();
			future.completeExceptionally(
					new OverloadedException("%s reads are already waiting. Try again later".formatted(this.max)));
			return false;
		}
		return true;
	}

	/** Stops counting a future when it completes, or now if it is complete. */
	void releaseOnceComplete(CompletableFuture<?> future) {
		future.whenComplete((result, failure) -> this.held.decrementAndGet());
	}

	/** Counts a future until it is complete, if there is room. */
	public boolean admit(CompletableFuture<?> future) {
		boolean admitted = reserve(future);
		if (admitted) {
			releaseOnceComplete(future);
		}
		return admitted;
	}

}
