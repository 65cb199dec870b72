package io.omnipaxos.node.internal.follow;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The result of a query. Only the subscription's thread can compute it, so that thread
 * gets an exception instead of waiting for it permanently. A wait with a timeout ends,
 * and is allowed.
 *
 * @param <R> type of the result
 */
final class QueryFuture<R> extends CompletableFuture<R> {

	private final Carrier computing;

	private volatile boolean hasTimeout;

	QueryFuture(Carrier computing) {
		this.computing = computing;
	}

	@Override
	public R join() {
		refuseDeadlock();
		return super.join();
	}

	@Override
	public R get() throws InterruptedException, ExecutionException {
		refuseDeadlock();
		return super.get();
	}

	private void refuseDeadlock() {
		if (this.computing.isCaller() && !isDone() && !this.hasTimeout) {
			throw new IllegalStateException("A listener, query or callback can't wait for its own subscription,"
					+ " whose thread it blocks. Chain the futures with thenCompose instead of join() or get()");
		}
	}

	@Override
	public CompletableFuture<R> orTimeout(long timeout, TimeUnit unit) {
		this.hasTimeout = true;
		return super.orTimeout(timeout, unit);
	}

	@Override
	public CompletableFuture<R> completeOnTimeout(R value, long timeout, TimeUnit unit) {
		this.hasTimeout = true;
		return super.completeOnTimeout(value, timeout, unit);
	}

}
