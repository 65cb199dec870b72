package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * Something that is to be done on the log's thread. These have an answer:
 * <ul>
 * <li>{@link AppendRequest} appends entries, and {@link StopSignRequest} the
 * stop-sign,</li>
 * <li>{@link ReadRequest} waits for an index, or for a read barrier,</li>
 * <li>{@link CompactionRequest} trims the log, takes a snapshot, or fetches that of
 * another node,</li>
 * <li>{@link Departure} prepares the stop.</li>
 * </ul>
 */
@FunctionalInterface
interface Request {

	/**
	 * Passes this to the protocol, and records what has to be answered later. If the
	 * protocol refuses it, the caller gets an answer immediately; any other exception
	 * stops the replica.
	 */
	void applyTo(OmniPaxos core);

	/** Answers that the replica stopped before this was passed to the protocol. */
	default void refuse(ReplicaStoppedException reason) {
		// Without an answer, there is nothing to refuse.
	}

}
