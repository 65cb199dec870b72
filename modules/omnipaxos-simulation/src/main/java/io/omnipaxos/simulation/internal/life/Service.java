package io.omnipaxos.simulation.internal.life;

import java.util.List;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;

/**
 * Something that an application runs on all its nodes. One object is used by all
 * processes of a life, so that it can compare what they do.
 */
public interface Service {

	/** Returns the logs that it needs on each node. */
	List<EntryType<?>> logs();

	/**
	 * Begins in a process, before its node starts.
	 * @param release release of the application, starting at 1
	 * @return what ends it in a process that is stopped and not killed
	 */
	Runnable begin(SimulatedProcess process, OmniPaxosNode node, ClusterLocks locks, int release);

	/** Called after the last fault: nothing new has to be begun. */
	void end();

	/**
	 * Returns whether everything that was begun is done.
	 * @throws IllegalStateException if anything went wrong
	 */
	boolean isDone();

}
