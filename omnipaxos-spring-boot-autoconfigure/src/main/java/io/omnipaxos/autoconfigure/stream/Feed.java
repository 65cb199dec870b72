package io.omnipaxos.autoconfigure.stream;

import java.util.LinkedHashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The clients that wait at a place, and the watch that brings its chunk. The feed then
 * moves on to the next place. For the thread of the hub.
 */
final class Feed {

	final Set<Client> waiting = new LinkedHashSet<>();

	Place place;

	/** Whether the log is known to contain the place. */
	boolean accepted;

	/** Whether no client has waited here since the last tick. */
	boolean unused;

	/** It is {@code null} while the feed waits for room, and after its end. */
	@Nullable FeedWatcher watcher;

	/** The room that its next chunk needs, if that has not fitted. */
	long lacking;

	Feed(Place place) {
		this.place = place;
	}

}
