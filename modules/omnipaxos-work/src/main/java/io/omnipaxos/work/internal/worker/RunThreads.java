package io.omnipaxos.work.internal.worker;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.worker.Dispatcher.Room;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each run of a session a thread when the {@link Dispatcher} lets it begin. A run
 * waits for the previous one of its work on this node, which may belong to an earlier
 * session. Thread-safe.
 */
public final class RunThreads {

	private static final Logger logger = LoggerFactory.getLogger(RunThreads.class);

	/** No work has this id. */
	private static final String SUSPECTS = "";

	private final Setup setup;

	private final Runs node;

	private final Consumer<Ticket> runner;

	private final BiConsumer<Ticket, Throwable> onFailure;

	/** Is told that a run has ended, which may have made room. */
	private final Runnable onFinish;

	/** The ends of all runs that have not ended. */
	private final Map<Ticket, CompletableFuture<Void>> runs = new ConcurrentHashMap<>();

	private final Dispatcher dispatcher;

	/**
	 * The runs whose thread has not begun: a virtual one may wait for steps that compute.
	 */
	private final Set<Ticket> starting = new LinkedHashSet<>();

	/** The runs that go back to the state, until that has them. */
	private final Set<Ticket> returning = new LinkedHashSet<>();

	/** How many runs of each method wait for other runs, or are detached. */
	private final Map<String, Integer> slotless = new HashMap<>();

	/** The methods of which the log has said that their jobs are queued. */
	private final Set<String> explained = new HashSet<>();

	private boolean stopping;

	private boolean closed;

	RunThreads(Runs node, Consumer<Ticket> runner, BiConsumer<Ticket, Throwable> onFailure, Runnable onFinish) {
		this.node = node;
		this.setup = node.setup;
		this.dispatcher = new Dispatcher(this.setup.concurrency, this.setup.minSlots, this.setup.threads.atOnce(),
				this.setup.methods.values()
					.stream()
					.filter((method) -> method.job() != null)
					.map(this.setup.limits::limit)
					.toList(),
				System::nanoTime);
		this.runner = runner;
		this.onFailure = onFailure;
		this.onFinish = onFinish;
	}

	/**
	 * Adds a run, unless it is there.
	 * @param suspect whether it may crash this node. Those run one after the other, so
	 * that only the cause of the crashes fails
	 */
	void add(Ticket run, boolean suspect) {
		offer(run, suspect);
		dispatchSoon();
	}

	/**
	 * Adds runs that are no suspects. Threads take long to start, so all are queued
	 * first, and the last one need not wait for a burst of another method.
	 */
	void addAll(List<Ticket> added) {
		added.forEach((run) -> offer(run, false));
		dispatchSoon();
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
			countSlotless(run, 1);
			before.thenRun(() -> countSlotless(run, -1)).thenRun(() -> enqueue(run)).thenRun(this::dispatch);
		}
	}

	private synchronized void countSlotless(Ticket run, int change) {
		this.slotless.merge(run.method(), change, Integer::sum);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private CompletableFuture<?> follow(String id, CompletableFuture<Void> over) {
		CompletableFuture<?> before = this.node.last.put(id, over);
		over.thenRun(() -> this.node.last.remove(id, over));
		return (before != null) ? before : CompletableFuture.completedFuture(null);
	}

	private void enqueue(Ticket run) {
		boolean open;
		synchronized (this) {
			open = !this.closed;
			if (open) {
				this.dispatcher.add(run);
			}
		}
		if (!open) {
			// Not on this thread, as thousands may wait for each other.
			this.setup.threads.startUrgent(() -> end(run, null));
		}
	}

	private void dispatch() {
		start(next());
	}

	/** For the thread of the events, for which all results and further runs wait. */
	private void dispatchSoon() {
		List<Ticket> begun = next();
		try {
			if (!begun.isEmpty()) {
				this.setup.threads.startSoon(() -> start(begun));
			}
		}
		catch (OutOfMemoryError ex) {
			begun.forEach((run) -> giveUp(run, ex));
		}
	}

	private synchronized List<Ticket> next() {
		List<Ticket> begun = this.dispatcher.dispatch();
		this.starting.addAll(begun);
		return begun;
	}

	private void start(List<Ticket> begun) {
		for (Ticket run : begun) {
			try {
				this.setup.threads.startRun(() -> run(run));
			}
			catch (OutOfMemoryError ex) {
				giveUp(run, ex);
			}
		}
	}

	private void giveUp(Ticket run, OutOfMemoryError noThread) {
		if (withdraw(run)) {
			end(run, noThread);
		}
	}

	private void run(Ticket run) {
		if (!begins(run)) {
			// It was withdrawn, and another run may take its place.
			dispatch();
			return;
		}
		Throwable failure = null;
		try {
			this.runner.accept(run);
		}
		catch (Throwable ex) {
			failure = ex;
		}
		finish(run);
		if (failure != null) {
			this.onFailure.accept(run, failure);
		}
	}

	private synchronized boolean begins(Ticket run) {
		return this.starting.remove(run);
	}

	/** The code of a step has returned. */
	void returned(Snapshot work) {
		boolean freed;
		synchronized (this) {
			freed = this.dispatcher.returned(work.method(), work.id());
		}
		if (freed) {
			dispatch();
		}
	}

	/** Lets a run that has begun continue without its slot, and without taking room. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void detach(Ticket run) {
		synchronized (this) {
			CompletableFuture<Void> over = this.runs.get(run);
			if (over != null) {
				this.dispatcher.end(run);
				countSlotless(run, 1);
				over.thenRun(() -> countSlotless(run, -1));
			}
		}
		dispatch();
		this.onFinish.run();
	}

	/** Ends a run that has begun, even if its thread continues. It may be repeated. */
	void finish(Ticket run) {
		synchronized (this) {
			this.dispatcher.end(run);
		}
		end(run, null);
		dispatch();
		this.onFinish.run();
	}

	/** Returns whether a run had not begun. If so, the caller has to {@link #end} it. */
	public synchronized boolean withdraw(Ticket run) {
		if (this.starting.remove(run)) {
			this.dispatcher.end(run);
			return true;
		}
		return this.dispatcher.remove(run);
	}

	public void end(Ticket run, @Nullable Throwable failure) {
		synchronized (this) {
			this.returning.remove(run);
		}
		CompletableFuture<Void> over = this.runs.remove(run);
		if (over != null) {
			over.complete(null);
		}
		if (failure != null) {
			this.onFailure.accept(run, failure);
		}
	}

	/** Returns the runs that are to go back to the state, until the caller ends them. */
	synchronized List<Ticket> surplus() {
		if (!this.stopping) {
			this.returning.addAll(this.dispatcher.surplus());
		}
		return List.copyOf(this.returning);
	}

	synchronized void reportTook(long nanos) {
		this.dispatcher.reportTook(nanos);
	}

	synchronized Room room(String method) {
		Room room = this.dispatcher.room(method, this.node.queued.count(method));
		return new Room(room.now() + this.slotless.getOrDefault(method, 0), room.prefetched());
	}

	/** Returns how many runs of a method wait for a thread. */
	private int waiting(String method) {
		return this.dispatcher.waiting(method);
	}

	/** Returns the first runs of each method that wait for a thread. */
	public synchronized List<Ticket> queued(int most) {
		return this.dispatcher.queued(most);
	}

	/**
	 * Says once for each method which setting its jobs wait for.
	 * @param inState tells which methods have works that wait in the state
	 */
	synchronized void explainQueues(Predicate<String> inState) {
		for (String method : this.setup.offered().keySet()) {
			if (this.dispatcher.lacksSlot(method) && (waiting(method) > 0 || inState.test(method))
					&& this.explained.add(method)) {
				logger.info(
						"Jobs of '{}' are queued, because this instance runs {} jobs at a time. To run more, raise"
								+ " omnipaxos.work.concurrency, or give the method its own limit with atOnce",
						method, this.setup.concurrency);
			}
		}
	}

	/** Ends some of the runs that have not begun as the node stops, and returns them. */
	List<Ticket> drop(int most) {
		List<Ticket> dropped;
		synchronized (this) {
			this.dispatcher.drain();
			dropped = Stream.of(this.starting, this.returning, queued(most))
				.flatMap(Collection::stream)
				.limit(most)
				.toList();
			dropped.forEach(this::withdraw);
		}
		dropped.forEach((run) -> end(run, null));
		return dropped;
	}

	/**
	 * Waits for the end of the present runs. None waits for its return any more, because
	 * the cluster may never answer.
	 */
	void await() {
		List<Ticket> dropped;
		synchronized (this) {
			this.stopping = true;
			dropped = List.copyOf(this.returning);
		}
		dropped.forEach((run) -> end(run, null));
		CompletableFuture.allOf(this.runs.values().toArray(CompletableFuture<?>[]::new)).join();
	}

	/** Begins no more runs. */
	void close() {
		List<Ticket> dropped;
		synchronized (this) {
			this.closed = true;
			dropped = Stream.concat(this.returning.stream(), queued(Integer.MAX_VALUE).stream()).toList();
			dropped.forEach(this::withdraw);
		}
		dropped.forEach((run) -> end(run, null));
	}

}
