package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.StateKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a snapshot of a state before its commands have been in the storage for a certain
 * time, however few they are: they may have data that the state no longer has. For one
 * thread.
 * <p>
 * A storage keeps the batch in which a snapshot ends, so a blank entry comes first. Files
 * need two rounds: the first snapshot ends the present segment, and the second deletes
 * it.
 */
public final class Erasure {

	private static final Logger logger = LoggerFactory.getLogger(Erasure.class);

	private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The part of the time that is left for the snapshots themselves. */
	private static final int MARGIN = 10;

	/**
	 * Commands from this last part of the time may leave their results in the snapshot,
	 * and count for the next one, too.
	 */
	private static final int RECENT = 12;

	private static final long NEVER = Long.MAX_VALUE;

	private final ReplicatedLog<?> log;

	private final StateKeeper<?, ?> keeper;

	private final long withinMillis;

	private final int rounds;

	private final BooleanSupplier responsible;

	/** Time of the oldest command that may be in the storage. */
	private long since = NEVER;

	private long firstChange;

	private long lastChange;

	private int stepsLeft;

	private long stepAt = System.nanoTime();

	private CompletableFuture<?> step = CompletableFuture.completedFuture(null);

	/**
	 * Creates the erasure of a log.
	 * @param inMemory whether the storage of this node is
	 * @param responsible whether this node takes the snapshots of that storage
	 */
	public Erasure(ReplicatedLog<?> log, StateKeeper<?, ?> keeper, Duration within, boolean inMemory,
			BooleanSupplier responsible) {
		this.log = log;
		this.keeper = keeper;
		this.withinMillis = TimeUnit.MILLISECONDS.convert(within);
		this.rounds = inMemory ? 1 : 2;
		this.responsible = responsible;
		keeper.keepResults(Duration.ofMillis(this.withinMillis / RECENT));
	}

	public void tick() {
		long now = System.nanoTime();
		if (!this.step.isDone()) {
			this.stepAt = now + STEP_NANOS;
		}
		else if (now - this.stepAt >= 0) {
			this.stepAt = now + STEP_NANOS;
			StateKeeper.Progress progress = this.keeper.progress();
			if (progress != null) {
				plan(progress);
				takeStep();
			}
		}
	}

	private void plan(StateKeeper.Progress progress) {
		long period = this.withinMillis - this.withinMillis / MARGIN;
		if (this.step.isCompletedExceptionally()) {
			this.step = CompletableFuture.completedFuture(null);
			this.stepsLeft = 0;
			this.since = progress.now() - period + this.withinMillis / MARGIN / 2;
		}
		if (progress.firstChange() != this.firstChange) {
			this.since = Math.min(this.since, progress.firstChange());
		}
		if (progress.lastChange() != this.lastChange) {
			this.since = Math.min(this.since, progress.now());
		}
		this.firstChange = progress.firstChange();
		this.lastChange = progress.lastChange();
		if (this.stepsLeft == 0 && progress.now() - period >= this.since && this.responsible.getAsBoolean()) {
			this.stepsLeft = 2 * this.rounds;
			this.since = (progress.now() - this.lastChange <= this.withinMillis / RECENT) ? progress.now() : NEVER;
		}
	}

	private void takeStep() {
		if (this.stepsLeft > 0) {
			CompletableFuture<?> next = (this.stepsLeft-- % 2 == 0) ? this.keeper.appendBlank()
					: this.log.snapshot(true);
			this.step = next.whenComplete((done, failure) -> {
				if (failure != null && !(failure instanceof ReplicaStoppedException)) {
					logger.warn("Log {} keeps old commands, because its snapshot has failed. It is tried again: {}",
							this.log.name(), failure.toString());
				}
			});
		}
	}

}
