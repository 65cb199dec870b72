package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.ClusterConfig;
import org.jspecify.annotations.Nullable;

/**
 * A change that an operator requests for all logs. Checks their state repeatedly, and
 * takes the next step: so it does not matter which node has started it, or whether other
 * changes happen meanwhile. The caller may complete the answer as well, and then no
 * longer waits.
 *
 * @param <T> type of the answer
 */
abstract class Change<T> {

	private final CompletableFuture<T> answer = new CompletableFuture<>();

	private final Duration patience;

	private volatile long deadlineNanos;

	Change(Duration patience) {
		this.patience = patience;
		this.deadlineNanos = System.nanoTime() + patience.toNanos();
	}

	/** Fails with {@link #unfinished} if it is given up. */
	final CompletableFuture<T> answer() {
		return this.answer;
	}

	/** Returns the proposed configuration that may still be decided, or {@code null}. */
	abstract @Nullable ClusterConfig proposed();

	/** Takes the steps that are possible now. */
	abstract void proceed();

	/** Executes {@link #withdraw()}. */
	abstract CompletableFuture<Boolean> takeBack();

	/**
	 * Returns the exception for a change that is given up now.
	 * @param when time of that, as part of a sentence
	 * @param open configuration that was proposed at this node, for this change or for
	 * another, and may still follow, or {@code null}
	 */
	abstract Exception unfinished(String when, @Nullable ClusterConfig open);

	/** Restarts the timeout. */
	final void allowMoreTime() {
		this.deadlineNanos = System.nanoTime() + this.patience.toNanos();
	}

	/**
	 * Withdraws the proposal if it is not decided yet, and makes no more proposals.
	 * @return future of whether it was decided after all
	 */
	final synchronized CompletableFuture<Boolean> withdraw() {
		return takeBack();
	}

	final synchronized void tick() {
		try {
			proceed();
		}
		catch (RuntimeException ex) {
			// If the caller no longer waits, the result is logged at a later tick.
			if (!this.answer.completeExceptionally(ex)) {
				throw ex;
			}
		}
	}

	/**
	 * Returns whether there is nothing more to do. Gives up after the timeout.
	 * @param open see {@link #unfinished}
	 */
	final boolean isOver(@Nullable ClusterConfig open) {
		if (!this.answer.isDone() && System.nanoTime() - this.deadlineNanos > 0) {
			this.answer.completeExceptionally(unfinished("within %s".formatted(this.patience), open));
		}
		return this.answer.isDone() && proposed() == null;
	}

	/** This node stops. The other nodes may still complete the change. */
	void stop(@Nullable ClusterConfig open) {
		this.answer.completeExceptionally(unfinished("before this node stopped", open));
	}

}
