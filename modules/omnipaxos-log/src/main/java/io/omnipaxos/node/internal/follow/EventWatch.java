package io.omnipaxos.node.internal.follow;

import java.util.List;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.UnknownPositionException;

/**
 * A watch that takes the events of a state instead of the entries of its log. Its methods
 * may wait for the state, and call no watcher. For one thread at a time.
 *
 * @param <T> type of the entries
 */
public interface EventWatch<T> extends LogListener<T> {

	/** Returns whether it begins after an event, and not at the start. */
	boolean hasPosition();

	/**
	 * Checks that position, on a node that has reached it or the end of the log.
	 * @throws UnknownPositionException if the state has another history
	 */
	void prove();

	/**
	 * Moves past the next events.
	 * @param length number of commands that the state has to have applied
	 */
	Piece next(long length);

	@Override
	default void onEntry(LogEntry<T> entry) {
		throw new IllegalStateException("A watch of events takes no entries");
	}

	/**
	 * Consecutive events.
	 *
	 * @param calls a call of the watcher for each of them, which may be repeated
	 * @param end index of the first command that may have further events
	 */
	record Piece(List<Runnable> calls, long end) {
	}

}
