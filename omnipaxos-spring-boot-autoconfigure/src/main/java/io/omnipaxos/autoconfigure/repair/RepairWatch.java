package io.omnipaxos.autoconfigure.repair;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;

import io.omnipaxos.autoconfigure.internal.Lookout;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.spring.internal.tables.NodeTables;
import org.jspecify.annotations.Nullable;

/** Drives the repair of a node on a thread of its own, because a look waits for peers. */
final class RepairWatch extends Lookout implements AutoCloseable {

	private final ScheduledExecutorService thread;

	private final SelfRepair repair;

	private final NodeTables tables;

	RepairWatch(ScheduledExecutorService thread, SelfRepair repair, NodeTables tables) {
		super(thread, Duration.ofSeconds(1));
		this.thread = thread;
		this.repair = repair;
		this.tables = tables;
	}

	@Override
	public void start() {
		this.repair.start();
		super.start();
	}

	@Override
	protected void look() {
		this.repair.look();
		// A new storage gets new tables anyway.
		if (this.repair.damage().isEmpty() || this.repair.waiting().isPresent()) {
			this.tables.repair();
		}
	}

	/** Returns what health adds for a log that is up. */
	@Nullable HealthReason reason(ReplicatedLog<?> log) {
		Optional<String> waiting = this.repair.waiting().map("It does not repair itself yet, because %s"::formatted);
		if (this.repair.damage().isPresent()) {
			return new HealthReason(HealthCode.STORAGE_DAMAGED, "The storage of this node is damaged. "
					+ waiting.orElse("It repairs itself, and restarts for that"));
		}
		return waiting.filter((text) -> log.status().learner())
			.map((text) -> new HealthReason(HealthCode.VOTE_LOST, text))
			.orElse(null);
	}

	@Override
	public void close() {
		this.repair.stop();
		this.thread.shutdown();
	}

}
