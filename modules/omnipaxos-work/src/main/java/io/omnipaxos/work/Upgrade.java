package io.omnipaxos.work;

import java.util.function.BooleanSupplier;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.release.Release;

/**
 * Decides whether this node may submit commands at which one of 0.0.5 would stop.
 * Thread-safe.
 */
final class Upgrade {

	static final String PENDING = "%s waits until no instance of OmniPaxos 0.0.5 is left";

	private final BooleanSupplier complete;

	private volatile boolean used;

	/**
	 * Creates one.
	 * @param complete tells whether all nodes are known to be upgraded. That is not known
	 * for a moment whenever one connects
	 */
	Upgrade(BooleanSupplier complete) {
		this.complete = complete;
	}

	static Upgrade of(ReplicatedLog<?> log) {
		return new Upgrade(() -> Release.lowest(log) >= Release.V0_1_0);
	}

	/**
	 * Only ask if such a command is needed. After the first one, there is no way back, so
	 * the answer stays.
	 */
	boolean allowsNewCommands() {
		if (!this.used && this.complete.getAsBoolean()) {
			this.used = true;
		}
		return this.used;
	}

}
