package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.test.internal.MemoryDatabase;
import io.omnipaxos.test.internal.MemoryDatabase.Fault;

/**
 * The database of instances that share their logs, with its delays and faults. It
 * completes a statement although its sender has ended or is paused.
 */
final class SimulatedDatabase {

	private static final Duration USUAL_DELAY = Duration.ofMillis(1);

	private static final Duration USUAL_FLUSH = Duration.ofMillis(10);

	/** A late statement may arrive after snapshots, and after its sender has ended. */
	private static final Duration LATEST = Duration.ofSeconds(20);

	private final SimulatedProcess server;

	private final SplittableRandom random;

	private final MemoryDatabase tables;

	/** A machine that was added twice has to be removed twice. */
	private final List<Object> cutOff = new ArrayList<>();

	private int unsteady;

	private Duration flush = USUAL_FLUSH;

	/**
	 * Creates an empty database.
	 * @param server process that exists as long as the simulation
	 */
	SimulatedDatabase(SimulatedProcess server, SplittableRandom random) {
		this.server = server;
		this.random = random;
		this.tables = new MemoryDatabase(server::currentTimeMillis);
	}

	MemoryDatabase tables() {
		return this.tables;
	}

	/** Returns a transport for a new process on a machine. */
	SharedTransport transport(Object machine, StorageFactory memory) {
		return new SharedTransport(() -> this.tables.connect(new Link(machine)), memory, machine.toString());
	}

	/** Refuses the statements of some machines for a time. */
	void cutOff(Collection<?> machines, Duration lasting) {
		this.cutOff.addAll(machines);
		Deed.sleep(lasting);
		machines.forEach(this.cutOff::remove);
	}

	/** Lets every third statement fail, arrive late or get no answer, for a time. */
	void beUnsteady(Duration lasting) {
		this.unsteady++;
		Deed.sleep(lasting);
		this.unsteady--;
	}

	void slowDown(Duration lasting) {
		this.flush = USUAL_FLUSH.plus(lasting.dividedBy(10));
		Deed.sleep(lasting);
		this.flush = USUAL_FLUSH;
	}

	/**
	 * Continues on a standby, which aborts the statements in progress.
	 * @param lost number of commits that it lacks, zero for a synchronous one
	 */
	void failOver(int lost) {
		this.tables.failOver(Math.max(0, this.tables.commits() - lost));
	}

	private Duration upTo(Duration most) {
		return Duration.ofNanos(this.random.nextLong(most.toNanos()));
	}

	private final class Link implements MemoryDatabase.Link {

		private final SimulatedDatabase database = SimulatedDatabase.this;

		private final Object machine;

		Link(Object machine) {
			this.machine = machine;
		}

		@Override
		public Fault send() {
			await(upTo(USUAL_DELAY), () -> {
			});
			if (this.database.cutOff.contains(this.machine)) {
				throw new StorageUnavailableException("The database can't be reached", null);
			}
			boolean fails = this.database.unsteady > 0 && this.database.random.nextInt(3) == 0;
			Fault fault = fails
					? List.of(Fault.ABORTED, Fault.UNANSWERED, Fault.LATE).get(this.database.random.nextInt(3))
					: Fault.NONE;
			if (fault == Fault.LATE) {
				this.database.server.at(upTo(LATEST.dividedBy(1L << this.database.random.nextInt(12))),
						this.database.tables::runLateStatement);
			}
			return fault;
		}

		@Override
		public void flush(Runnable commit) {
			await(upTo(this.database.flush), commit);
		}

		private void await(Duration delay, Runnable step) {
			CompletableFuture<Void> done = new CompletableFuture<>();
			this.database.server.at(delay, () -> {
				step.run();
				done.complete(null);
			});
			done.join();
		}

	}

}
