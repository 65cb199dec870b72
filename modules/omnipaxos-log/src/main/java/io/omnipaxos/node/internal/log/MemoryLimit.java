package io.omnipaxos.node.internal.log;

/** A storage factory that keeps its logs in one in memory. */
public interface MemoryLimit {

	/** Returns the bytes that the entries of all logs may take. */
	long maxBytes();

}
