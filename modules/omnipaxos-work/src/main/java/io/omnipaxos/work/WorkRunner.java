package io.omnipaxos.work;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.node.lock.internal.LockLoop.Tenure;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.ConnectionPool;
import io.omnipaxos.work.internal.archive.Archiver;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.client.DefaultDurableWork;
import io.omnipaxos.work.internal.client.Timetable;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.heap.FinishedShare;
import io.omnipaxos.work.internal.heap.RetentionSettings;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.JobOptions;
import io.omnipaxos.work.internal.method.MethodLimits;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Backpressure;
import io.omnipaxos.work.internal.run.PoolShare;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import io.omnipaxos.work.internal.worker.Chores;
import io.omnipaxos.work.internal.worker.EndedWorkers;
import io.omnipaxos.work.internal.worker.OwnLimits;
import io.omnipaxos.work.internal.worker.Session;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs methods with {@link Durable @Durable} on a node, for programs without Spring Boot:
 * <pre class="code">
 * OmniPaxosNode node = OmniPaxosNode.builder(config).log(ClusterLocks.log()).log(WorkRunner.log()).build();
 * WorkRunner runner = new WorkRunner(node, ClusterLocks.on(node));
 * runner.add(new Orders());
 * node.start();
 * runner.start();
 * runner.work().start("order-17", Orders::fulfil, order);
 * </pre>
 *
 * @since 0.1.0
 */
public final class WorkRunner {

	/** Well within the time that Spring Boot gives to requests when it shuts down. */
	private static final Duration RESULTS_GRACE = Duration.ofSeconds(10);

	private static final Duration RESULTS_INTERVAL = Duration.ofMillis(100);

	private final OmniPaxosNode node;

	private final Replicated<WorkTable> table;

	private final ClusterLocks locks;

	private final Setup setup;

	private final Runs runs;

	private final Admission admission;

	private final Lookups lookups;

	private final Chores chores;

	private final Map<String, Timetable> timetables = new ConcurrentHashMap<>();

	private volatile @Nullable Shares shares;

	private final DefaultDurableWork work;

	private final EndedWorkers ended;

	private volatile JobOptions jobSettings = JobOptions.DECLARED;

	private @Nullable LockLoop loop;

	/** Creates a runner on a node with the {@linkplain #log() log} of the workflows. */
	public WorkRunner(OmniPaxosNode node, ClusterLocks locks) {
		this(node, WorkTable.TYPE.on(node), locks, InstantSource.system());
	}

	/**
	 * Creates one whose workflows wait by another clock, for tests that move the time.
	 */
	public WorkRunner(OmniPaxosNode node, ClusterLocks locks, InstantSource clock) {
		this(node, WorkTable.TYPE.on(node, clock), locks, clock);
	}

	private WorkRunner(OmniPaxosNode node, Replicated<WorkTable> table, ClusterLocks locks, InstantSource clock) {
		this.node = node;
		this.table = table;
		this.locks = locks;
		this.setup = new Setup(clock);
		Backpressure backpressure = new Backpressure(table);
		this.runs = new Runs(this.setup, backpressure);
		this.admission = new Admission(Room.of(table.log()));
		this.ended = new EndedWorkers(node, table, this.setup.threads::startUrgent);
		this.setup.nodeNames = node::nameOf;
		this.setup.instance = () -> node.nameOf(this.ended.self());
		this.setup.maxEntryBytes = node.config().server().limits().maxEntryBytes();
		this.lookups = new Lookups(table, this.setup, this.admission, this::shares);
		this.chores = new Chores(table, backpressure, new RetentionSettings(table, clock),
				new FinishedShare(table, clock), this.lookups, this.timetables);
		this.work = new DefaultDurableWork(table, this.setup, this.lookups, this.admission, this.runs, this.timetables);
	}

	/** Returns the log of the workflows, to be given to the builder of each node. */
	public static EntryType<?> log() {
		return WorkTable.TYPE.log();
	}

	/**
	 * Adds the methods with {@link Durable @Durable} of a bean. Call it before
	 * {@link #start}.
	 * @throws IllegalArgumentException if one of them can't be used, and why
	 */
	public void add(Object bean) {
		Set<String> overridden = new HashSet<>();
		for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
			Arrays.stream(type.getDeclaredMethods())
				.filter((method) -> method.isAnnotationPresent(Durable.class) && !method.isBridge())
				.filter((method) -> overridden.add(method.getName() + Arrays.toString(method.getParameterTypes())))
				.forEach((method) -> add(bean, bean.getClass(), method));
		}
	}

	/**
	 * Adds a method.
	 * @param bean object to call, which may be a proxy
	 * @param type class after which the method is named by default
	 * @param method method that the bean has
	 * @throws IllegalArgumentException if it can't be used, and why
	 */
	public void add(Object bean, Class<?> type, Method method) {
		add(bean, type, method, UnaryOperator.identity());
	}

	/**
	 * {@linkplain #add(Object, Class, Method) Adds a method}, and returns its name.
	 * @param jobOptions sets the options of its only step if it is a job, such as
	 * {@code Steps::inTransaction}
	 */
	public String add(Object bean, Class<?> type, Method method, UnaryOperator<Steps> jobOptions) {
		BeanMethod added = this.jobSettings.applyTo(BeanMethod.of(bean, type, method, this.setup.values, jobOptions));
		register(added);
		return added.name();
	}

	synchronized void register(BeanMethod added) {
		Method method = added.method();
		if (this.loop != null) {
			throw new IllegalStateException("Add %s before the runner is started".formatted(method));
		}
		BeanMethod other = this.setup.methods.putIfAbsent(added.name(), added);
		this.setup.references.clear();
		if (other != null && !other.equals(added) && other.method().equals(method)) {
			throw new IllegalArgumentException(
					"Two beans have %s, so its workflows can't be told apart. Give one bean a subclass"
						.formatted(method));
		}
		if (other != null && !other.equals(added)) {
			throw new IllegalArgumentException("%s and %s are both called '%s'. Set the name of one with @Durable"
				.formatted(other.method(), method, added.name()));
		}
	}

	/**
	 * Starts a method at each turn of a schedule, once in the whole cluster. Its argument
	 * is the {@link Instant} of the turn. The id of the workflow is the name of the
	 * method, an {@code @}, and that time.
	 * @param type the class with which the method was added
	 * @throws IllegalArgumentException if the method was not added, has another argument,
	 * or has a limit for keys
	 */
	public void schedule(Class<?> type, Method method, WorkSchedule schedule) {
		BeanMethod added = this.setup.methods.values()
			.stream()
			.filter((one) -> one.method().equals(method) && one.type().equals(type)
					&& one.argumentType().equals(Instant.class))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"A method with a schedule needs @Durable, and the parameters (), (Instant turn) or (Instant turn, Steps steps)"));
		if (added.keyLimit().most() > 0) {
			throw new IllegalArgumentException("perKey does not keep turns from overlapping, because each has another"
					+ " argument. Use atOnce, or call a child that has perKey and a constant argument");
		}
		Timetable timetable = new Timetable(this.setup, this.lookups, this.admission, added, schedule,
				this.setup.clock.instant());
		Names.checkId(timetable.idOf(timetable.since()));
		this.timetables.put(added.name(), timetable);
	}

	/** Traces steps. Call it before {@link #start}. */
	public void trace(StepTracing tracing) {
		this.setup.tracing = tracing;
	}

	/**
	 * Sets the mapper for the values that the default one can't store. Call it before
	 * {@link #add}. It must be the same on every node.
	 */
	public void mapper(JsonMapper mapper) {
		this.setup.values = new Values(mapper);
	}

	/**
	 * Chooses virtual or platform threads for methods and steps. By default, they are
	 * virtual. Call it before {@link #start}.
	 */
	public void virtualThreads(boolean virtual) {
		this.setup.threads.useVirtual(virtual);
	}

	/**
	 * Lets a platform thread run one job or workflow after the other, which is faster
	 * than a new thread for each. A thread-local value that one of them leaves behind
	 * then reaches the next. Virtual threads are never reused. Call it before
	 * {@link #start}.
	 */
	public void reuseThreads(boolean reuse) {
		this.setup.threads.reuse(reuse);
	}

	/**
	 * Sets whether this node runs workflows, as it does by default, or only starts them.
	 * Call it before {@link #start}.
	 */
	public void runWorkflows(boolean run) {
		this.setup.runsWorks = run;
	}

	/**
	 * Sets how many jobs this node runs at a time, apart from methods with limits of
	 * their own. A method that runs no job may still begin one. By default, the node runs
	 * eight jobs, and each method may always run three. Call it before {@link #start}.
	 * @throws IllegalArgumentException if it is below one
	 */
	public void concurrency(int jobs) {
		if (jobs < 1) {
			throw new IllegalArgumentException(("omnipaxos.work.concurrency must be at least 1, but is %s. To run no"
					+ " jobs and workflows on this instance, set omnipaxos.work.run=false")
				.formatted(jobs));
		}
		this.setup.concurrency = jobs;
		this.setup.minSlots = 1;
	}

	/**
	 * Replaces limits of {@link Durable @Durable}. Each map has the names of methods as
	 * its keys, and zero stands for no limit. Call it before {@link #start}, which checks
	 * them.
	 */
	public void limits(Map<String, Integer> atOnce, Map<String, Integer> perSecond, Map<String, Integer> perKey) {
		this.setup.limits = new MethodLimits(new LinkedHashMap<>(atOnce), new LinkedHashMap<>(perSecond),
				new LinkedHashMap<>(perKey));
	}

	/**
	 * Sets the attempts and the timeouts of jobs. Zero stands for no limit. Call it
	 * before {@link #add}.
	 * @param attempts applies to jobs whose {@link Durable @Durable} has none
	 * @param timeout does the same
	 * @param attemptsByMethod replaces those of the annotation, by the name of the method
	 * @param timeoutsByMethod does the same
	 * @throws IllegalArgumentException if one is negative
	 */
	public void jobOptions(int attempts, Duration timeout, Map<String, Integer> attemptsByMethod,
			Map<String, Duration> timeoutsByMethod) {
		this.jobSettings = new JobOptions(attempts, timeout, new LinkedHashMap<>(attemptsByMethod),
				new LinkedHashMap<>(timeoutsByMethod));
	}

	/**
	 * Sets how long the IDs and results of finished workflows are kept, and how many. By
	 * default, that is seven days and 100,000. They also have to fit into the heap. On a
	 * shared database, only the time applies. The setting of the node that has started
	 * last applies to all.
	 * @throws IllegalArgumentException if the time is below a minute, or the number below
	 * 100
	 */
	public void retention(Duration time, int maxFinished) {
		retention(time);
		maxFinished(maxFinished);
	}

	/**
	 * Sets only {@linkplain #retention(Duration, int) that time}. A node without one
	 * keeps what the cluster has stored, if that is longer than the default.
	 * @throws IllegalArgumentException if it is below a minute
	 */
	public void retention(Duration time) {
		this.chores.retention().time(time);
	}

	/**
	 * Sets only {@linkplain #retention(Duration, int) that number}. A node without one
	 * keeps what the cluster has stored, if that is higher than the default.
	 * @throws IllegalArgumentException if it is below 100
	 */
	public void maxFinished(int number) {
		this.chores.retention().most(number);
	}

	/** Lets starts and steps take part in transactions. Call it before {@link #start}. */
	public void transactions(WorkTransactions transactions) {
		this.setup.transactions = transactions;
		Executor later = CompletableFuture.delayedExecutor(PoolShare.INTERVAL.toMillis(), TimeUnit.MILLISECONDS,
				this.setup.threads.callbacks());
		this.runs.pool = (transactions instanceof ConnectionPool.Source source)
				? source.pool().map((pool) -> new PoolShare(pool, later)).orElse(null) : null;
	}

	/**
	 * Starts a workflow whose transaction has committed. It may be repeated.
	 * @param start what {@link WorkTransactions#defer} has got
	 * @return future that completes once the start need not be stored any more
	 */
	public CompletableFuture<Void> startCommitted(String start) {
		return this.work.startCommitted(start);
	}

	/** For tests that move works early. */
	void shares(Shares shares) {
		this.shares = shares;
	}

	private Shares shares() {
		return Objects.requireNonNullElseGet(this.shares, () -> Shares.of(Room.of(this.table.log())));
	}

	/** Returns what starts workflows and answers them. */
	public DurableWork work() {
		return this.work;
	}

	/** Begins to run workflows, as soon as the node can, also after it was stopped. */
	public synchronized void start() {
		LockLoop previous = this.loop;
		if (previous != null && !previous.isStopping()) {
			return;
		}
		long release = this.setup.methods.values().stream().mapToLong(BeanMethod::code).distinct().sum();
		this.setup.limits.check(this.setup.methods.values());
		this.jobSettings.warnOfUnknownNames(this.setup.methods.values());
		this.loop = new LockLoop("run workflows", this.locks, () -> Worker.newLock(this.ended.self(), release),
				new Holder());
		// Callers may ask for results immediately.
		this.work.results().open(true);
		this.loop.startAfter(previous, "omnipaxos-work");
	}

	/**
	 * Stops running workflows. Other nodes continue each of them when its present step
	 * has ended. Stop the node after that. Callers that wait for results still get them
	 * for ten seconds, if other nodes run workflows.
	 * @return future that completes when no step is running
	 */
	public synchronized CompletableFuture<Void> stop() {
		// A node that stops only waits for what its log has got.
		this.work.starts().flush();
		LockLoop ending = this.loop;
		if (ending == null) {
			return CompletableFuture.completedFuture(null);
		}
		return ending.stop().thenRun(() -> lookForResults(ending, System.nanoTime() + RESULTS_GRACE.toNanos())).copy();
	}

	/** Requests that are in progress may wait for workflows that other nodes complete. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void lookForResults(LockLoop ended, long deadline) {
		Executor later = CompletableFuture.delayedExecutor(RESULTS_INTERVAL.toMillis(), TimeUnit.MILLISECONDS,
				this.setup.threads.callbacks());
		this.table.readLocal((works) -> !works.workers().isEmpty())
			.completeOnTimeout(false, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
			.whenComplete((others, failure) -> {
				if (failure == null && others && System.nanoTime() - deadline < 0) {
					this.work.results().changed(null);
					later.execute(() -> lookForResults(ended, deadline));
				}
				else {
					later.execute(() -> closeResults(ended));
				}
			});
	}

	private synchronized void closeResults(LockLoop ended) {
		// Otherwise it was started again meanwhile.
		if (ended.equals(this.loop)) {
			this.work.results().open(false);
		}
	}

	/** Completes once the table follows the rules of level 8, which a worker needs. */
	private CompletableFuture<Void> raiseLevel() {
		return this.table.read(WorkTable::level)
			.thenCompose((level) -> (level >= Release.V0_0_8) ? CompletableFuture.allOf()
					: this.table.submit(new RaiseLevel(Release.V0_0_8)));
	}

	private void takePart(Tenure tenure, AtomicBoolean hasJoined) {
		ClusterLock lock = tenure.lock();
		long begun = System.nanoTime();
		OwnLimits limits = new OwnLimits(this.table, this.setup, lock.name(), hasJoined.get());
		// First, as workflows that were started before get their worker at once.
		CompletableFuture<Void> limited = raiseLevel().thenCompose((raised) -> limits.set());
		CompletableFuture<Long> joined = limited
			.thenCompose((set) -> this.table.submit(new Join(lock.name(), Set.copyOf(this.setup.offered().keySet()))));
		tenure.await(joined);
		LockLoop.await(joined, Session.FAREWELL.minusNanos(System.nanoTime() - begun));
		if (!joined.isDone()) {
			// If the cluster still lets it join, others notice that its lock is free.
			limited.cancel(false);
			return;
		}
		this.ended.removePrevious(joined.join());
		this.setup.joined = true;
		hasJoined.set(true);
		Session session = new Session(this.table, this.locks, lock, joined.join(), this.runs, this.lookups, this.chores,
				this.work.results(), this.ended, limits);
		Runnable archiver = Archiver.start(this.table, this.setup, this.lookups, this.admission, this::shares,
				joined.join());
		try {
			tenure.awaitEnd(session::tick);
		}
		finally {
			try {
				session.close(this.table.status().condition().isUsable());
			}
			finally {
				archiver.run();
			}
		}
	}

	private final class Holder implements LockLoop.Holder {

		private final AtomicBoolean hasJoined = new AtomicBoolean();

		/** Steps may need any of the states. */
		@Override
		public boolean isAble() {
			return Replicated.allOn(WorkRunner.this.node)
				.stream()
				.allMatch((state) -> state.status().condition().isUsable());
		}

		/** Nothing tells this node about ends, for which callers may wait. */
		@Override
		public void whileUnable() {
			WorkRunner.this.work.results().changed(null);
		}

		@Override
		public void hold(Tenure tenure) {
			takePart(tenure, this.hasJoined);
		}

	}

}
