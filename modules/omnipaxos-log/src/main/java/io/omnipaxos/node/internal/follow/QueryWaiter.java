package io.omnipaxos.node.internal.follow;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.omnipaxos.node.internal.log.IndexWaiters.Waiter;

/**
 * Runs a query once the listener has reached an index.
 *
 * @param call times the query, and the callbacks of its result
 */
record QueryWaiter<R>(long index, Supplier<R> query, CompletableFuture<R> result, CurrentCall call) implements Waiter {

	@Override
	public boolean isDone() {
		return this.result.isDone();
	}

	@Override
	public void reached(long position) {
		this.call.make(QueryWaiter::run, this);
	}

	private void run() {
		try {
			this.result.complete(this.query.get());
		}
		// An exception of the query is its result, and does not affect the subscription.
		catch (Throwable ex) {
			this.result.completeExceptionally(ex);
		}
	}

	@Override
	public void failed(RuntimeException reason) {
		this.result.completeExceptionally(reason);
	}

}
