package io.omnipaxos.node.state;

import java.util.List;

import io.omnipaxos.node.FollowOptions;

/**
 * Receives the events of a state in order, on its own thread, which it may block.
 *
 * @param <E> type of the events
 */
@FunctionalInterface
public interface EventsListener<E> {

	/**
	 * Receives the next events. The further the listener is behind, the larger the batch.
	 * Events of one command are always in the same batch.
	 * @param events events, at least one. They are passed again after an exception, if
	 * the listener is {@linkplain FollowOptions#retrying() retried}, and after a restart
	 * @param next index to continue from after a restart
	 */
	void onEvents(List<Event<E>> events, long next);

	/**
	 * Returns where to continue. Called before the listener receives events, and after it
	 * has processed some. A listener that stores its position outside of the cluster
	 * returns that, because other nodes or a restored backup may have changed it.
	 * @param next index of the next command whose events follow, or negative to request
	 * the initial position
	 * @return that index, or an earlier or later one
	 */
	default long from(long next) {
		return next;
	}

	/**
	 * Called if the listener is so far behind that it has missed events, or to request
	 * the initial index. By default, it throws an exception, and the listener receives no
	 * more events.
	 * @param first first index from which all events are available
	 * @return index to continue from: {@code first} to skip the missing events, or a
	 * later index, such as that of a {@linkplain Replicated#copy() copy of the state}
	 * that replaces them
	 */
	default long onMissed(long first) {
		throw new IllegalStateException(
				"The listener has missed events: the state has all events only from index %s on".formatted(first));
	}

}
