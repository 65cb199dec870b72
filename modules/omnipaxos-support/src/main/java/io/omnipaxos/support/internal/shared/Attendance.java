package io.omnipaxos.support.internal.shared;

import java.util.List;
import java.util.Set;

import io.omnipaxos.core.model.NodeId;

/**
 * Shows which instances are connected to a {@link SharedStorage}. Nothing that is
 * confirmed depends on it. It uses the connection of that storage, and fails like it.
 */
public interface Attendance {

	/** For a storage that can't tell, where only leases end. */
	Attendance NONE = new Attendance() {
	};

	/**
	 * Marks the connection as one of this instance, until it closes. Takes no statement
	 * if it is marked.
	 */
	default void attend() {
	}

	/**
	 * Returns the instances that have no marked connection, although the present
	 * connection has seen one. So a restart of the storage makes none absent.
	 * @param instances those to watch; all others are forgotten
	 */
	default Set<NodeId> absent(List<NodeId> instances) {
		return Set.of();
	}

	/** The connections that an instance has. */
	enum Line {

		LOGS, UPKEEP

	}

}
