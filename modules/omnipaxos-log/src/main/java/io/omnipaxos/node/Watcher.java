package io.omnipaxos.node;

import java.io.IOException;

import io.omnipaxos.core.LogEntry;

/**
 * Receives decided entries in the order of the log, each with the position after it.
 *
 * @param <T> type of the entries
 * @see ReplicatedLog#watch(String, Watcher)
 */
@FunctionalInterface
public interface Watcher<T> {

	/**
	 * Receives the next element, like a {@link LogListener}. Calls never overlap, and
	 * each sees what the previous one has written, but they may be on different threads.
	 * @param entry next element
	 * @param position text with which a later watch continues after this element, on any
	 * node. It has at most 80 of the characters {@code a-z 0-9 -}
	 * @throws IOException if the element can't be passed on. Like any exception, it ends
	 * the watch
	 */
	void onEntry(LogEntry<T> entry, String position) throws IOException;

}
