package io.omnipaxos.work.internal.worker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Attempt;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.state.BacklogReport;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a worker does every second. None of it waits for the cluster. */
final class Upkeep {

	private static final Logger logger = LoggerFactory.getLogger(Upkeep.class);

	/** Results must not wait for the reports of thousands of slow steps. */
	private static final int MAX_REPORTS = 200;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Runs runs;

	private final Chores chores;

	private final long worker;

	private final RunThreads threads;

	private final OwnLimits limits;

	private final StalledRetries retries;

	private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

	Upkeep(Replicated<WorkTable> table, Runs runs, Chores chores, long worker, RunThreads threads, OwnLimits limits) {
		this.table = table;
		this.runs = runs;
		this.chores = chores;
		this.setup = runs.setup;
		this.worker = worker;
		this.threads = threads;
		this.limits = limits;
		this.retries = new StalledRetries(runs, worker);
	}

	/** Does it, unless the previous turn is not over. */
	void run() {
		if (!this.last.isDone()) {
			return;
		}
		List<CompletableFuture<?>> tasks = new ArrayList<>();
		tasks.add(noticeCancellations());
		tasks.add(explainQueues());
		tasks.add(reportBacklog());
		tasks.add(this.limits.restore(this.worker));
		tasks.add(this.retries.tick(this.table));
		tasks.add(this.chores.tick(this.worker));
		this.runs.inProgress.values()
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

	private CompletableFuture<?> explainQueues() {
		return this.table
			.readLocal((works) -> this.setup.offered()
				.keySet()
				.stream()
				.filter((method) -> works.hasQueued(method::equals) && works.isOpen(method))
				.toList())
			.thenAccept((queued) -> this.threads.explainQueues(queued::contains));
	}

	private CompletableFuture<?> reportBacklog() {
		List<Ticket> first = this.threads.queued(1);
		return this.table
			.readLocal((works) -> Optional.of(backlog(works, first, this.runs.inProgress.values()))
				.filter((report) -> report.isNeeded(works)))
			.thenCompose((report) -> report.isPresent() ? this.table.submit(report.get().command())
					: CompletableFuture.completedFuture(null));
	}

	/**
	 * Describes this node.
	 * @param first the first run of each method that waits for a thread
	 * @param runs those that have one
	 */
	private BacklogReport backlog(WorkTable table, List<Ticket> first, Collection<Journal> runs) {
		Map<String, Long> since = new HashMap<>();
		Map<String, Integer> running = new HashMap<>();
		first.forEach((ticket) -> since.put(ticket.method(), ticket.since()));
		for (Journal run : runs) {
			Work work = table.work(run.work.id(), run.turn);
			if (work != null && run.isQueued()) {
				since.merge(work.method, Math.max(work.since, run.stepReached), Math::min);
			}
			else if (work != null && !table.overdue().containsKey(run.work.id())) {
				running.merge(work.method, 1, Integer::sum);
			}
		}
		Map<String, BacklogReport.Backlog> methods = new TreeMap<>();
		since.forEach((method, time) -> methods.put(method,
				new BacklogReport.Backlog(running.getOrDefault(method, 0), time)));
		return new BacklogReport(this.worker, methods);
	}

	/**
	 * When its work is cancelled, a step with a timeout is interrupted, and one that
	 * waits for a connection does not begin. The caller can only tell a run that has
	 * already begun on its own node.
	 */
	private CompletableFuture<?> noticeCancellations() {
		List<Journal> waiting = this.runs.inProgress.values()
			.stream()
			.filter((run) -> !run.cancelled.isDone())
			.filter((run) -> run.isQueued() || run.attempts.stream().anyMatch(Attempt::hasTimeout))
			.toList();
		if (waiting.isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.table.readLocal((works) -> waiting.stream().filter((run) -> {
			Work work = works.works().get(run.work.id());
			return work != null && work.cancelling;
		}).toList()).thenAccept((cancelled) -> cancelled.forEach(Journal::cancel));
	}

}
