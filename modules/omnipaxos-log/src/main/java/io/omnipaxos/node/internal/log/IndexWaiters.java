package io.omnipaxos.node.internal.log;

import java.util.Comparator;
import java.util.PriorityQueue;

import io.omnipaxos.core.LogSealedException;
import org.jspecify.annotations.Nullable;

/** Callers that wait until an index reaches a value. Not thread-safe. */
public final class IndexWaiters {

	private static final int LEAST_SWEPT = 1024;

	private final PriorityQueue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::index));

	/** Number of callers at which those that have given up are removed. */
	private int sweepAt = LEAST_SWEPT;

	/** Length of the log, once it has ended. */
	private long end = Long.MAX_VALUE;

	/** Adds a caller. Whenever their number has doubled, those that have given up go. */
	public void add(Waiter waiter) {
		if (this.waiters.size() >= this.sweepAt) {
			this.waiters.removeIf(Waiter::isDone);
			this.sweepAt = Math.max(LEAST_SWEPT, 2 * this.waiters.size());
		}
		this.waiters.add(waiter);
	}

	/** The log has ended: callers that wait for a later index get this one. */
	public void endAt(long length) {
		this.end = length;
	}

	int size() {
		return this.waiters.size();
	}

	/**
	 * Returns the lowest index at which a caller is to be answered,
	 * {@link Long#MAX_VALUE} for none.
	 */
	public long first() {
		Waiter first = this.waiters.peek();
		return (first != null) ? Math.min(first.index(), this.end) : Long.MAX_VALUE;
	}

	/** Removes a caller that is to be answered at an index, or returns {@code null}. */
	public @Nullable Waiter poll(long reached) {
		return (first() <= reached) ? this.waiters.poll() : null;
	}

	/** Removes any caller, or returns {@code null} if none waits. */
	public @Nullable Waiter poll() {
		return this.waiters.poll();
	}

	/** Waits for an index. */
	public interface Waiter {

		/** Returns the index that must be reached. */
		long index();

		/** Returns whether it no longer waits, with or without a result. */
		boolean isDone();

		/** Answers it at an index, which is either reached or the end of the log. */
		default void answer(long index) {
			if (index() <= index) {
				reached(index);
			}
			else {
				failed(new LogSealedException(
						"A stop-sign has ended the log before it had %s entries".formatted(index())));
			}
		}

		/** Receives the final index once. */
		void reached(long index);

		/** Receives an error instead. */
		void failed(RuntimeException reason);

	}

}
