package io.omnipaxos.node.internal.members;

import java.util.Set;

import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows about a node that votes, or might.
 *
 * @param node node that this is about
 * @param state what it can do now
 * @param disk whether its logs outlast its process
 * @param logs how many of the logs in use its release has
 * @param stranded logs of which it has data, and that other nodes lack
 * @param machine where it runs, or {@code null} if that is not known
 */
record Candidate(NodeId node, State state, boolean disk, int logs, Set<String> stranded, @Nullable String machine) {

	/** Returns whether the next configuration can count on it. */
	boolean decides() {
		return this.state == State.READY || this.state == State.STARTING;
	}

	/** Returns whether its vote ends with its process, which is stopping. */
	boolean ends() {
		return this.state == State.STOPPING && !this.disk;
	}

	/** What a node can do now. */
	enum State {

		/** It has the logs, except for what was decided a moment ago. */
		READY,

		/** It has the logs, but its application is still starting, and may fail to. */
		STARTING,

		/** It lacks entries, or has not answered lately. */
		BEHIND,

		/** It is stopping. */
		STOPPING,

		/** A majority of the voters has missed it for too long. It may still return. */
		AWAY

	}

}
