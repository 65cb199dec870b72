package io.omnipaxos.work.internal.worker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.data.Outcome;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.UserCommand.Retry;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * Lets a worker with room take the jobs that have failed there, when they have waited too
 * long for the others. The state keeps them away from it until a {@link Retry}. Workflows
 * are left alone, because that command would also accept a changed path of their steps.
 * <p>
 * This worker may be broken. So unless it has completed a work of the method meanwhile,
 * it only takes one at a time, and only while the others take none. For one thread at a
 * time.
 */
final class StalledRetries {

	/** The wait after the first failure, which each further one doubles. */
	private static final long FIRST_WAIT_MILLIS = 5000;

	private static final int MAX_DOUBLINGS = 4;

	private static final int AT_ONCE = 100;

	private final Runs runs;

	private final long worker;

	private final Map<String, Observed> methods = new HashMap<>();

	StalledRetries(Runs runs, long worker) {
		this.runs = runs;
		this.worker = worker;
	}

	/**
	 * Called every second. A retry must not rely on an old state, because it would revive
	 * a work that has failed.
	 */
	CompletableFuture<Void> tick(Replicated<WorkTable> table) {
		return table.readLocal(this::find)
			.thenCompose((ids) -> ids.isEmpty() ? CompletableFuture.completedFuture(ids) : table.read(this::find))
			.thenCompose((ids) -> CompletableFuture
				.allOf(ids.stream().map(Retry::new).map(table::submit).toArray(CompletableFuture<?>[]::new)));
	}

	private List<String> find(WorkTable works) {
		return this.runs.setup.offered()
			.keySet()
			.stream()
			.filter(works::isJob)
			.flatMap((method) -> find(works, method))
			.toList();
	}

	private Stream<String> find(WorkTable works, String method) {
		long now = this.runs.setup.clock.millis();
		Gate gate = works.gates().get(method);
		List<String> waiting = works.queues(method::equals)
			.filter((queue) -> queue.hasRoom(this.worker) && (gate == null || gate.hasVacancy(queue.expected.size())))
			.flatMap((queue) -> queue.failedAt(this.worker))
			.limit(AT_ONCE)
			.toList();
		Observed seen = this.methods.computeIfAbsent(method, (first) -> new Observed());
		seen.update(waiting.isEmpty() ? "" : waiting.get(0), this.runs.outcomes(method, Outcome.DONE).sum(), now);
		List<String> overdue = waiting.stream().filter((id) -> isOverdue(works.work(id), now)).toList();
		return Stream
			.concat(overdue.stream().limit((now - seen.movedAt >= FIRST_WAIT_MILLIS) ? 1 : 0),
					overdue.stream().filter((id) -> works.work(id).since < seen.succeededAt))
			.distinct();
	}

	private static boolean isOverdue(Work work, long now) {
		int failures = work.steps.values()
			.stream()
			.filter((step) -> !step.hasEnded())
			.mapToInt(Step::attempts)
			.reduce(1, Math::max);
		return now - work.since >= (FIRST_WAIT_MILLIS << Math.min(failures - 1, MAX_DOUBLINGS));
	}

	/**
	 * When the retries of a method have last moved, and when this node has last completed
	 * one of its works.
	 */
	private static final class Observed {

		private String first = "";

		private long movedAt;

		private long done;

		private long succeededAt;

		void update(String firstNow, long doneNow, long now) {
			this.movedAt = firstNow.equals(this.first) ? this.movedAt : now;
			this.succeededAt = (doneNow == this.done) ? this.succeededAt : now;
			this.first = firstNow;
			this.done = doneNow;
		}

	}

}
