package io.omnipaxos.test.internal.simulation;

import io.omnipaxos.core.model.NodeId;

/**
 * Makes all random decisions of a simulation.
 */
public interface Chance {

	/**
	 * Decides what happens to a message.
	 * @param from sender
	 * @param to receiver
	 * @param number number of messages sent in this direction before
	 * @param faults faults of the link
	 * @return fate of the message
	 */
	Fate message(NodeId from, NodeId to, long number, LinkFaults faults);

	/**
	 * Decides how long a disk operation takes.
	 * @param node node with the disk
	 * @param number number of operations on the disk before
	 * @param faults faults of the disk
	 * @return units of time
	 */
	int disk(NodeId node, long number, DiskFaults faults);

}
