package io.omnipaxos.spring.internal;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;

/** The stored position of one projection, as the {@link EmptyStartGuard} sees it. */
public interface PositionWatch {

	/** Returns the log that the projection follows. */
	ReplicatedLog<?> log();

	/**
	 * Compares the position with the log. May wait for the database and the cluster.
	 * @param before result of the previous call, {@link Sign#UNKNOWN} at first
	 */
	Finding check(Finding before);

	/**
	 * Gives up the position if it is that of another cluster, so that the projection
	 * starts over, or is new if it can't.
	 * @return whether it was given up
	 */
	boolean forget();

	/** What a position says about the data of this cluster. */
	sealed interface Finding {

	}

	/** Findings that are no reason to refuse writes. */
	enum Sign implements Finding {

		/** The position or the identity of the log is not known yet. */
		UNKNOWN,

		/** The position names no log, or there is none. Another cluster may write one. */
		NONE,

		/** The position is in this log. */
		OWN

	}

	/**
	 * This node must not take writes.
	 *
	 * @param reason why
	 */
	record Objection(HealthReason reason) implements Finding {

	}

}
