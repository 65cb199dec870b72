package io.omnipaxos.node.internal.log;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * Receives entries as soon as they are decided, on the replica's thread, which it must
 * not block.
 */
public interface DecidedTap {

	/**
	 * Entries are decided.
	 * @param from index of the first
	 * @param entries entries
	 * @param bytes their size
	 */
	void decided(long from, List<Entry> entries, long bytes);

	/** The log is decided up to an index, by a snapshot. */
	void decided(long index);

	/** The log has ended, and gets no more entries in this configuration. */
	void sealed(long length);

	/** Nothing more will be decided on this node. */
	void stopped(ReplicaStoppedException reason);

	/**
	 * Waits until this has ended, up to a timeout: a listener may hang, and the callers
	 * that wait for it then get an error. This is the last call, and the only one that
	 * may take long.
	 */
	void close();

}
