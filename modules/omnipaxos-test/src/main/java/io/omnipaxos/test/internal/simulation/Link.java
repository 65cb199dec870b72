package io.omnipaxos.test.internal.simulation;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.message.Message;

/** One direction of a link between two nodes. */
final class Link {

	private final List<Class<? extends Message>> losesNext = new ArrayList<>();

	private LinkFaults faults = LinkFaults.NONE;

	private boolean cut;

	private long sent;

	private long lastArrival;

	boolean isCut() {
		return this.cut;
	}

	void cut(boolean now) {
		this.cut = now;
	}

	LinkFaults faults() {
		return this.faults;
	}

	void faults(LinkFaults now) {
		this.faults = now;
	}

	/** Drops the next message of a kind. */
	void loseNext(Class<? extends Message> kind) {
		this.losesNext.add(kind);
	}

	boolean loses(Message message) {
		return !this.losesNext.isEmpty() && this.losesNext.remove(message.getClass());
	}

	/** Returns the number of messages sent before this one. */
	long count() {
		return this.sent++;
	}

	/** Returns the arrival time of a message that could arrive at {@code earliest}. */
	long arrival(long earliest) {
		if (!this.faults.inOrder()) {
			return earliest;
		}
		this.lastArrival = Math.max(this.lastArrival, earliest);
		return this.lastArrival;
	}

}
