package io.omnipaxos.node.internal.server;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.node.internal.log.Replica;

/**
 * Leaves the leadership of one log to other nodes as long as one of them can lead. If the
 * successor reaches no quorum, this node has to lead again. Writes pause at every attempt
 * to hand over, so the wait before the next one doubles each time. For the thread of the
 * ticks.
 */
final class Retreat {

	/**
	 * The longest wait, as a multiple of the first: about a minute with default settings.
	 */
	private static final int LONGEST = 1 << 10;

	private final Replica replica;

	private final int firstWait;

	private long wait;

	private long untilNext;

	Retreat(Replica replica, int firstWait) {
		this.replica = replica;
		this.firstWait = firstWait;
		this.wait = firstWait;
	}

	void tick() {
		if (this.untilNext > 0) {
			this.untilNext--;
			return;
		}
		if (this.replica.view().status().role().leads()) {
			this.replica.command(OmniPaxos::handOver);
			this.wait = Math.min(2 * this.wait, (long) LONGEST * this.firstWait);
		}
		else {
			// It must not take the lead again, even if its priority is the highest.
			this.replica.command((core) -> core.setPriority(0));
		}
		this.untilNext = this.wait;
	}

}
