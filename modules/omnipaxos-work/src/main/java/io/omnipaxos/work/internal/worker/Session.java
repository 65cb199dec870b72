package io.omnipaxos.work.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.threads.Backoff;
import io.omnipaxos.work.NotLoadedException;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.client.Results;
import io.omnipaxos.work.internal.data.WorkEvent;
import io.omnipaxos.work.internal.data.WorkEvent.Assigned;
import io.omnipaxos.work.internal.data.WorkEvent.Ended;
import io.omnipaxos.work.internal.data.WorkEvent.WorkersChanged;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Host;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.run.Unwind;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.run.WaitingBranches;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand.Close;
import io.omnipaxos.work.internal.state.WorkerCommand.Leave;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node as one of the workers, while it holds the lock that says so. It runs what it is
 * assigned, and waits for the locks of the others, to give away their works.
 */
public final class Session implements Host, EventsListener<WorkEvent> {

	private static final Logger logger = LoggerFactory.getLogger(Session.class);

	private static final Backoff PAUSES = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(5));

	/**
	 * How long a node that stops asks a cluster that does not answer: longer than a
	 * leader change takes. The others notice the lock of a node that could not tell them.
	 */
	public static final Duration FAREWELL = Duration.ofSeconds(5);

	/** So many ids fit into one entry. */
	private static final int IN_ONE_ENTRY = 20;

	private final Replicated<WorkTable> table;

	private final ClusterLocks locks;

	private final ClusterLock lock;

	private final Setup setup;

	private final Runs runs;

	private final Lookups lookups;

	private final Results results;

	private final EndedWorkers ended;

	private final long worker;

	private final Subscription events;

	private final RunThreads threads;

	private final Reporter reporter;

	private final Upkeep upkeep;

	private final CancelledJobs cancelled;

	private final ReleaseCheck release;

	/** Waits for the locks of the other workers. */
	private final Map<Long, CompletableFuture<ClusterLock>> others = new ConcurrentHashMap<>();

	private volatile boolean closing;

	/** This node can't apply commands, so others have to continue. */
	private volatile boolean abandoned;

	/** A work could not be run, or another worker not be watched. */
	private volatile boolean incomplete;

	/** The workers when this one has last looked, without their works. */
	private volatile Map<Long, Worker> workers = Map.of();

	/**
	 * Takes part.
	 * @param worker number that the cluster has given to this node
	 */
	public Session(Replicated<WorkTable> table, ClusterLocks locks, ClusterLock lock, long worker, Runs runs,
			Lookups lookups, Chores chores, Results results, EndedWorkers ended, OwnLimits limits) {
		this.table = table;
		this.locks = locks;
		this.lock = lock;
		this.runs = runs;
		this.lookups = lookups;
		this.setup = runs.setup;
		this.results = results;
		this.ended = ended;
		this.worker = worker;
		this.threads = new RunThreads(runs, this::run, this::failed, this::report);
		this.reporter = new Reporter(table, this.setup, worker, this.threads);
		this.upkeep = new Upkeep(table, runs, chores, worker, this.threads, limits);
		this.cancelled = new CancelledJobs(table, runs, worker, this.threads, this::run);
		this.release = new ReleaseCheck(table, this, lookups, worker);
		this.events = table.followEvents(WorkEvent.class, this.worker, this,
				FollowOptions.DEFAULT.retrying().named("omnipaxos.work"));
	}

	@Override
	public Runs runs() {
		return this.runs;
	}

	@Override
	public boolean isHeld() {
		return this.lock.isHeld() && !this.abandoned;
	}

	@Override
	public boolean isClosing() {
		return this.closing;
	}

	@Override
	public void onEvents(List<Event<WorkEvent>> events, long next) {
		try {
			List<Assigned> own = new ArrayList<>();
			for (Event<WorkEvent> event : events) {
				if (event.value() instanceof Assigned assigned && assigned.worker() == this.worker) {
					own.add(assigned);
				}
				else if (event.value() instanceof Assigned) {
					watchProcesses();
				}
				else if (event.value() instanceof WorkEvent.Published progress) {
					this.results.changed(progress.id());
				}
				else if (event.value() instanceof Ended end) {
					this.results.endedJobs.add(end.id());
					this.results.changed(end.id());
					Optional.ofNullable(this.runs.parents.get(end.id())).ifPresent(WaitingBranches::look);
				}
			}
			if (!own.isEmpty()) {
				addRuns(own, events.get(events.size() - 1).index());
			}
			if (events.stream().anyMatch((event) -> event.value() instanceof WorkersChanged)) {
				look();
			}
		}
		catch (VirtualMachineError ex) {
			// It would end the subscription.
			logger.error("This node could not follow its workflows, and looks for them again", ex);
			this.incomplete = true;
		}
	}

	private void addRuns(List<Assigned> own, long index) {
		// Under load, a local read would wait for many later commands.
		Map<Boolean, List<Ticket>> bySuspicion = this.table.readAfter(index, (works) -> tickets(works, own)).join();
		this.threads.addAll(bySuspicion.getOrDefault(false, List.of()));
		bySuspicion.getOrDefault(true, List.of()).forEach((run) -> this.threads.add(run, true));
		report();
	}

	/** Events don't name the methods of their works. */
	private static Map<Boolean, List<Ticket>> tickets(WorkTable table, List<Assigned> events) {
		return events.stream()
			.filter((event) -> table.work(event.id(), event.turn()) != null)
			.map((event) -> Ticket.of(event.id(), table.work(event.id())))
			.collect(Collectors.partitioningBy((run) -> table.work(run.id()).isSuspect()));
	}

	@Override
	public long onMissed(long first) {
		look();
		return first;
	}

	/**
	 * Begins all works that this node has, watches the other nodes, and has those look
	 * who wait for results, because this node may have missed the end of works.
	 */
	private synchronized void look() {
		this.results.changed(null);
		Map<Long, Worker> workers = this.table.readLocal(Session::workers).join();
		if (!workers.containsKey(this.worker) && !this.closing) {
			logger.warn(
					"The workflows of this node were given to others, because it could not be reached. It joins again");
			this.lock.close();
			return;
		}
		this.others.keySet().stream().filter((other) -> !workers.containsKey(other)).toList().forEach(this::unwatch);
		workers.forEach((number, other) -> {
			if (number != this.worker && !this.others.containsKey(number)) {
				watch(number, other.lock());
			}
		});
		this.table.readLocal(this::own).join().forEach(this.threads::add);
		report();
		// At the start, and when a worker has gone that may have had another release.
		if (this.workers.isEmpty() || !workers.keySet().containsAll(this.workers.keySet())) {
			this.release.request();
		}
		this.workers = workers;
	}

	/** Returns the workers without their works. */
	private static Map<Long, Worker> workers(WorkTable table) {
		Map<Long, Worker> workers = new HashMap<>();
		table.workers().forEach((number, one) -> workers.put(number, new Worker(one.lock(), one.methods())));
		return workers;
	}

	/**
	 * Returns the works of this node, the oldest first, and whether each may crash it.
	 */
	private Map<Ticket, Boolean> own(WorkTable table) {
		Worker own = table.workers().get(this.worker);
		return (own == null) ? Map.of()
				: own.works()
					.stream()
					.map((id) -> Map.entry(id, table.work(id)))
					.sorted(Map.Entry.comparingByValue(
							Comparator.comparingLong((work) -> Objects.requireNonNullElse(work.started, work.since))))
					.collect(Collectors.toMap((one) -> Ticket.of(one.getKey(), one.getValue()),
							(one) -> one.getValue().isSuspect(), Boolean::logicalOr, LinkedHashMap::new));
	}

	/** The lock is free when the worker has stopped, or lost its connections. */
	private void watch(long other, String name) {
		CompletableFuture<ClusterLock> asked = this.locks.lock(name);
		this.others.put(other, asked);
		asked.thenAcceptAsync((free) -> {
			try (free) {
				tell(new Leave(other));
			}
		}, this.setup.threads::startUrgent).whenComplete((nothing, failure) -> {
			if (failure != null && !asked.isCancelled()) {
				logger.debug("Can't watch the worker {} at the moment", other, failure);
				asked.thenAccept(ClusterLock::close);
				this.others.remove(other, asked);
				this.incomplete = true;
			}
		});
	}

	/** The end of another process is only urgent while it has works. */
	private void watchProcesses() {
		Participants.of(this.table.log()).watchOthers(() -> this.ended.removeRefusing(this.workers));
	}

	private boolean othersHaveWorks(WorkTable table) {
		return table.workers()
			.entrySet()
			.stream()
			.anyMatch((one) -> one.getKey() != this.worker && !one.getValue().works().isEmpty());
	}

	/** Called every second. Also tries again what was not possible. */
	@SuppressWarnings("FutureReturnValueIgnored")
	public void tick() {
		this.ended.removeRefusing(this.workers);
		this.table.readLocal(this::othersHaveWorks).thenAccept((busy) -> {
			if (busy) {
				watchProcesses();
			}
		});
		report();
		this.upkeep.run();
		this.cancelled.tick();
		this.release.retry();
		if (this.incomplete) {
			this.incomplete = false;
			try {
				look();
			}
			catch (CompletionException | VirtualMachineError ex) {
				logger.debug("This node can't read its workflows at the moment", ex);
				this.incomplete = true;
			}
		}
	}

	private void report() {
		this.reporter.send();
	}

	private void unwatch(long other) {
		CompletableFuture<ClusterLock> asked = this.others.remove(other);
		if (asked != null) {
			asked.cancel(false);
		}
	}

	private void failed(Ticket assigned, Throwable failure) {
		this.incomplete = true;
		logger.warn("This node could not run the workflow '{}', and tries again: {}", ForeignText.of(assigned.id()),
				failure.toString());
	}

	/** Also runs what comes while this closes: so it goes to another node at once. */
	private void run(Ticket assigned) {
		if (!isHeld()) {
			// Thousands may be queued, and each would leave a query that waits.
			return;
		}
		try {
			RunStart start = this.<@Nullable RunStart>readLocal((table) -> RunStart.of(assigned, table));
			if (start != null && isHeld()) {
				start.runOn(this, (step) -> this.reporter.countCall(assigned.id(), assigned.turn(), step));
			}
		}
		catch (Unwind ex) {
			logger.debug("The workflow '{}' continues on another node: {}", ForeignText.of(assigned.id()),
					ex.getMessage());
		}
		finally {
			this.runs.inProgress.remove(assigned.id());
		}
	}

	@Override
	public <R extends @Nullable Object> R tell(Command<WorkTable, R> command) {
		if (command instanceof RunCommand.Pause) {
			// Otherwise its call would count against the rate from now on.
			report();
		}
		return ask(() -> this.table.submit(command));
	}

	@Override
	public <R extends @Nullable Object> R tell(String id, Command<WorkTable, R> command) {
		if (this.lookups.isInUse()) {
			ask(() -> this.lookups.load(id, false));
		}
		while (true) {
			try {
				return tell(command);
			}
			catch (NotLoadedException ex) {
				ask(() -> this.lookups.load(id, true));
			}
		}
	}

	@Override
	public void tellSoon(RunCommand.Store step) {
		if (!this.reporter.offer(step) && this.table.submit(step).isCompletedExceptionally()) {
			tell(step);
		}
	}

	@Override
	public WorkCommand.Next end(RunCommand.End end, boolean ofJob) {
		return ask(() -> this.reporter.submit(end, ofJob));
	}

	@Override
	public <R extends @Nullable Object> R read(Function<WorkTable, R> query) {
		return ask(() -> this.table.read(query));
	}

	@Override
	public <R extends @Nullable Object> R readLocal(Function<WorkTable, R> query) {
		return ask(() -> this.table.readLocal(query));
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public <R> void readSoon(Function<WorkTable, R> query, Consumer<R> receiver) {
		this.table.readLocal(query).thenAccept(receiver);
	}

	@Override
	public void returned(Snapshot work) {
		this.threads.returned(work);
	}

	@Override
	public boolean hasQueuedRuns() {
		return !this.threads.queued(1).isEmpty();
	}

	private <R extends @Nullable Object> R ask(Supplier<CompletableFuture<R>> question) {
		Duration pause = PAUSES.first();
		long begun = System.nanoTime();
		while (true) {
			try {
				CompletableFuture<R> answer = question.get();
				while (!answer.isDone() && isWorthAsking(begun)) {
					LockLoop.await(answer, LockLoop.CHECK_INTERVAL);
				}
				if (!answer.isDone()) {
					throw new Unwind(Why.STOPPED, "the cluster does not answer");
				}
				return answer.join();
			}
			catch (CompletionException ex) {
				if (ex.getCause() instanceof WorkRefusedException refused) {
					throw refused;
				}
				// As in a test that kills a node: it can't tell the others any more.
				boolean stopped = this.closing && ex.getCause() instanceof ReplicaStoppedException;
				if (stopped || !isWorthAsking(begun)) {
					throw new Unwind(Why.STOPPED, String.valueOf(ex.getCause()));
				}
				logger.debug("The cluster does not answer at the moment", ex);
			}
			LockLoop.await(this.lock.lost(), pause);
			pause = PAUSES.after(pause);
		}
	}

	private boolean isWorthAsking(long begun) {
		return isHeld() && !(this.closing && System.nanoTime() - begun > FAREWELL.toNanos());
	}

	/**
	 * Waits until the steps that run have ended, and gives the works to other nodes.
	 * @param usable whether this node can still tell the cluster
	 */
	public void close(boolean usable) {
		this.closing = true;
		this.abandoned = !usable;
		try {
			if (!this.lock.isHeld() && !this.runs.inProgress.isEmpty()) {
				logger.warn(
						"This node has lost its lease while it ran {} workflows. Their present steps start again,"
								+ " here or on another node, with the same idempotency keys",
						this.runs.inProgress.size());
			}
			boolean told = isHeld() && isTold(this::passOn);
			if (this.lock.isHeld()) {
				this.threads.await();
			}
			if (told && isHeld()) {
				isTold(() -> tell(new Leave(this.worker)));
			}
		}
		finally {
			this.events.close();
			this.reporter.close();
			this.others.keySet().forEach(this::unwatch);
			this.threads.close();
			this.lock.close();
		}
	}

	/** Gets no more works, and gives back those that it has no thread for. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void passOn() {
		// First, because the platform may kill this process while it waits for steps.
		this.runs.inProgress.values()
			.forEach((run) -> run.attempts.forEach((attempt) -> attempt.reportShutdown(this.table::submit)));
		Set<String> part;
		do {
			part = this.threads.drop(IN_ONE_ENTRY).stream().map(Ticket::id).collect(Collectors.toSet());
			tell(new Close(this.worker, part));
		}
		while (!part.isEmpty());
	}

	private boolean isTold(Runnable farewell) {
		try {
			farewell.run();
			return true;
		}
		catch (Unwind | RuntimeException ex) {
			logger.debug("Other nodes continue when they notice that this one has stopped: {}", ex.getMessage());
			return false;
		}
	}

}
