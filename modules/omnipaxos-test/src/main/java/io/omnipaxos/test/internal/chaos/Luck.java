package io.omnipaxos.test.internal.chaos;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Fate;

/** A random decision that differs from the default. */
sealed interface Luck {

	/**
	 * Fate of a message.
	 *
	 * @param from sender
	 * @param to receiver
	 * @param number number of messages sent in this direction before
	 * @param fate result
	 */
	record OfMessage(NodeId from, NodeId to, long number, Fate fate) implements Luck {
	}

	/**
	 * Duration of a disk operation.
	 *
	 * @param node node with the disk
	 * @param number number of operations on the disk before
	 * @param delay units of time
	 */
	record OfDisk(NodeId node, long number, int delay) implements Luck {
	}

}
