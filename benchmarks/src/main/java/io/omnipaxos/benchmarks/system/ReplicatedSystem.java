package io.omnipaxos.benchmarks.system;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A node of a system that replicates a log, in its own process.
 */
public interface ReplicatedSystem extends AutoCloseable {

	/** Returns whether this node is the leader, so that it does not forward appends. */
	boolean leads();

	/**
	 * Appends an entry. Often called by the thread that has just completed another
	 * append, and only on the leader unless {@link SystemKind#servesAtAllNodes()}.
	 * @param entry entry, which the caller does not change afterwards
	 * @param completion called when the entry is decided and applied
	 */
	void append(byte[] entry, Completion completion);

	/**
	 * Reads a value linearizably, if {@link SystemKind#reads() the system can}.
	 * @param completion called with the answer
	 */
	default void read(Completion completion) {
		throw new UnsupportedOperationException("This system has no state to read");
	}

	/**
	 * Returns the number of entries that this node has decided, if the system reports it.
	 */
	default long decided() {
		throw new UnsupportedOperationException("This system does not report its decided entries");
	}

	/**
	 * Changes the members in the system's own way. Called on the leader. All new members
	 * are already running, unless {@link SystemKind#addsBeforeStart() the system}
	 * requires that they are added first.
	 * @param members pids of the new members
	 * @return completes when the system reports that the change is done
	 */
	default CompletableFuture<?> changeMembers(List<Integer> members) {
		throw new UnsupportedOperationException("Changing the members of this system is not supported here");
	}

	/** Stops this node. */
	@Override
	void close() throws IOException;

}
