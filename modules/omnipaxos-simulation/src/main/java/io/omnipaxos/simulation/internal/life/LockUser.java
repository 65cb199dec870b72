package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;

/** Acquires a lock at one node after the other, and does not always release it. */
final class LockUser<S> implements Runnable {

	/**
	 * After {@link #extendTwice}, a lock may be kept for so long if its node is lost:
	 * twice the longest lease, and two minutes, as clocks may differ.
	 */
	static final Duration LONGEST_KEPT = Duration.ofSeconds(140);

	static final String LOCK = "vault";

	private final World<S> world;

	private final Vault vault;

	private final SplittableRandom random;

	private boolean ended;

	LockUser(World<S> world, Vault vault) {
		this.world = world;
		this.vault = vault;
		this.random = world.newRandom();
	}

	void end() {
		this.ended = true;
	}

	@Override
	public void run() {
		while (!this.ended) {
			try {
				use(this.world.member(this.random.nextInt(16)));
			}
			catch (ExecutionException | TimeoutException ex) {
				// Without a lock, there is nothing to check.
			}
			Deed.sleep(Duration.ofMillis(this.random.nextLong(200)));
		}
	}

	private void use(Machine<S> machine) throws ExecutionException, TimeoutException {
		long before = this.vault.latest();
		Duration lease = Duration.ofMillis(this.random.nextLong(100, 10_000));
		Duration atLeast = this.random.nextBoolean() ? lease.dividedBy(2) : Duration.ZERO;
		long keptUntil = this.world.people().now() + atLeast.toNanos();
		SimulatedProcess process = machine.process();
		ClusterLock lock = Client.get(machine.ask((server) -> server.locks().tryLock(LOCK, atLeast, lease)))
			.orElse(null);
		if (lock != null && process != null) {
			this.vault.enter(new Vault.Holder(lock, process), before, keptUntil);
			Server<S> holder = machine.server();
			if (this.random.nextInt(4) == 0) {
				extendTwice(machine, lock, lease);
			}
			Deed.sleep(Duration.ofMillis(this.random.nextLong(2_000)));
			if (this.random.nextInt(4) > 0 && machine.server() == holder) {
				Client.get(machine.ask((server) -> lock.release()));
			}
		}
	}

	/** At once, and so that the last one is shorter: that counts. */
	private void extendTwice(Machine<S> machine, ClusterLock lock, Duration lease)
			throws ExecutionException, TimeoutException {
		long keptUntil = this.world.people().now() + lease.toNanos();
		boolean extended = Client.get(machine.ask((server) -> {
			lock.extend(lease.multipliedBy(2), lease.multipliedBy(2));
			return lock.extend(lease, lease);
		}));
		if (extended) {
			this.vault.keep(keptUntil);
		}
	}

}
