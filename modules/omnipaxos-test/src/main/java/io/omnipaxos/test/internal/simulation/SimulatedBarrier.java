package io.omnipaxos.test.internal.simulation;

import java.util.List;

import io.omnipaxos.core.model.NodeId;

/**
 * A read barrier, and its present state.
 */
public final class SimulatedBarrier {

	private final NodeId node;

	private long id = -1;

	private long least = -1;

	private long index = -1;

	private long reachedAt = -1;

	private List<String> seen = List.of();

	private boolean lost;

	SimulatedBarrier(NodeId node) {
		this.node = node;
	}

	/** Returns the node at which it was requested. */
	public NodeId node() {
		return this.node;
	}

	/** Returns its id in the session of its node, or -1 if it has none yet. */
	public long id() {
		return this.id;
	}

	/** Returns the index for which a read has to wait, or -1 if that is not known yet. */
	public long index() {
		return this.index;
	}

	/** Returns whether the node reached it. */
	public boolean isReached() {
		return this.index >= 0;
	}

	/** Returns when the node reached it, in units of time, or -1 if it has not. */
	public long reachedAt() {
		return this.reachedAt;
	}

	/**
	 * Returns what a read that waited for it sees: everything that the node had reported
	 * as decided when it reached the barrier.
	 */
	public List<String> seen() {
		return this.seen;
	}

	/** Returns whether its node has stopped without reaching it. */
	public boolean isLost() {
		return this.lost;
	}

	/** Returns the minimum of its index. */
	long least() {
		return this.least;
	}

	void asked(long number, long completed) {
		this.id = number;
		this.least = completed;
	}

	void reached(long where, long now, List<String> decided) {
		this.index = where;
		this.reachedAt = now;
		this.seen = List.copyOf(decided);
	}

	void lose() {
		this.lost = true;
	}

	@Override
	public String toString() {
		return "barrier %s of %s".formatted(this.id, this.node);
	}

}
