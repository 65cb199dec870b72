package io.omnipaxos.node.internal.follow;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.omnipaxos.node.internal.log.WaiterBudget;

/**
 * Admits the queries that wait for a listener, and adds them to its feed. Thread-safe.
 */
final class ListenerQueries {

	private static final int MAX_WAITERS = 100_000;

	private final WaiterBudget waiters = new WaiterBudget(MAX_WAITERS);

	private final SubscriptionFeed feed;

	private final Carrier carrier;

	private final CurrentCall call;

	ListenerQueries(SubscriptionFeed feed, Carrier carrier, CurrentCall call) {
		this.feed = feed;
		this.carrier = carrier;
		this.call = call;
	}

	/** Runs a query once the listener has passed a new read barrier. */
	@SuppressWarnings("FutureReturnValueIgnored") // A refusal goes to the result.
	<R> CompletableFuture<R> after(Supplier<CompletableFuture<Long>> barriers, Supplier<R> query) {
		CompletableFuture<R> result = new QueryFuture<>(this.carrier);
		if (this.waiters.admit(result)) {
			this.feed.addQuery(result);
			CompletableFuture<Long> barrier = barriers.get();
			barrier.whenComplete((index, refusal) -> {
				if (refusal != null) {
					result.completeExceptionally(refusal);
				}
				else {
					this.feed.add(new QueryWaiter<>(index, query, result, this.call));
				}
			});
			// A caller that gives up no longer needs the barrier. Without a quorum,
			// nothing else would end it.
			result.whenComplete((value, failure) -> barrier.cancel(false));
		}
		return result;
	}

	/** Runs a query once the listener has reached a position. */
	<R> CompletableFuture<R> at(long position, Supplier<R> query) {
		CompletableFuture<R> result = new QueryFuture<>(this.carrier);
		if (this.waiters.admit(result)) {
			this.feed.add(new QueryWaiter<>(position, query, result, this.call));
		}
		return result;
	}

}
