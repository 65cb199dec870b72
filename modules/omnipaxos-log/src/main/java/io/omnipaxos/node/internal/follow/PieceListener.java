package io.omnipaxos.node.internal.follow;

import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.Subscription;

/**
 * A listener that prefers to answer its own callers for several entries at once, and that
 * reads a snapshot in pieces, because it may not fit into the heap.
 *
 * @param <T> type of the entries
 */
public interface PieceListener<T> extends LogListener<T> {

	/**
	 * Called first, because there may be no entries for a long time, and the caller of
	 * {@code follow} may not have the subscription yet. The thread that starts the
	 * subscription calls it, so when a node starts, the log has not grown yet.
	 */
	void begin(Subscription own);

	/**
	 * Called when the listener has received all entries that are available, or as many as
	 * it accepts. Called on the thread that passes the entries.
	 * @param next index of its next entry
	 */
	void pieceTaken(long next);

	/**
	 * Returns whether a caller waits for the listener's next step. Otherwise entries are
	 * passed up to a millisecond later and several at a time, as waking the thread for
	 * each one takes longer than to process it. Any thread may ask.
	 */
	boolean isAwaited();

	/**
	 * Receives a snapshot in place of the entries that it contains, and reads it. If that
	 * fails, the stream knows whether the storage was the cause.
	 */
	void onSnapshot(SnapshotInput snapshot);

}
