package io.omnipaxos.node.internal.place;

import java.util.List;
import java.util.Optional;

import io.omnipaxos.node.ReplicatedLog;

/**
 * The methods of a log with which a projection checks its position, and starts over.
 *
 * @param <T> type of the entries
 */
public interface ProjectedLog<T> extends ReplicatedLog<T> {

	/** Returns a log of a node with these methods. */
	static <T> ProjectedLog<T> of(ReplicatedLog<T> log) {
		return (ProjectedLog<T>) log;
	}

	/**
	 * Identifies a position in this log, and the log that it belongs to.
	 * @param index index of the next entry, at most the decided index
	 */
	LogPlace place(long index);

	/**
	 * Combines entries like a snapshot does, without changing the log.
	 * @param entries consecutive entries of the log
	 * @return the result of the log's snapshotter, or nothing if it has none
	 */
	Optional<Object> fold(List<T> entries);

}
