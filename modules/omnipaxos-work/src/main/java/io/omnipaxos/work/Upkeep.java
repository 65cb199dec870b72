package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.RunCommand.Pause;
import io.omnipaxos.work.WorkerCommand.Limit;
import io.omnipaxos.work.WorkerCommand.LimitKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a worker does every second. None of it waits for the cluster. */
final class Upkeep {

	private static final Logger logger = LoggerFactory.getLogger(Upkeep.class);

	/** Results must not wait for the reports of thousands of slow steps. */
	private static final int MAX_REPORTS = 200;

	private static final int MAX_SHARED = 2000;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final long worker;

	private final RunThreads runs;

	private final Reprieves reprieves;

	private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

	Upkeep(Replicated<WorkTable> table, Setup setup, long worker, RunThreads runs) {
		this.table = table;
		this.setup = setup;
		this.worker = worker;
		this.runs = runs;
		this.reprieves = new Reprieves(table, setup, worker);
	}

	/** Sets the limits of the methods of this node. */
	static CompletableFuture<Void> setLimits(Replicated<WorkTable> table, Setup setup) {
		List<Limit> own = setup.offered().values().stream().map(setup.limits::limit).toList();
		return table.read((works) -> own.stream().filter((limit) -> !limit.isSetIn(works)).toList())
			.thenCompose((changed) -> CompletableFuture
				.allOf(changed.stream().map(table::submit).toArray(CompletableFuture<?>[]::new)))
			.thenCompose((set) -> limitKeys(table, setup));
	}

	private static CompletableFuture<Void> limitKeys(Replicated<WorkTable> table, Setup setup) {
		List<LimitKeys> own = setup.offered().values().stream().map(setup.limits::keyLimit).toList();
		return table.readLocal((works) -> own.stream().filter((limit) -> !works.keyLimits.has(limit)).toList())
			.thenCompose((changed) -> CompletableFuture
				.allOf(changed.stream().map(table::submit).toArray(CompletableFuture<?>[]::new)));
	}

	/** Does it, unless the previous turn is not over. */
	void run() {
		if (!this.last.isDone()) {
			return;
		}
		this.runs.explainQueues();
		List<CompletableFuture<?>> tasks = new ArrayList<>();
		tasks.add(noticeCancellations());
		tasks.add(share());
		tasks.add(reportBacklog());
		tasks.add(this.table.readLocal((works) -> works.history().activity.permits.reclaim(works, System.nanoTime())));
		tasks.add(throttle());
		tasks.add(this.reprieves.update());
		tasks.add(this.setup.format().tick());
		tasks.add(this.setup.room().tick(this.setup.lookups().hasTable));
		tasks.add(this.setup.lookups().tick());
		this.setup.timetables.values().forEach((timetable) -> tasks.add(timetable.startDue(this.table, this.worker)));
		this.setup.runs.values()
			.stream()
			.flatMap((run) -> run.attempts.stream())
			.takeWhile((attempt) -> tasks.size() < MAX_REPORTS)
			.forEach((attempt) -> attempt.report((command) -> tasks.add(this.table.submit(command))));
		this.last = CompletableFuture.allOf(tasks.toArray(CompletableFuture<?>[]::new))
			.whenComplete((nothing, failure) -> {
				if (failure != null) {
					logger.debug("The cluster does not answer at the moment", failure);
				}
			});
	}

	private CompletableFuture<?> reportBacklog() {
		List<Ticket> first = this.runs.queued(1);
		return this.table
			.readLocal((works) -> Optional.of(BacklogReport.of(works, this.worker, first, this.setup.runs.values()))
				.filter((report) -> report.isNeeded(works)))
			.thenCompose((report) -> report.isPresent() ? this.table.submit(report.get().command())
					: CompletableFuture.completedFuture(null));
	}

	private CompletableFuture<?> throttle() {
		return this.table.readLocal((works) -> works.history().activity.permits.congested(works, this.runs::waiting))
			.thenCompose((methods) -> CompletableFuture.allOf(methods.stream()
				.map((method) -> this.table.submit(new WorkerCommand.Throttle(method)))
				.toArray(CompletableFuture<?>[]::new)));
	}

	/** Steps with a timeout are interrupted when their work is cancelled. */
	private CompletableFuture<?> noticeCancellations() {
		List<Journal> timed = this.setup.runs.values()
			.stream()
			.filter((run) -> !run.cancelled.isDone() && run.attempts.stream().anyMatch(Attempt::hasTimeout))
			.toList();
		if (timed.isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.table.readLocal((works) -> timed.stream().filter((run) -> {
			Work work = works.works().get(run.work.id());
			return work != null && work.cancelling;
		}).toList()).thenAccept((cancelled) -> cancelled.forEach(Journal::cancel));
	}

	/** Gives back works that wait for a thread while other nodes have free ones. */
	private CompletableFuture<?> share() {
		List<Ticket> queued = this.runs.queued(MAX_SHARED);
		if (queued.isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.table.readLocal((works) -> surplus(works, queued))
			.thenCompose((surplus) -> CompletableFuture.allOf(surplus.stream()
				.filter(this.runs::withdraw)
				.map(this::giveBack)
				.toArray(CompletableFuture<?>[]::new)));
	}

	private CompletableFuture<?> giveBack(Ticket run) {
		Command<WorkTable, ?> again = new Pause(run.id(), run.turn(), true, true);
		return CompletableFuture.completedFuture(again)
			.thenCompose(this.table::submit)
			.whenComplete((next, failure) -> this.runs.end(run, failure));
	}

	private List<Ticket> surplus(WorkTable works, List<Ticket> queued) {
		Map<Long, Integer> loads = new HashMap<>();
		works.workers().forEach((number, other) -> {
			if (number == this.worker || other.works().size() < this.setup.threads.atOnce()) {
				loads.put(number, other.works().size());
			}
		});
		List<Ticket> surplus = new ArrayList<>();
		for (Ticket run : queued) {
			Work work = works.work(run.id(), run.turn());
			// A pause would reset the count of its crashes.
			if (work != null && (work.starts == null || work.starts.isEmpty())) {
				works.workers()
					.entrySet()
					.stream()
					// The table would return it to this worker instead.
					.filter((other) -> other.getKey() != work.failedAt)
					.filter((other) -> other.getValue().methods().contains(work.method) && loads
						.getOrDefault(other.getKey(), Integer.MAX_VALUE) < loads.getOrDefault(this.worker, 0) - 1)
					.findFirst()
					.ifPresent((other) -> {
						loads.merge(other.getKey(), 1, Integer::sum);
						loads.merge(this.worker, -1, Integer::sum);
						surplus.add(run);
					});
			}
		}
		return surplus;
	}

}
