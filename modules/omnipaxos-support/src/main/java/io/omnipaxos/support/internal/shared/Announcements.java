package io.omnipaxos.support.internal.shared;

import java.util.Set;

import io.omnipaxos.core.model.NodeId;

/**
 * Tells other instances that a {@link SharedStorage} has something new. An announcement
 * may be lost, so it only saves time. It uses the connection of that storage, and fails
 * like it.
 */
public interface Announcements {

	/** For a storage that has to be polled. */
	Announcements NONE = new Announcements() {
	};

	/** Tells the instances that listen about everything that this one has committed. */
	default void announce() {
	}

	/**
	 * Has the connection receive announcements, and returns whether it does. Takes
	 * statements only once for each connection.
	 */
	default boolean listen() {
		return false;
	}

	/**
	 * Returns the other instances that have announced something since the last call. Only
	 * for a connection that listens.
	 * @param millis how long to wait if there is no announcement; positive
	 */
	default Set<NodeId> receive(int millis) {
		return Set.of();
	}

}
