package io.omnipaxos.node.state;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionEndedException;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries on the thread of a state, and reports why if there is no state.
 *
 * @param state the state
 */
record Queries(LiveState<?> state) {

	<R extends @Nullable Object> CompletableFuture<R> ask(Function<Subscription, CompletableFuture<R>> reading) {
		Trouble reason = this.state.trouble();
		if (reason != null) {
			return CompletableFuture.failedFuture(reason.refusal());
		}
		CompletableFuture<R> result = new CompletableFuture<>();
		reading.apply(this.state.subscribed()).whenComplete((value, failure) -> {
			if (failure == null) {
				result.complete(value);
			}
			else {
				result.completeExceptionally(
						(failure instanceof SubscriptionEndedException) ? refusal(failure) : failure);
			}
		});
		return result;
	}

	/** Waits for an answer, and throws the exception of the state. */
	static <R extends @Nullable Object> R answer(CompletableFuture<R> asked) {
		try {
			return asked.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException reason) ? reason : ex;
		}
	}

	private RuntimeException refusal(Throwable ended) {
		Trouble reason = this.state.trouble();
		return (reason != null) ? reason.refusal()
				: new StateUnavailableException(String.valueOf(ended.getMessage()), ended);
	}

}
