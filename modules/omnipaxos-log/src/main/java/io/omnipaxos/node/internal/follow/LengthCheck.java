package io.omnipaxos.node.internal.follow;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells subscriptions that may begin beyond this node's entries how long the log really
 * is. Either the node lags, or their index is of another history. Thread-safe.
 */
final class LengthCheck {

	private final Set<LogSubscription<?>> waiting = ConcurrentHashMap.newKeySet();

	/** For the thread of the ticks. If it fails, the next tick asks again. */
	private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

	void add(LogSubscription<?> subscription) {
		this.waiting.add(subscription);
	}

	void remove(LogSubscription<?> subscription) {
		this.waiting.remove(subscription);
	}

	void tick(Supplier<CompletableFuture<Long>> barriers) {
		if (this.waiting.isEmpty() || !this.latest.isDone()) {
			return;
		}
		// The barrier says nothing about positions that were handed out after it.
		List<LogSubscription<?>> asking = List.copyOf(this.waiting);
		this.latest = barriers.get()
			.thenAccept((length) -> asking.stream().filter(this.waiting::remove).forEach((one) -> one.logHas(length)));
	}

}
