package io.omnipaxos.support.internal.threads;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Helpers for the futures that callers get. */
public final class Callbacks {

	private Callbacks() {
	}

	/**
	 * Returns a future that tells whether any of the given ones is true, once all are
	 * complete.
	 */
	public static CompletableFuture<Boolean> any(List<CompletableFuture<Boolean>> answers) {
		return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
			.thenApply((all) -> answers.stream().anyMatch(CompletableFuture::join));
	}

	/**
	 * Returns a future that completes as another one, on a separate thread: its callbacks
	 * may wait, also for the node. Where the caller completes it first, the other one is,
	 * too.
	 */
	public static <T> CompletableFuture<T> apart(CompletableFuture<T> answer) {
		CompletableFuture<T> copy = new CompletableFuture<>();
		answer.whenCompleteAsync((value, failure) -> {
			if (failure != null) {
				copy.completeExceptionally(failure);
			}
			else {
				copy.complete(value);
			}
		}, (task) -> DaemonThread.of(task, "omnipaxos-answer").start());
		copy.whenComplete((value, failure) -> {
			if (failure != null) {
				answer.completeExceptionally(failure);
			}
		});
		return copy;
	}

}
