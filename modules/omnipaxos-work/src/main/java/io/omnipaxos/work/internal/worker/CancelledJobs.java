package io.omnipaxos.work.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Attempt;
import io.omnipaxos.work.internal.run.Journal;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Unwind;
import io.omnipaxos.work.internal.state.Children;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.Stuck;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand.Declare;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the cancelled jobs of a worker: a queued one without a place, and a running one by
 * an interrupt after its grace period, or without its thread if it still runs a second
 * later. A job that must not overlap with the next one only loses its slot then, unless
 * it is cancelled again. For one thread at a time.
 */
final class CancelledJobs {

	/** A job that ends within this time is done. */
	private static final Duration GRACE = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(CancelledJobs.class);

	private static final int MAX_THREADS = 200;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Runs runs;

	private final long worker;

	private final RunThreads threads;

	private final Consumer<Ticket> runner;

	/** The jobs that a thread of this class is ending. */
	private final Set<Ticket> ending = ConcurrentHashMap.newKeySet();

	/** The jobs that have lost their slots, and keep their keys. */
	private final Set<Ticket> detached = ConcurrentHashMap.newKeySet();

	/** When the grace period of each job ends, in milliseconds. */
	private Map<Ticket, Long> deadlines = Map.of();

	private volatile boolean declared;

	private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

	CancelledJobs(Replicated<WorkTable> table, Runs runs, long worker, RunThreads threads, Consumer<Ticket> runner) {
		this.table = table;
		this.runs = runs;
		this.setup = runs.setup;
		this.worker = worker;
		this.threads = threads;
		this.runner = runner;
	}

	/** Is called every second, and does not wait. */
	void tick() {
		if (this.last.isDone()) {
			this.last = this.table.readLocal((works) -> {
				count(works);
				return find(works);
			}).thenAccept(this::endAll).thenCompose((ended) -> declare());
		}
	}

	/**
	 * Lets the table end the jobs that no worker gets. Only once, because another release
	 * may disagree.
	 */
	private CompletableFuture<?> declare() {
		if (this.declared) {
			return CompletableFuture.completedFuture(null);
		}
		Declare own = new Declare(methods(true), methods(false));
		return this.table.readLocal((works) -> {
			this.declared = own.isKnownTo(works);
			return !this.declared;
		})
			.thenCompose((needed) -> needed ? this.table.submit(own).thenRun(() -> this.declared = true)
					: CompletableFuture.<Void>completedFuture(null));
	}

	private Set<String> methods(boolean jobs) {
		return this.setup.methods.values()
			.stream()
			.filter((method) -> (method.job() != null) == jobs)
			.map(BeanMethod::name)
			.collect(Collectors.toSet());
	}

	private void count(WorkTable works) {
		works.history().activity.uncounted.take(this.worker)
			.forEach((end, jobs) -> this.runs.outcomes(end.method(), end.outcome()).add(jobs));
	}

	private List<Cancelled> find(WorkTable works) {
		Worker own = works.workers().get(this.worker);
		List<Cancelled> found = new ArrayList<>();
		for (String id : (own != null) ? own.works() : Set.<String>of()) {
			Work work = works.work(id);
			if (work.cancelling && this.setup.method(work.method).job() != null) {
				Work parent = Children.parent(works, work);
				boolean forced = work.cancelledAgain || (parent != null && parent.cancelledAgain);
				found.add(new Cancelled(Ticket.of(id, work), parent != null && parent.cancelling,
						works.isExclusive(work) && !forced));
			}
		}
		return found;
	}

	private void endAll(List<Cancelled> jobs) {
		long now = this.setup.clock.millis();
		Map<Ticket, Long> next = new HashMap<>();
		for (Cancelled job : jobs) {
			long deadline = this.deadlines.getOrDefault(job.ticket(), now + GRACE.toMillis());
			next.put(job.ticket(), deadline);
			Journal run = this.runs.inProgress.get(job.ticket().id());
			if (run != null) {
				endRunning(job, run, now - deadline);
			}
			else {
				endQueued(job.ticket(), now >= deadline);
			}
		}
		this.deadlines = next;
		this.detached.retainAll(next.keySet());
	}

	private void endRunning(Cancelled job, Journal run, long lateMillis) {
		run.cancel();
		if (lateMillis < 0 || run.attempts.stream().anyMatch(Attempt::interrupt)) {
			return;
		}
		// The compensations of a parent should not overtake its child.
		boolean patient = job.withParent() && lateMillis < Stuck.OVERDUE.toMillis();
		if (patient || !isStalled(run)) {
			return;
		}
		Ticket ticket = job.ticket();
		boolean keepsKey = job.exclusive() && run.hasCalled;
		if (!(keepsKey && this.detached.contains(ticket)) && begin(ticket)) {
			Runnable task = keepsKey ? () -> detach(ticket, run) : () -> giveUp(ticket, run);
			this.setup.threads.startUrgent(() -> end(ticket, task));
		}
	}

	/**
	 * Returns whether a run is in its job, or still waits to begin it. Any other run is
	 * storing an outcome, or asks the database for one.
	 */
	private static boolean isStalled(Journal run) {
		return !run.attempts.isEmpty() || (!run.hasCalled && !run.crashes.mayHaveCommitted());
	}

	/** The run ends the job when its code has returned, or has timed out. */
	private void detach(Ticket ticket, Journal run) {
		logger.warn("The cancelled job '{}' has ignored its interrupt, and the next job waits until it returns. To let"
				+ " them overlap, cancel it again", run.work.label());
		run.attempts.forEach(Attempt::giveUp);
		if (run.turn == ticket.turn()) {
			this.threads.detach(ticket);
		}
		this.detached.add(ticket);
	}

	/** The next turn ends the job, and whatever this thread reports is then ignored. */
	private void giveUp(Ticket ticket, Journal run) {
		for (Attempt attempt : run.attempts) {
			logger.warn(
					"The cancelled job '{}' has ignored its interrupt. Its thread keeps running, but no longer counts",
					run.work.label());
			attempt.giveUp();
		}
		run.host.tell(new RunCommand.Pause(ticket.id(), run.turn, true, true));
		this.runs.inProgress.remove(ticket.id(), run);
		this.runs.queued.remove(run);
		if (run.turn == ticket.turn()) {
			this.threads.finish(ticket);
		}
	}

	/**
	 * Such a run needs no place, because it does not call the job.
	 * @param late whether a run that can't be withdrawn must be waiting for another one.
	 * Before, it may have begun without knowing of the cancellation
	 */
	private void endQueued(Ticket ticket, boolean late) {
		if (!begin(ticket)) {
			return;
		}
		if (this.threads.withdraw(ticket)) {
			this.threads.end(ticket, null);
		}
		else if (!late) {
			this.ending.remove(ticket);
			return;
		}
		this.setup.threads.startUrgent(() -> end(ticket, () -> this.runner.accept(ticket)));
	}

	private boolean begin(Ticket ticket) {
		return this.ending.size() < MAX_THREADS && this.ending.add(ticket);
	}

	private void end(Ticket ticket, Runnable task) {
		try {
			task.run();
		}
		catch (Unwind | RuntimeException ex) {
			logger.debug("A cancelled job can't be ended at the moment", ex);
		}
		finally {
			this.ending.remove(ticket);
		}
	}

	/**
	 * A cancelled job of this worker.
	 *
	 * @param withParent whether its parent is being undone
	 * @param exclusive whether the next job has to wait until its code has returned
	 */
	private record Cancelled(Ticket ticket, boolean withParent, boolean exclusive) {
	}

}
