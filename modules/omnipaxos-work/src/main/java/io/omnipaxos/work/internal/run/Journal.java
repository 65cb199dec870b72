package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Limits;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.RunCommand.Begin;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a run, which its threads share. Tells the cluster about them, and decides
 * whether the next one may begin.
 */
public final class Journal {

	/** How often a step is started again after crashes. */
	public static final int MAX_STARTS = 4;

	private static final Logger logger = LoggerFactory.getLogger(Journal.class);

	/**
	 * For so long, an answer of the cluster shows that the work is not cancelled. A step
	 * that directly follows another one needs no further exchange.
	 */
	private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/** An entry has fewer bytes than this besides a {@link Store}. */
	private static final int ENTRY_OVERHEAD = 256;

	/** The ID and the names in a {@link Store} take fewer bytes than this. */
	private static final int NAMES_OF_ENTRY = 16 << 10;

	public final Host host;

	public final long turn;

	public final Snapshot work;

	final BeanMethod method;

	final Way way;

	final StepNames names = new StepNames();

	final ExecutorService branchThreads;

	final WaitingBranches waiting = new WaitingBranches(this);

	final OptionCheck options = new OptionCheck();

	final Progress progress = new Progress(this);

	final DroppedComponents dropped = new DroppedComponents(this);

	public final Crashes crashes = new Crashes(this);

	/** The steps of the branches that have lost a {@link Race}. */
	final Set<String> lostSteps = ConcurrentHashMap.newKeySet();

	/** The steps that are running. */
	public final Set<Attempt> attempts = ConcurrentHashMap.newKeySet();

	/** Completes when this run learns that its work is cancelled. */
	public final CompletableFuture<Void> cancelled = new CompletableFuture<>();

	/** Steps were called where that is not possible, maybe by a step. */
	volatile @Nullable String misuse;

	/** The steps of the method are over, and those for a cancelled work run. */
	volatile boolean undoing;

	/** How many of its steps wait for a connection. */
	final AtomicInteger queuedSteps = new AtomicInteger();

	/** Whether {@link QueuedRuns} has forgotten this run. */
	volatile boolean uncounted;

	/** Keeps the rate of the method, until the first step has taken it. */
	public final AtomicReference<@Nullable Rate> rate = new AtomicReference<>();

	/** For how long its work was queued before it began. */
	public volatile long queuedMillis;

	/** Whether the code of a step has begun in this run. */
	public volatile boolean hasCalled;

	/** When the latest step after the first one was reached, in milliseconds, or zero. */
	public volatile long stepReached;

	/** The next run is to follow at once. */
	volatile boolean again;

	/** The one of the {@link Levels} for which a branch was left, or zero. */
	final AtomicInteger awaitedLevel = new AtomicInteger();

	/** The argument with which the method restarts, as JSON. */
	volatile @Nullable String nextArgument;

	/** One for each run, as a method may call the steps of another one by mistake. */
	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable Branch> branch = new ThreadLocal<>();

	private volatile long answered = System.nanoTime();

	/** Whether the method was paused at that time. */
	private volatile boolean paused;

	public Journal(Host host, long turn, Snapshot work, BeanMethod method) {
		this.host = host;
		this.turn = turn;
		this.work = work;
		this.method = method;
		this.branchThreads = host.setup().threads.forBranches();
		this.way = new Way(work, method.code());
		if (work.cancelling()) {
			cancel();
		}
	}

	public void cancel() {
		this.cancelled.complete(null);
	}

	/** Returns whether the method is to be left, so that its work can be undone. */
	boolean isCancelling() {
		return this.cancelled.isDone() && !this.undoing;
	}

	/** Returns whether such a step waits, and no other one runs. */
	public boolean isQueued() {
		return this.queuedSteps.get() >= Math.max(1, this.attempts.size());
	}

	/** Returns whether a branch runs a compensation. */
	boolean isUndoing(Branch current) {
		return this.undoing || current.undoing;
	}

	Values values() {
		return this.host.setup().values;
	}

	/** The calling thread continues a branch. */
	void use(Branch current) {
		this.branch.set(current);
	}

	/** The run has ended, and its thread may serve another one. */
	void close() {
		this.branch.remove();
		this.branchThreads.shutdown();
		this.host.runs().queued.remove(this);
	}

	/** Returns the branch of the calling thread, if it may call a step. */
	Branch current(String call) {
		Branch current = this.branch.get();
		if (current == null) {
			String wrong = StepNames.otherThread(call);
			this.misuse = wrong;
			throw new IllegalStateException(wrong);
		}
		if (current.left != null) {
			current.failing = false;
			throw current.left;
		}
		if (current.step != null) {
			throw current.leave(Why.FAILED, StepNames.nested(current.step, call));
		}
		return current;
	}

	/** The method has come to a step. Returns what is stored of it. */
	@Nullable Step enter(Branch current, String name, Kind kind) {
		if (!isUndoing(current)) {
			current.check(this.names.add(name, kind));
		}
		current.note(new Trail.Visited(name, kind));
		Step known = known(current, name, kind);
		this.way.visit(name);
		return known;
	}

	@Nullable Step known(Branch current, String name, Kind kind) {
		Step known = this.work.steps().get(name);
		if (known != null && known.isAbandoned()) {
			// A loser is left before it can begin the step. Another release may need it.
			return null;
		}
		if (known != null && known.isUnplacedAnswer() && kind != Kind.ANSWER) {
			// The answer was given under the name of a step, and the method never waited
			// for it.
			return null;
		}
		if (known != null && known.kind() != kind) {
			throw current.leave(Why.FAILED,
					"'%s' was another kind of step (%s) before, and is now %s".formatted(name, known.kind(), kind));
		}
		return known;
	}

	/** Leaves the method if the next step must not begin, or is not the right one. */
	void begin(Branch current, String name, @Nullable String after, @Nullable Step known) {
		checkTurn(current);
		if (known == null && !isUndoing(current)) {
			current.check(this.way.check(after, name, current.fork == null));
			current.check((this.names.count() > Limits.DEFAULT.steps()) ? Limits.DEFAULT.tooManySteps() : null);
			checkRoom(current, name);
		}
		this.progress.beforeStep(current);
	}

	/** Leaves the method if the heap has no room for another step. */
	private void checkRoom(Branch current, String name) {
		Backpressure backpressure = this.host.runs().backpressure;
		if (backpressure != null) {
			backpressure.check(this, current, this.names.kindOf(name));
		}
	}

	void checkTurn(Branch current) {
		current.checkRace();
		if (isCancelling()) {
			throw current.leave(Why.CANCELLED, "the workflow was cancelled");
		}
		if (!this.host.isHeld()) {
			throw current.leave(Why.STOPPED, "this node has lost its connections");
		}
		if (this.host.isClosing()) {
			throw current.leave(Why.PAUSED, "this node stops");
		}
	}

	/** Waits for the limits of {@link Steps#all}. */
	void pace(Branch current) {
		for (Fork fork = current.fork; fork != null; fork = fork.parent().fork) {
			fork.pace(() -> checkTurn(current));
		}
	}

	/**
	 * Leaves the method if its work was cancelled, paused or taken away since the last
	 * answer.
	 */
	void confirm(Branch current) {
		if (System.nanoTime() - this.answered > FRESH_NANOS) {
			heed(current, ask(current, () -> this.host.read((table) -> {
				Work own = table.work(this.work.id(), this.turn);
				return (own == null) ? Next.STOP : Next.of(table, own);
			})));
		}
		checkTurn(current);
		if (this.paused && !isUndoing(current)) {
			throw runAgain(current);
		}
	}

	/** Keeps what crashes its node from doing so on one after the other. */
	void countStart(Branch current, String name) {
		if (this.work.starts() != null) {
			int before = this.work.starts().getOrDefault(name, 0);
			if (before >= MAX_STARTS) {
				throw crashedTooOften(current, name);
			}
			tell(current, new Begin(this.work.id(), this.turn, name, before + 1));
		}
	}

	static Unwind crashedTooOften(Branch current, String name) {
		return current.leave(Why.FAILED,
				("%s was started again %s times after its node had crashed or lost its connections, and never"
						+ " ended. If it crashes nodes, repair it. Then retry the workflow")
					.formatted(name.equals(Work.METHOD) ? "The method" : "The step '%s'".formatted(name), MAX_STARTS));
	}

	Store storing(String name, Step step) {
		return new Store(this.work.id(), this.turn, this.method.code(), name, step);
	}

	/**
	 * Checks that a step can be stored, before its transaction commits.
	 * @param transactional whether to check the size of the whole work, too
	 * @throws RuntimeException if not, and why
	 */
	void checkSize(String name, Step step, boolean transactional) {
		int most = this.host.setup().maxEntryBytes;
		// JSON takes at most six bytes for a character.
		if (6L * step.length() + NAMES_OF_ENTRY > most) {
			String text = Objects.requireNonNull(Values.DEFAULT.write(Store.class, storing(name, step)));
			int bytes = text.getBytes(StandardCharsets.UTF_8).length + ENTRY_OVERHEAD;
			if (bytes > most) {
				throw new IllegalArgumentException(
						("It takes %s bytes, and an entry may have %s. Store it elsewhere," + " and return its name")
							.formatted(bytes, most));
			}
		}
		if (transactional) {
			this.host.readLocal((table) -> {
				Work own = table.work(this.work.id(), this.turn);
				table.limits.check(((own != null) ? own.length : 0) + step.length());
				return true;
			});
		}
	}

	void store(Branch current, String name, Step step) {
		store(current, name, step, false);
	}

	/**
	 * Stores a step.
	 * @param committed whether it has to be stored even if the work has grown too large
	 * meanwhile, so that the method comes to its compensation
	 */
	void store(Branch current, String name, Step step, boolean committed) {
		try {
			if (endsJob(step)) {
				this.host.tellSoon(storing(name, step));
			}
			else {
				tell(current, storing(name, step));
			}
		}
		catch (WorkRefusedException ex) {
			if (!this.undoing && !committed) {
				throw unstorable(current, name, ex);
			}
			// This command does not tell whether the work is cancelled.
			if (ask(current, () -> this.host.tell(new RunCommand.Undo(storing(name, step)))) == Next.STOP) {
				heed(current, Next.STOP);
			}
		}
		catch (IllegalArgumentException ex) {
			throw unstorable(current, name, ex);
		}
		this.work.steps().put(name, step);
	}

	/** Such a step is never refused, so it can share its commit with the end. */
	private boolean endsJob(Step step) {
		return this.method.job() != null && !this.work.child() && step.kind() == Kind.RUN && step.isDone()
				&& step.text() == null && this.work.argument().length() < Limits.DEFAULT.length() / 2;
	}

	static Unwind unstorable(Branch current, String name, Throwable ex) {
		return current.leave(Why.FAILED,
				"The result of the step '%s' can't be stored: %s".formatted(name, Failure.of(ex).reason()));
	}

	void tell(Branch current, Command<WorkTable, Next> command) {
		heed(current, ask(current, () -> this.host.tell(command)));
	}

	/**
	 * The same for a command that needs the work of an id, or has to know that it has
	 * none.
	 */
	void tell(Branch current, String id, Command<WorkTable, Next> command) {
		heed(current, ask(current, () -> this.host.tell(id, command)));
	}

	/** Returns a step that a command of this run has changed. */
	@Nullable Step reload(Branch current, String name) {
		reload(current, List.of(name));
		return this.work.steps().get(name);
	}

	void reload(Branch current, List<String> changed) {
		Map<String, Step> stored = ask(current, () -> this.host.<Map<String, Step>>read((table) -> {
			Work own = table.work(this.work.id(), this.turn);
			return (own != null) ? changed.stream()
				.filter(own.steps::containsKey)
				.collect(Collectors.toMap((name) -> name, own::step)) : Map.of();
		}));
		changed.forEach((name) -> this.work.steps().compute(name, (same, before) -> stored.get(name)));
	}

	/** Returns the {@link Work.Message#arrival} of the message that a step has taken. */
	long arrival(Branch current, String name) {
		return ask(current, () -> this.host.readLocal((table) -> {
			Work own = table.work(this.work.id(), this.turn);
			return (own != null) ? own.arrival(name) : 0L;
		}));
	}

	/**
	 * Returns whether a worker with another release of the method has joined after this
	 * one.
	 */
	boolean hasLaterRelease(Branch current) {
		return ask(current, () -> this.host.readLocal((table) -> {
			Work own = table.work(this.work.id(), this.turn);
			Worker self = (own != null) ? table.workers().get(own.worker) : null;
			return own != null && self != null
					&& Worker.after(own.worker, own.method, table).anyMatch((other) -> !other.hasReleaseOf(self));
		}));
	}

	/** Returns whether one of these is among the {@link Work#children} of the work. */
	boolean hasAnyChild(Branch current, List<String> ids) {
		return ask(current, () -> this.host.read((table) -> {
			Work own = table.work(this.work.id(), this.turn);
			return own != null && ids.stream().anyMatch(own.children()::contains);
		}));
	}

	<R> R readLocal(Branch current, Function<WorkTable, R> query) {
		return ask(current, () -> this.host.readLocal(query));
	}

	private static <R extends @Nullable Object> R ask(Branch current, Supplier<R> question) {
		try {
			return question.get();
		}
		catch (Unwind ex) {
			throw current.leave(ex.why(), String.valueOf(ex.getMessage()));
		}
	}

	private void heed(Branch current, Next next) {
		this.paused = next == Next.PAUSE;
		this.answered = System.nanoTime();
		if (next == Next.STOP) {
			throw current.leave(Why.STOPPED, "another node has the workflow");
		}
		if (next == Next.CANCEL) {
			cancel();
		}
	}

	/** Leaves the method, to run it again with the steps as they are stored now. */
	Unwind runAgain(Branch current) {
		this.again = true;
		return current.leave(Why.PAUSED, "the method runs again. Don't catch this");
	}

	static Unwind pause(Branch current, String name) {
		return current.leave(Why.PAUSED, "the method waits for '%s'. Don't catch this".formatted(name));
	}

	@Nullable Object read(Branch current, Type type, @Nullable String json) {
		return read(current, type, json, true);
	}

	@Nullable Object read(Branch current, Type type, @Nullable String json, boolean sameType) {
		try {
			return this.dropped.read(type, json, sameType);
		}
		catch (IllegalArgumentException ex) {
			throw postpone(current, null, Failure.of(ex).reason());
		}
	}

	/**
	 * Has the method try again later, as a step that has failed does. A value that this
	 * release can't read may be one of the next release.
	 * @param answer name of the answer that it can't read, or {@code null}
	 */
	Unwind postpone(Branch current, @Nullable String answer, String reason) {
		if (answer != null) {
			// A value of the wrong type must not keep a race from ending.
			current.checkRace();
		}
		this.progress.discard();
		if (isCancelling()) {
			// A replay skips nothing. It may be that of an ended work, whose argument is
			// gone.
			if (this.host.isHeld()) {
				logger.warn("The workflow '{}' is cancelled without what comes after this: {}", this.work.label(),
						ForeignText.of(reason));
			}
			return current.leave(Why.CANCELLED, "the workflow was cancelled");
		}
		store(current, Work.METHOD, Step.postponed(answer, reason, this.work.steps().get(Work.METHOD)));
		return pause(current, Work.METHOD);
	}

}
