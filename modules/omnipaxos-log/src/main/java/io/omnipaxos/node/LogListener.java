package io.omnipaxos.node;

import io.omnipaxos.core.LogEntry;

/**
 * Receives decided entries in the order of the log.
 *
 * @param <T> type of the entries
 */
@FunctionalInterface
public interface LogListener<T> {

	/**
	 * Receives the next decided entry: {@link LogEntry.Decided} or
	 * {@link LogEntry.StopSign}. If the node no longer has single entries, it receives a
	 * {@link LogEntry.Snapshotted} or {@link LogEntry.Trimmed}. A snapshot contains
	 * everything from its base on, and replaces what the listener has derived from those
	 * entries before. It may arrive at any time, because a node that lags behind receives
	 * one from its peers. A change of the members while the log keeps running is not
	 * passed to listeners.
	 * @param entry next entry; an exception of the listener ends the subscription
	 */
	void onEntry(LogEntry<T> entry);

}
