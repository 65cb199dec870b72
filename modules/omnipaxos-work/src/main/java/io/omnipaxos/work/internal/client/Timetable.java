package io.omnipaxos.work.internal.client;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.WorkSchedule;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.data.Turns;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand.Plan;
import io.omnipaxos.work.internal.state.WorkerCommand.Turn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the turns of a method that are due. Every worker with the schedule does so,
 * and the log decides by its time and its {@link Turns}. No command is scheduled ahead,
 * because it would outlive a release that changes or removes the schedule.
 *
 * @param since when this node got the schedule
 */
public record Timetable(Setup setup, Lookups lookups, Admission admission, BeanMethod method, WorkSchedule schedule,
		Instant since) {

	private static final Logger logger = LoggerFactory.getLogger(Timetable.class);

	/** The rest of the {@code Upkeep} must not wait while thousands are made up. */
	private static final int TURNS_AT_ONCE = 100;

	public CompletableFuture<Void> startDue(Replicated<WorkTable> table, long worker) {
		return table.readLocal((works) -> plan(works, worker))
			.thenCompose((plan) -> plan.isPresent()
					? table.submit(plan.get()).thenCompose((planned) -> startTurns(table, TURNS_AT_ONCE))
					: startTurns(table, TURNS_AT_ONCE));
	}

	/**
	 * Returns the command for a new period, if the schedule needs one. The worker that
	 * has joined last also begins one if it has outlived another schedule, such as that
	 * of a canary.
	 */
	private Optional<Plan> plan(WorkTable works, long worker) {
		String name = this.method.name();
		String definition = this.schedule.definition();
		Turns turns = works.turns.getOrDefault(name, new Turns());
		boolean latest = Worker.after(worker, name, works).findAny().isEmpty();
		long from = (latest && position(works).isPresent()) ? this.setup.clock.millis() : this.since.toEpochMilli();
		return turns.position(definition, from).isPresent() ? Optional.empty()
				: Optional.of(new Plan(name, turns.nextPeriod(definition, from), from));
	}

	/**
	 * Each follows the previous one, because a turn that is overtaken would be skipped.
	 */
	private CompletableFuture<Void> startTurns(Replicated<WorkTable> table, int most) {
		return table.readLocal(this::position)
			.thenComposeAsync((position) -> position.isPresent() ? advance(table, position.get())
					: CompletableFuture.completedFuture(false), this.setup.threads.callbacks())
			.thenCompose((moved) -> (moved && most > 1) ? startTurns(table, most - 1)
					: CompletableFuture.completedFuture(null));
	}

	private Optional<Instant> position(WorkTable works) {
		return Optional.ofNullable(works.turns.get(this.method.name()))
			.flatMap((turns) -> turns.position(this.schedule.definition(), this.since.toEpochMilli()));
	}

	private CompletableFuture<Boolean> advance(Replicated<WorkTable> table, Instant position) {
		Instant now = this.setup.clock.instant();
		Instant turn = this.schedule.next().apply(position).orElse(Instant.MAX);
		if (turn.isAfter(now)) {
			return CompletableFuture.completedFuture(false);
		}
		String name = this.method.name();
		Instant oldest = now.minus(this.schedule.catchUp());
		if (!this.admission.admitsTurn(name)) {
			return CompletableFuture.completedFuture(false);
		}
		if (turn.isAfter(oldest)) {
			Start start = new Start(idOf(turn), name, this.method.argument(this.setup.values, turn), null);
			return this.lookups.whileLoaded(start.id(),
					() -> table.submit(new Turn(name, turn.toEpochMilli(), turn.toEpochMilli(), start)));
		}
		return table.submit(new Turn(name, oldest.toEpochMilli(), now.toEpochMilli(), null)).thenApply((skipped) -> {
			if (skipped) {
				logger.warn("The turns of {} from {} to {} are skipped, because they are later than its catchUp of {}",
						name, turn, oldest, this.schedule.catchUp());
			}
			return skipped;
		});
	}

	public String idOf(Instant turn) {
		return this.method.name() + "@" + turn;
	}

}
