package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.model.Entry;

/**
 * Waits for what becomes of an entry. Called on the log's thread, or by the one that
 * appends.
 */
public interface PendingAppend {

	/** Returns the bytes that it takes of the {@link AppendBudget}. */
	int size();

	/**
	 * The entry is decided.
	 * @param index index of the entry, or -1 if a snapshot covers it and does not tell
	 */
	void decided(long index);

	/** An entry is decided under the id of this one: itself, but for a stop-sign. */
	default void decided(long index, Entry entry) {
		decided(index);
	}

	void failed(RuntimeException reason);

}
