package io.omnipaxos.node.internal.follow;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.LogListener;

/**
 * Takes from a state what the entries of its log have published. So it receives no
 * entries: the state reports how many it has applied.
 *
 * @param <T> type of the entries
 */
public interface StateFollower<T> extends LogListener<T> {

	/**
	 * Takes the events of all commands before an index, and possibly later ones. Called
	 * with zero first, because there may be no entries for a long time.
	 */
	void takeUntil(long index);

	/**
	 * Returns how many attempts have failed at the current position.
	 * @param before number of earlier failures at the same position
	 * @return number of attempts; zero if the cause is not the listener but something
	 * that it depends on: it is then called again, regardless of its options
	 */
	default int attempts(int before) {
		return before + 1;
	}

	@Override
	default void onEntry(LogEntry<T> applied) {
		takeUntil(((LogEntry.Trimmed<T>) applied).index());
	}

}
