package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;

/**
 * A resource that is protected by a lock. It checks all holders of the lock, including
 * those on machines that were paused, suspended or disconnected afterwards.
 */
final class Vault {

	private final Ledger ledger;

	private final LongSupplier time;

	private final List<Holder> holders = new ArrayList<>();

	private long latest = -1;

	private long keptUntil;

	/**
	 * Creates a vault.
	 * @param time returns the simulated time, in nanoseconds
	 */
	Vault(Ledger ledger, LongSupplier time) {
		this.ledger = ledger;
		this.time = time;
	}

	/** Returns the highest fencing token in an answer. */
	long latest() {
		return this.latest;
	}

	/**
	 * Records a new holder.
	 * @param before highest token that had been answered when it requested the lock
	 * @param keptUntil time before which no other holder is allowed
	 */
	void enter(Holder holder, long before, long keptUntil) {
		ClusterLock lock = holder.lock();
		this.ledger.check(lock.token() > before,
				() -> "%s was granted after token %s had been answered".formatted(lock, before));
		this.ledger.check(this.time.getAsLong() >= this.keptUntil,
				() -> "%s was granted while the lock was to be kept".formatted(lock));
		for (Holder other : this.holders) {
			this.ledger.check(!(other.isHolding() && holder.isHolding()),
					() -> "%s and %s are held at the same time".formatted(other.lock(), lock));
		}
		this.holders.add(holder);
		keep(keptUntil);
		this.latest = Math.max(this.latest, lock.token());
	}

	/** Lets no other in before a time. */
	void keep(long until) {
		this.keptUntil = Math.max(this.keptUntil, until);
	}

	/**
	 * A holder of the lock.
	 *
	 * @param process process that has acquired it
	 */
	record Holder(ClusterLock lock, SimulatedProcess process) {

		boolean isHolding() {
			return this.process.ask(this.lock::isHeld);
		}

	}

}
