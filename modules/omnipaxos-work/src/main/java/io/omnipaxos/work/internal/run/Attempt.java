package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.work.RetryAfterException;
import io.omnipaxos.work.StepCall;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.WorkTransactions;
import io.omnipaxos.work.internal.AdvisedJob;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.PlainCommits;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Pauses;
import io.omnipaxos.work.internal.base.StoredJson;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.method.JobStep;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.Stuck;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/** One attempt of a step that runs code of the application. */
public final class Attempt {

	private static final Logger logger = LoggerFactory.getLogger(Attempt.class);

	/** Only longer steps are worth a command that says that they run. */
	private static final Duration LONG = Duration.ofMillis(500);

	/** How long an interrupted step gets to end before its method continues. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	private static final String HAS_RUN = "The step has taken effect, so a retry does not run it again. Run it without a"
			+ " result, and read what you need in a further step. If it may run again, rename it, and let it return an"
			+ " ID or a record";

	private final Journal journal;

	private final Setup setup;

	private final Branch branch;

	private final String name;

	private final Options options;

	/** Has the place of the step, and its failures so far. */
	private final Step running;

	private final String key;

	/** Absent if the step is not transactional. */
	private final @Nullable StepTransaction transaction;

	/** Lets the next step that needs a connection begin. */
	private final Runnable release;

	private final Claimant claimant = Claimant.current();

	private final long begun = System.nanoTime();

	/** By the clock of the works, which tests can move. */
	private final long begunAt;

	private boolean announced;

	private boolean overdue;

	private boolean over;

	private boolean released;

	/** The thread that runs the code of the step, while it does. */
	private @Nullable Thread caller;

	/** Its job was cancelled, and has used up its grace period. */
	private volatile boolean interrupted;

	/** The stored step if this attempt has failed, and another one follows. */
	private @Nullable Step pause;

	/** The step was interrupted, and its result will not be used. */
	private volatile boolean abandoned;

	/** What the step has returned, by its JSON, if its type would not restore it. */
	private final Map<String, Object> unreadable = new ConcurrentHashMap<>();

	private Attempt(Journal journal, Branch branch, String name, Options options, Step running, Runnable release) {
		this.release = release;
		this.journal = journal;
		this.setup = journal.host.setup();
		this.branch = branch;
		this.name = name;
		this.options = options;
		this.running = running;
		this.key = keyOf(journal, name);
		this.transaction = options.transactional() ? new StepTransaction(journal, name, this.key) : null;
		this.begunAt = this.setup.clock.millis();
	}

	private static String keyOf(Journal journal, String name) {
		return UUID.nameUUIDFromBytes((journal.work.roundKey(name) + "/" + name).getBytes(StandardCharsets.UTF_8))
			.toString();
	}

	/**
	 * Returns the stored result of a step, or runs it if its time has come.
	 * @param code the class of the application's lambda
	 */
	static @Nullable Object step(Journal journal, String name, Type type, Options options, StepCall<?> step,
			Class<?> code) {
		Names.check(name);
		journal.values().check(type);
		Branch current = journal.current(name);
		Step known = journal.enter(current, name, Kind.RUN);
		String after = current.pass(name);
		if (options.transactional() && StepTransaction.isInDoubt(journal, name, known)) {
			known = new StepTransaction(journal, name, keyOf(journal, name))
				.recover(current, Step.running(after, known))
				.orElse(known);
		}
		if (known != null && known.isDone()) {
			if (StoredJson.UNSTORABLE.equals(known.text()) && type != Void.class && type != void.class) {
				throw current.leave(Why.FAILED,
						"The result of the step '%s' can't be stored. %s".formatted(name, HAS_RUN));
			}
			return journal.read(current, type, known.text());
		}
		if (known != null && known.phase() == Phase.FAILED && !journal.isUndoing(current)) {
			throw new StepFailedException(name, String.valueOf(known.text()));
		}
		while (true) {
			if (known != null && known.isWaiting()) {
				known = journal.waiting.await(current, name, known);
			}
			Attempt attempt = begin(journal, current, name, options, Step.running(after, known), known, code);
			Object result = attempt.run(type, step);
			known = attempt.pause;
			if (known == null) {
				return result;
			}
		}
	}

	private static Attempt begin(Journal journal, Branch current, String name, Options options, Step running,
			@Nullable Step known, Class<?> code) {
		journal.begin(current, name, running.after(), known);
		Setup setup = journal.host.setup();
		current.check(setup.tracing.refusal(name));
		current.check((options.transactional() && setup.transactions == null)
				? "The step '%s' needs a transaction, but the application has no transaction manager".formatted(name)
				: null);
		journal.crashes.check(current);
		journal.pace(current);
		Claimant claimant = claim(journal, current);
		Runnable release = awaitConnection(journal, current, claimant, code, options.transactional());
		try {
			journal.countStart(current, name);
			journal.crashes.begin(current);
			journal.confirm(current);
		}
		catch (RuntimeException | Error ex) {
			claimant.end();
			release.run();
			throw ex;
		}
		return new Attempt(journal, current, name, options, running, release);
	}

	private static Claimant claim(Journal journal, Branch current) {
		Setup setup = journal.host.setup();
		Claimant claimant = new Claimant(journal.work.method(), journal.queuedSteps);
		claimant.bind();
		journal.stepReached = journal.hasCalled ? setup.clock.millis() : 0;
		TimeLimit.watch(current, claimant);
		Rate rate = journal.isUndoing(current) ? null : journal.rate.getAndSet(null);
		if (rate != null) {
			rate.count(claimant);
		}
		return claimant;
	}

	/** Waits for the share of the pool, and returns what frees the step's part of it. */
	private static Runnable awaitConnection(Journal journal, Branch current, Claimant claimant, Class<?> code,
			boolean transactional) {
		Setup setup = journal.host.setup();
		PoolShare pool = journal.host.runs().pool;
		Runnable share = (pool != null) ? pool.await(journal, current, claimant, code, transactional) : () -> {
		};
		if (!transactional) {
			return share;
		}
		Runnable turn = Objects.requireNonNull(setup.transactions).takeTurn();
		return () -> {
			turn.run();
			share.run();
		};
	}

	/** Runs the step, and stores what has become of it. */
	private @Nullable Object run(Type type, StepCall<?> step) {
		String json;
		try {
			json = callWatched(() -> callInterruptibly(() -> callTraced(type, () -> call(step))));
		}
		catch (Unstorable ex) {
			throw unstorable(Objects.requireNonNull(ex.getCause()));
		}
		catch (StepTransaction.TakenOverException ex) {
			throw this.branch.leave(Why.STOPPED, "this node has lost its connections");
		}
		catch (Throwable ex) {
			this.pause = failed(ex);
			return null;
		}
		this.journal.store(this.branch, this.name, ended(Phase.DONE, json, this.running.attempts()),
				this.transaction != null);
		Object original = (json != null) ? this.unreadable.get(json) : null;
		if (original != null) {
			logger.warn("The workflow '{}' can't continue if it waits or is interrupted after '{}': {}",
					this.journal.work.label(), ForeignText.of(this.name), Values.askForType(type));
			return original;
		}
		// The same as in later runs, so that the method takes the same path.
		return this.journal.read(this.branch, type, json);
	}

	/** Another attempt would fail in the same way, and repeat what a plain step did. */
	private Unwind unstorable(Throwable cause) {
		if (this.transaction != null) {
			return Journal.unstorable(this.branch, this.name, cause);
		}
		store(Phase.DONE, StoredJson.UNSTORABLE, this.running.attempts());
		return this.branch.leave(Why.FAILED, "The result of the step '%s' can't be stored: %s. %s".formatted(this.name,
				Failure.of(cause).reason(), HAS_RUN));
	}

	private @Nullable Object call(StepCall<?> step) throws Exception {
		this.journal.hasCalled = true;
		this.claimant.call();
		return step.run(this.key);
	}

	private @Nullable String write(Type type, @Nullable Object result) {
		try {
			String json = this.journal.values().writeResult(type, result);
			if (json != null) {
				this.journal.checkSize(this.name, ended(Phase.DONE, json, 0), this.transaction != null);
			}
			if (json != null && result != null && StoredJson.parse(json).needsType()) {
				this.unreadable.put(json, result);
			}
			return json;
		}
		catch (RuntimeException | StackOverflowError ex) {
			// Entities that refer to each other overflow the stack, as in hashCode.
			throw new Unstorable(ex);
		}
	}

	private @Nullable String callInterruptibly(Callable<@Nullable String> step) throws Exception {
		setCaller(Thread.currentThread());
		try {
			checkInterrupt();
			String json = step.call();
			// A job may return early when it is interrupted. Only a commit shows that it
			// is done.
			if (this.transaction == null) {
				checkInterrupt();
			}
			return json;
		}
		finally {
			setCaller(null);
		}
	}

	private synchronized void setCaller(@Nullable Thread thread) {
		this.caller = thread;
	}

	private void checkInterrupt() throws InterruptedException {
		if (this.interrupted) {
			throw new InterruptedException("The job was cancelled");
		}
	}

	/** Interrupts a cancelled job, and returns false if that was done before. */
	public synchronized boolean interrupt() {
		if (this.interrupted) {
			return false;
		}
		this.interrupted = true;
		if (this.transaction != null) {
			this.transaction.abandon();
		}
		if (this.caller != null) {
			this.caller.interrupt();
		}
		return true;
	}

	/**
	 * Lets a job end without the thread that has ignored its interrupt. Stores its result
	 * if it has committed, as one has that hangs in a callback of the commit.
	 */
	public void giveUp() {
		logger.warn("The cancelled job '{}' has ignored its interrupt. Its thread keeps running, but no longer counts",
				this.journal.work.label());
		if (this.transaction != null && !this.transaction.abandon()) {
			this.transaction.awaitOutcome(new Branch(null, null))
				.map((committed) -> ended(Phase.DONE, committed.json(), this.running.attempts()))
				.ifPresent((done) -> this.journal.host.tell(this.journal.storing(this.name, done)));
		}
		abort();
	}

	/**
	 * Hung jobs would otherwise keep their locks, and all connections from other jobs.
	 */
	private void abort() {
		if (this.transaction == null || this.transaction.abort()) {
			release();
		}
	}

	private void release() {
		synchronized (this) {
			if (this.released) {
				return;
			}
			this.released = true;
		}
		this.release.run();
	}

	private boolean isJob() {
		return this.journal.method.job() != null;
	}

	private @Nullable String callTraced(Type type, Callable<@Nullable Object> code) throws Exception {
		Snapshot work = this.journal.work;
		return this.setup.tracing.<@Nullable String>step(work.id(), work.method(), this.name, work.trace(),
				() -> (this.transaction != null) ? callTransactional(this.transaction, type, code)
						: callPlain(() -> write(type, code.call())));
	}

	private @Nullable String callTransactional(StepTransaction transaction, Type type, Callable<@Nullable Object> code)
			throws Exception {
		AdvisedJob advice = JobStep.adviceOf(this.journal.method);
		if (advice == null) {
			return commit(transaction, type, code);
		}
		return write(type, advice.call(code, (method) -> {
			List<@Nullable Object> results = new ArrayList<>();
			String json = commit(transaction, type, () -> {
				results.add(0, method.call());
				return results.get(0);
			});
			// The method is not called if an earlier attempt has committed.
			return results.isEmpty() ? this.journal.values().read(type, json) : results.get(0);
		}));
	}

	private @Nullable String commit(StepTransaction transaction, Type type, Callable<@Nullable Object> code)
			throws Exception {
		return transaction.call(this.options.isolation(), () -> {
			Object result = code.call();
			transaction.flush();
			return write(type, result);
		});
	}

	private @Nullable String callPlain(Callable<@Nullable String> step) throws Exception {
		WorkTransactions transactions = this.setup.transactions;
		return (transactions != null) ? transactions.callPlain(step) : step.call();
	}

	private @Nullable String callWatched(Callable<@Nullable String> step) throws Throwable {
		this.branch.step = this.name;
		this.journal.attempts.add(this);
		try {
			Duration timeout = this.options.timeout();
			CompletableFuture<?> previous = this.journal.host.runs().lingering.get(this.key);
			if (previous != null && !await(previous, Objects.requireNonNullElse(timeout, GRACE))) {
				throw new TimeoutException("The previous attempt has timed out, and is still running on this node");
			}
			return (timeout != null || this.branch.lost != null)
					? callWithin(Objects.requireNonNullElse(timeout, Pauses.LONGEST), step) : step.call();
		}
		catch (Exception ex) {
			if (this.transaction == null || !this.transaction.mayHaveCommitted()) {
				throw ex;
			}
			String json = this.transaction.awaitOutcome(this.branch).orElseThrow(() -> ex).json();
			logger.warn("The step '{}' of the workflow '{}' has committed, so it is done despite this exception",
					ForeignText.of(this.name), this.journal.work.label(), ex);
			return json;
		}
		finally {
			this.branch.step = null;
			this.journal.attempts.remove(this);
			this.claimant.end();
			end();
			releaseAfterCode();
			this.journal.host.returned(this.journal.work);
			// The next step must not find the flag that this one has set.
			Thread.interrupted();
		}
	}

	/** A step that has outlived its timeout still has its connection. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void releaseAfterCode() {
		CompletableFuture<?> lingering = this.abandoned ? this.journal.host.runs().lingering.get(this.key) : null;
		if (lingering != null) {
			lingering.whenComplete((json, failure) -> release());
		}
		else {
			release();
		}
	}

	/** Uses another thread, because a step may ignore the interrupt. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable String callWithin(Duration timeout, Callable<@Nullable String> step) throws Throwable {
		CompletableFuture<@Nullable String> result = new CompletableFuture<>();
		Branch own = new Branch(null, null);
		own.step = this.name;
		PlainCommits commits = new PlainCommits();
		Thread thread = start(own, commits, step, result);
		Duration rest = awaitStep(result, timeout);
		if (result.isDone()) {
			this.branch.left = own.left;
			try {
				return result.get();
			}
			catch (ExecutionException ex) {
				throw Objects.requireNonNull(ex.getCause());
			}
		}
		TimeoutException late = new TimeoutException("The step has not ended within " + timeout);
		late.setStackTrace(thread.getStackTrace());
		this.journal.host.runs().lingering.put(this.key, result);
		result.whenComplete((json, failure) -> this.journal.host.runs().lingering.remove(this.key, result));
		this.abandoned = true;
		boolean committing = this.transaction != null && !this.transaction.abandon();
		thread.interrupt();
		if (committing) {
			throw late;
		}
		awaitInterrupted(result, rest);
		if (this.transaction == null && this.journal.names.hasCompensations() && !this.journal.isUndoing(this.branch)) {
			awaitCommits(commits, thread, result);
		}
		if (this.branch.hasLost() && result.isDone() && !result.isCompletedExceptionally()) {
			return result.get();
		}
		this.branch.checkRace();
		throw this.journal.isCancelling() ? this.branch.leave(Why.CANCELLED, "the workflow was cancelled") : late;
	}

	private void awaitInterrupted(CompletableFuture<?> result, Duration rest) {
		// No compensation must overtake the step that it undoes.
		boolean patient = !this.branch.hasLost() || this.journal.names.hasCompensations();
		await(result, (patient && rest.compareTo(GRACE) > 0) ? rest : GRACE);
		if (isJob() && !result.isDone()) {
			abort();
		}
	}

	/** The database ignores an interrupt, and tells the outcome only to the step. */
	private void awaitCommits(PlainCommits commits, Thread step, CompletableFuture<?> result) {
		for (int tried = 0; !result.isDone() && !commits.forbid(step); tried++) {
			if (!this.journal.host.isHeld() || this.journal.host.isClosing()) {
				throw this.branch.leave(Why.STOPPED, "this node stops, or has lost its connections");
			}
			StepTransaction.logWait(this.journal, this.name, tried, "It was interrupted while it writes");
			await(result, GRACE);
		}
	}

	/**
	 * Returns what is left of a timeout, against which no wait for a connection counts.
	 */
	private Duration awaitStep(CompletableFuture<?> result, Duration timeout) {
		long started = this.claimant.nanoTime();
		CompletableFuture<?> end = endOrInterruption(result);
		Duration rest = timeout;
		while (rest.toMillis() > 0 && !end.isDone()) {
			await(end, rest);
			rest = timeout.minusNanos(this.claimant.nanoTime() - started);
		}
		return rest;
	}

	private CompletableFuture<?> endOrInterruption(CompletableFuture<?> result) {
		boolean cancellable = hasTimeout() && !isJob() && !this.journal.isUndoing(this.branch);
		return CompletableFuture.anyOf(result, cancellable ? this.journal.cancelled : result,
				(this.branch.lost != null) ? this.branch.lost : result);
	}

	private Thread start(Branch own, PlainCommits commits, Callable<@Nullable String> step,
			CompletableFuture<@Nullable String> result) {
		Map<String, String> context = MDC.getCopyOfContextMap();
		return this.setup.threads.startHelper(() -> {
			this.journal.use(own);
			this.claimant.bind();
			commits.bind();
			try {
				MDC.setContextMap((context != null) ? context : Map.of());
				result.complete(step.call());
			}
			catch (Throwable ex) {
				result.completeExceptionally(ex);
			}
		});
	}

	/**
	 * Returns whether a future has completed in time. An interrupt does not end the wait.
	 */
	private static boolean await(CompletableFuture<?> future, Duration patience) {
		return future.handle((result, failure) -> true)
			.completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
			.join();
	}

	/**
	 * Stores a failure, and returns the step that waits for its next attempt.
	 * @throws StepFailedException if this was the last attempt
	 */
	private Step failed(Throwable thrown) {
		if (this.branch.left != null) {
			throw this.branch.left;
		}
		this.branch.check(this.journal.misuse);
		if (this.interrupted) {
			// This leaves the method, without a failure to report.
			this.journal.confirm(this.branch);
		}
		int attempt = this.running.attempts() + 1;
		// The application may have closed what the step needs.
		if (this.journal.host.isClosing() && !this.options.isFatal(thrown)) {
			throw this.branch.leave(Why.PAUSED, "this node stops");
		}
		Failure failure = Failure.of(thrown);
		boolean last = this.options.isLast(attempt, thrown);
		if (last || !Pauses.isPoll(failure.reason())) {
			logger
				.atLevel(last ? Level.WARN
						: this.journal.host.runs().retryWarnings.next(this.journal.work.method(), System.nanoTime()))
				.setCause(isNew(failure) ? thrown : null)
				.log("The step '{}' of the workflow '{}' failed, attempt {}: {}", ForeignText.of(this.name),
						this.journal.work.label(), attempt, ForeignText.of(failure.reason()));
			IncidentReporter.send(this.journal, this.name, attempt,
					TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.begun), thrown);
		}
		if (!last) {
			Step waiting = (thrown instanceof RetryAfterException chosen)
					? Step.failed(this.running.after(), failure.reason(), attempt, chosen.pauseBeforeRetry())
					: Step.failed(this.running.after(), failure.reason(), attempt, this.options.pauses());
			this.journal.store(this.branch, this.name, waiting);
			return waiting;
		}
		store(Phase.FAILED, failure.text(), attempt);
		throw new StepFailedException(this.name, failure.text());
	}

	/**
	 * In an outage, the stacks of all attempts would fill the log. Numbers often differ.
	 */
	private boolean isNew(Failure failure) {
		String before = this.running.text();
		return before == null || !before.replaceAll("\\d", "").equals(failure.reason().replaceAll("\\d", ""));
	}

	private void store(Phase phase, @Nullable String text, int failures) {
		this.journal.store(this.branch, this.name, ended(phase, text, failures));
	}

	private Step ended(Phase phase, @Nullable String text, int failures) {
		long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.begun);
		return new Step(Kind.RUN, phase, this.running.after(), text, failures, 0, millis);
	}

	/** Nothing is reported after this, so that no report overtakes the result. */
	private synchronized void end() {
		this.over = true;
	}

	public boolean hasTimeout() {
		return this.options.timeout() != null;
	}

	/**
	 * Tells the cluster that this takes long.
	 * @param cluster submits a command without waiting
	 */
	public synchronized void report(Consumer<Command<WorkTable, ?>> cluster) {
		if (this.over || System.nanoTime() - this.begun < LONG.toNanos()) {
			return;
		}
		// After a crash the start was counted, which storing the step would undo.
		if (!this.announced && this.journal.work.starts() == null) {
			this.announced = true;
			cluster.accept(this.journal.storing(this.name, this.running));
		}
		if (!this.overdue && !hasTimeout() && this.setup.clock.millis() - this.begunAt > Stuck.OVERDUE.toMillis()) {
			this.overdue = true;
			logger.warn(
					"The step '{}' of the workflow '{}' has been running for more than {} minutes. Give it a timeout",
					ForeignText.of(this.name), this.journal.work.label(), Stuck.OVERDUE.toMinutes());
			cluster.accept(new RunCommand.Overdue(this.journal.work.id(), this.journal.turn, this.name));
		}
	}

	/**
	 * Tells the cluster that the end of this node is not the fault of the step.
	 * @param cluster submits a command without waiting
	 */
	public synchronized void reportShutdown(Consumer<Command<WorkTable, ?>> cluster) {
		Snapshot work = this.journal.work;
		Map<String, Integer> starts = work.starts();
		if (!this.over && starts != null) {
			cluster.accept(
					new RunCommand.Begin(work.id(), this.journal.turn, this.name, starts.getOrDefault(this.name, 0)));
		}
		if (!this.over && isJob()) {
			cluster.accept(this.journal.crashes.shutdown());
		}
	}

	/** The step has returned what can't be stored. Its transaction is rolled back. */
	private static final class Unstorable extends RuntimeException {

		private static final long serialVersionUID = 1L;

		Unstorable(Throwable cause) {
			super(cause);
		}

	}

}
