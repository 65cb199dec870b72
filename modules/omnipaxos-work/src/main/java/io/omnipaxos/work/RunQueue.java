package io.omnipaxos.work;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.omnipaxos.work.internal.FairQueue;
import org.jspecify.annotations.Nullable;

/**
 * Gives each run of a session a new thread, up to a limit that the methods share equally.
 * A run waits for the previous one of its work on this node, which may belong to an
 * earlier session. Thread-safe.
 */
final class RunQueue {

	/** No work has this id. */
	private static final String SUSPECTS = "";

	/** A method gets so many threads although slow steps of others have all the rest. */
	private static final int RESERVE = 8;

	private final Setup setup;

	private final Consumer<Ticket> runner;

	private final BiConsumer<Ticket, Throwable> onFailure;

	/** The ends of all runs that have not ended. */
	private final Map<Ticket, CompletableFuture<Void>> runs = new ConcurrentHashMap<>();

	/** Those that wait for a thread. */
	private final FairQueue<Ticket> queued;

	/**
	 * Those whose thread has not begun: a virtual one may wait for steps that compute.
	 */
	private final Set<Ticket> starting = new LinkedHashSet<>();

	private final JobLimit jobs;

	/** Whether the node stops, so that further runs only give their works back. */
	private boolean leaving;

	private boolean closed;

	RunQueue(Setup setup, Consumer<Ticket> runner, BiConsumer<Ticket, Throwable> onFailure) {
		this.setup = setup;
		this.queued = new FairQueue<>(setup.threads::atOnce, RESERVE);
		this.jobs = new JobLimit(setup.methods.values()
			.stream()
			.filter((method) -> method.job() != null)
			.collect(Collectors.toMap(BeanMethod::name, (method) -> setup.limits.limit(method).atOnce())));
		this.runner = runner;
		this.onFailure = onFailure;
	}

	/**
	 * Adds a run, unless it is there.
	 * @param suspect whether it may crash this node. Those run one after the other, so
	 * that only the cause of the crashes fails
	 */
	void add(Ticket run, boolean suspect) {
		offer(run, suspect);
		startNext();
	}

	/**
	 * Adds runs that are no suspects. Threads take long to start, so all are queued
	 * first, and the last one need not wait for a burst of another method.
	 */
	void addAll(List<Ticket> added) {
		added.forEach((run) -> offer(run, false));
		int left = added.size();
		while (left > 0 && startNext()) {
			left--;
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void offer(Ticket run, boolean suspect) {
		CompletableFuture<Void> over = new CompletableFuture<>();
		CompletableFuture<?> before;
		synchronized (this) {
			if (this.runs.putIfAbsent(run, over) != null) {
				return;
			}
			before = suspect ? CompletableFuture.allOf(follow(run.id(), over), follow(SUSPECTS, over))
					: follow(run.id(), over);
		}
		if (before.isDone()) {
			enqueue(run);
		}
		else {
			before.thenRun(() -> enqueue(run)).thenRun(this::startNext);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private CompletableFuture<?> follow(String id, CompletableFuture<Void> over) {
		CompletableFuture<?> before = this.setup.lastRuns.put(id, over);
		over.thenRun(() -> this.setup.lastRuns.remove(id, over));
		return (before != null) ? before : CompletableFuture.completedFuture(null);
	}

	private void enqueue(Ticket run) {
		boolean open;
		synchronized (this) {
			open = !this.closed;
			if (open) {
				this.queued.add(run.method(), run);
			}
		}
		if (!open) {
			// Not on this thread, as thousands may wait for each other.
			this.setup.threads.startUrgent(() -> end(run, null));
		}
	}

	/** Returns whether a run had its turn. */
	private boolean startNext() {
		Ticket run = takeNext();
		if (run != null) {
			try {
				this.setup.threads.startRun(() -> run(run));
			}
			catch (OutOfMemoryError ex) {
				threadEnded(run);
				if (withdraw(run)) {
					end(run, ex);
				}
			}
		}
		return run != null;
	}

	private synchronized @Nullable Ticket takeNext() {
		Ticket run = poll(this.jobs::needsPlace);
		if (run == null) {
			// A place that no method needs goes to one whose jobs may have become slower.
			run = poll((method) -> !this.jobs.waitsForPermit(method));
		}
		if (run != null) {
			this.starting.add(run);
			this.jobs.begin(run);
		}
		return run;
	}

	private @Nullable Ticket poll(Predicate<String> wanted) {
		return this.queued.poll(
				(method) -> this.leaving
						|| (this.jobs.allows(method, this.queued.taken(method)) && wanted.test(method)),
				(method) -> this.jobs.load(method, this.queued.taken(method)));
	}

	/** Hands out a place whose claim has expired, of which no event tells. */
	void tick() {
		if (!startNext()) {
			synchronized (this) {
				this.queued.first(1).forEach((run) -> this.jobs.explainQueue(run.method()));
			}
		}
	}

	/** A step has to wait for a permit, or is past that point. */
	void waitsForPermit(Snapshot work, boolean waits) {
		synchronized (this) {
			this.jobs.setWaiting(work.method(), work.id(), waits);
		}
		if (!waits) {
			startNext();
		}
	}

	/** The code of a step has returned. */
	void returned(Snapshot work) {
		boolean counted;
		synchronized (this) {
			counted = this.jobs.end(work.method(), (run) -> run.id().equals(work.id()));
		}
		if (counted) {
			startNext();
		}
	}

	private synchronized void threadEnded(Ticket run) {
		this.queued.release(run.method());
		this.jobs.end(run.method(), run::equals);
	}

	private void run(Ticket run) {
		try {
			if (withdraw(run)) {
				this.runner.accept(run);
				end(run, null);
			}
		}
		catch (Throwable ex) {
			end(run, ex);
		}
		finally {
			threadEnded(run);
			startNext();
		}
	}

	/** Returns whether a run had not begun. If so, the caller has to {@link #end} it. */
	synchronized boolean withdraw(Ticket run) {
		return this.starting.remove(run) || this.queued.remove(run.method(), run);
	}

	void end(Ticket run, @Nullable Throwable failure) {
		CompletableFuture<Void> over = this.runs.remove(run);
		if (over != null) {
			over.complete(null);
		}
		if (failure != null) {
			this.onFailure.accept(run, failure);
		}
	}

	/** Returns how many runs of a method wait for a thread. */
	synchronized int waiting(String method) {
		return this.queued.waiting(method);
	}

	/** Returns the first runs of each method that wait for a thread. */
	synchronized List<Ticket> queued(int most) {
		return this.queued.first(most).toList();
	}

	/** Ends some of the runs that have not begun as the node stops, and returns them. */
	List<Ticket> drop(int most) {
		List<Ticket> dropped;
		synchronized (this) {
			this.leaving = true;
			dropped = (this.starting.isEmpty() ? this.queued.first(most) : this.starting.stream()).limit(most).toList();
			dropped.forEach(this::withdraw);
		}
		dropped.forEach((run) -> end(run, null));
		return dropped;
	}

	/** Waits for the end of the present runs. */
	void await() {
		CompletableFuture.allOf(this.runs.values().toArray(CompletableFuture<?>[]::new)).join();
	}

	/** Begins no more runs. */
	void close() {
		List<Ticket> dropped;
		synchronized (this) {
			this.closed = true;
			dropped = queued(Integer.MAX_VALUE);
			dropped.forEach(this::withdraw);
		}
		dropped.forEach((run) -> end(run, null));
	}

}
