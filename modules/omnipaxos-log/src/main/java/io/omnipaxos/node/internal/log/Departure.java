package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.node.ReplicaStoppedException;

/**
 * Prepares a replica for its stop: waits until open requests are answered and another
 * node leads. Hands over the leadership repeatedly, because messages may be lost. For the
 * replica's thread, except for the future.
 */
final class Departure implements Request {

	private final CompletableFuture<Void> ready = new CompletableFuture<>();

	private final Appends appends;

	private final Reads reads;

	private final int retryTicks;

	private int ticksToHandOver;

	private boolean led;

	private boolean deferring;

	Departure(Appends appends, Reads reads, int retryTicks) {
		this.appends = appends;
		this.reads = reads;
		this.retryTicks = retryTicks;
	}

	/** Completes when the replica can stop without an effect on callers. */
	CompletableFuture<Void> ready() {
		return this.ready;
	}

	@Override
	public void applyTo(OmniPaxos core) {
		proceed(core, false);
	}

	@Override
	public void refuse(ReplicaStoppedException reason) {
		this.ready.complete(null);
	}

	void proceed(OmniPaxos core, boolean ticked) {
		if (this.ready.isDone()) {
			return;
		}
		ReplicaStatus status = core.status();
		// Without a leader and a quorum, nothing of this node can be decided.
		boolean alone = !status.connectivity().prepareQuorum() && !status.connectivity().leader();
		boolean leadsOthers = status.role().leads() && status.connectivity().prepareQuorum()
				&& !status.peers().isEmpty();
		this.led |= leadsOthers;
		// The replica follows its successor, so there is one, and it leads.
		boolean succeeded = !this.led || status.role() == Role.FOLLOWING;
		if (status.role() == Role.FOLLOWING && !this.deferring) {
			// It must not take the lead again, even if its priority is the highest.
			this.deferring = true;
			core.setPriority(0);
		}
		boolean answered = this.appends.allAnswered() && !this.reads.hasBarriers();
		if (alone || (succeeded && answered)) {
			this.ready.complete(null);
		}
		else if (leadsOthers) {
			handOver(core, ticked);
		}
	}

	private void handOver(OmniPaxos core, boolean ticked) {
		if (ticked && this.ticksToHandOver > 0) {
			this.ticksToHandOver--;
		}
		if (this.ticksToHandOver == 0) {
			// If no follower can take over yet, one may be able to at the next tick.
			this.ticksToHandOver = core.handOver() ? this.retryTicks : 1;
		}
	}

}
