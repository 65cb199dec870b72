package io.omnipaxos.work;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.omnipaxos.work.WorkEvent.Assigned;
import org.jspecify.annotations.Nullable;

/**
 * Gives each run of a session a new thread, up to a limit. A run waits for the previous
 * one of its work on this node, which may belong to an earlier session. Thread-safe.
 */
final class RunQueue {

	/** No work has this id. */
	private static final String SUSPECTS = "";

	private final Setup setup;

	private final Consumer<Assigned> runner;

	private final BiConsumer<Assigned, Throwable> onFailure;

	/** The ends of all runs that have not ended. */
	private final Map<Assigned, CompletableFuture<Void>> runs = new ConcurrentHashMap<>();

	/** Those that wait for a thread. */
	private final Set<Assigned> queued = new LinkedHashSet<>();

	/**
	 * Those whose thread has not begun: a virtual one may wait for steps that compute.
	 */
	private final Set<Assigned> starting = new LinkedHashSet<>();

	private int threads;

	private boolean closed;

	RunQueue(Setup setup, Consumer<Assigned> runner, BiConsumer<Assigned, Throwable> onFailure) {
		this.setup = setup;
		this.runner = runner;
		this.onFailure = onFailure;
	}

	/**
	 * Adds a run, unless it is there.
	 * @param suspect whether it may crash this node. Those run one after the other, so
	 * that only the cause of the crashes fails
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void add(Assigned run, boolean suspect) {
		CompletableFuture<Void> over = new CompletableFuture<>();
		CompletableFuture<?> before;
		synchronized (this) {
			if (this.runs.putIfAbsent(run, over) != null) {
				return;
			}
			before = suspect ? CompletableFuture.allOf(follow(run.id(), over), follow(SUSPECTS, over))
					: follow(run.id(), over);
		}
		before.thenRun(() -> enqueue(run));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private CompletableFuture<?> follow(String id, CompletableFuture<Void> over) {
		CompletableFuture<?> before = this.setup.lastRuns.put(id, over);
		over.thenRun(() -> this.setup.lastRuns.remove(id, over));
		return (before != null) ? before : CompletableFuture.completedFuture(null);
	}

	private void enqueue(Assigned run) {
		boolean open;
		synchronized (this) {
			open = !this.closed && this.queued.add(run);
		}
		if (open) {
			startNext();
		}
		else {
			// Not on this thread, as thousands may wait for each other.
			this.setup.threads.startUrgent(() -> end(run, null));
		}
	}

	private void startNext() {
		Assigned run = takeNext();
		if (run != null) {
			try {
				this.setup.threads.startRun(() -> run(run));
			}
			catch (OutOfMemoryError ex) {
				threadEnded();
				if (withdraw(run)) {
					end(run, ex);
				}
			}
		}
	}

	private synchronized @Nullable Assigned takeNext() {
		Iterator<Assigned> first = this.queued.iterator();
		if (!first.hasNext() || this.threads >= this.setup.threads.atOnce()) {
			return null;
		}
		Assigned run = first.next();
		first.remove();
		this.starting.add(run);
		this.threads++;
		return run;
	}

	private synchronized void threadEnded() {
		this.threads--;
	}

	private void run(Assigned run) {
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
			threadEnded();
			startNext();
		}
	}

	/** Returns whether a run had not begun. If so, the caller has to {@link #end} it. */
	synchronized boolean withdraw(Assigned run) {
		return this.starting.remove(run) || this.queued.remove(run);
	}

	void end(Assigned run, @Nullable Throwable failure) {
		CompletableFuture<Void> over = this.runs.remove(run);
		if (over != null) {
			over.complete(null);
		}
		if (failure != null) {
			this.onFailure.accept(run, failure);
		}
	}

	/** Returns the first runs that wait for a thread. */
	synchronized List<Assigned> queued(int most) {
		return this.queued.stream().limit(most).toList();
	}

	/** Ends some of the runs that have not begun, and returns them. */
	List<Assigned> drop(int most) {
		List<Assigned> dropped;
		synchronized (this) {
			dropped = (this.starting.isEmpty() ? this.queued : this.starting).stream().limit(most).toList();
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
		List<Assigned> dropped;
		synchronized (this) {
			this.closed = true;
			dropped = List.copyOf(this.queued);
			this.queued.clear();
		}
		dropped.forEach((run) -> end(run, null));
	}

}
