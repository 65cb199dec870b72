package io.omnipaxos.simulation.internal.work;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateStatus.Condition;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import org.jspecify.annotations.Nullable;

/** A process that runs works. A lock shows whether it has kept the lease of its node. */
final class Place {

	private final SimulatedProcess process;

	private final OmniPaxosNode node;

	private final ClusterLocks locks;

	private @Nullable ClusterLock lock;

	private boolean stopping;

	Place(SimulatedProcess process, OmniPaxosNode node, ClusterLocks locks) {
		this.process = process;
		this.node = node;
		this.locks = locks;
		take();
	}

	private void take() {
		this.locks.lock("place " + this.process.hashCode()).thenAccept((taken) -> {
			this.lock = taken;
			taken.lost().thenRun(this::take);
		});
	}

	void stop() {
		this.stopping = true;
	}

	/**
	 * Returns a number that changes when other nodes may continue the works of this one,
	 * or -1 if they may now.
	 */
	long session() {
		ClusterLock held = this.lock;
		return (held != null && !this.stopping && this.process.isAlive() && this.process.ask(held::isHeld)
				&& isUsable()) ? held.token() : -1;
	}

	private boolean isUsable() {
		return Replicated.allOn(this.node)
			.stream()
			.allMatch((state) -> state.status().condition() == Condition.RUNNING);
	}

	@Override
	public String toString() {
		return this.process.name();
	}

}
