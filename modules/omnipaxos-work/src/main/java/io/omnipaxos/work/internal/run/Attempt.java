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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.work.RetryAfterException;
import io.omnipaxos.work.StepCall;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.WorkTransactions;
import io.omnipaxos.work.internal.AdvisedJob;
import io.omnipaxos.work.internal.Claimant;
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

	private final InterruptibleCall call;

	private final Claimant claimant = Claimant.current();

	private final long begun = System.nanoTime();

	/** By the clock of the works, which tests can move. */
	private final long begunAt;

	private boolean announced;

	private boolean overdue;

	private boolean over;

	/** The stored step if this attempt has failed, and another one follows. */
	private @Nullable Step pause;

	/** The MDC with which its code has begun, and with which a failure is logged. */
	private volatile @Nullable Map<String, String> context;

	/** What the step has returned, by its JSON, if its type would not restore it. */
	private final Map<String, Object> unreadable = new ConcurrentHashMap<>();

	private Attempt(Journal journal, Branch branch, String name, Options options, Step running, Runnable release) {
		this.journal = journal;
		this.setup = journal.host.setup();
		this.branch = branch;
		this.name = name;
		this.options = options;
		this.running = running;
		this.key = keyOf(journal, name);
		this.transaction = options.transactional() ? new StepTransaction(journal, name, this.key) : null;
		this.call = new InterruptibleCall(journal, branch, name, this.key, options.timeout(), this.transaction,
				release);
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
		claimant.onChange(() -> journal.host.runs().queued.update(journal));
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
			json = callWatched(() -> callTraced(type, () -> call(step)));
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

	/** Interrupts a cancelled job, and returns false if that was done before. */
	public boolean interrupt() {
		return this.call.interrupt();
	}

	/**
	 * Takes its connection from a job that has ignored its interrupt. Stores its result
	 * if it has committed, as one has that hangs in a callback of the commit. It may be
	 * repeated.
	 */
	public void giveUp() {
		if (this.transaction != null && !this.transaction.abandon()) {
			this.transaction.awaitOutcome(new Branch(null, null))
				.map((committed) -> ended(Phase.DONE, committed.json(), this.running.attempts()))
				.ifPresent((done) -> this.journal.host.tell(this.journal.storing(this.name, done)));
		}
		this.call.abort();
	}

	private @Nullable String callTraced(Type type, Callable<@Nullable Object> code) throws Exception {
		Snapshot work = this.journal.work;
		return this.setup.tracing.<@Nullable String>step(work.id(), work.method(), this.name, work.trace(), () -> {
			this.context = MDC.getCopyOfContextMap();
			return (this.transaction != null) ? callTransactional(this.transaction, type, code)
					: callPlain(() -> write(type, code.call()));
		});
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
			this.journal.host.runs().queued.update(this.journal);
			return this.call.run(step);
		}
		catch (Exception ex) {
			if (this.transaction == null || !this.transaction.mayHaveCommitted()) {
				throw ex;
			}
			String json = this.transaction.awaitOutcome(this.branch).orElseThrow(() -> ex).json();
			logger.warn("The step '{}' of the workflow '{}' has committed, so it is done despite this exception",
					ForeignText.of(this.name), this.journal.work.label(), LogLines.escape(ex));
			return json;
		}
		finally {
			this.branch.step = null;
			this.journal.attempts.remove(this);
			this.claimant.end();
			end();
			this.call.releaseAfterCode();
			this.journal.host.returned(this.journal.work);
			// The next step must not find the flag that this one has set.
			Thread.interrupted();
		}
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
		if (this.call.isInterrupted()) {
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
			log(thrown, failure, attempt, last);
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

	private void log(Throwable thrown, Failure failure, int attempt, boolean last) {
		Map<String, String> before = Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
		MDC.setContextMap(Objects.requireNonNullElse(this.context, before));
		try {
			logger
				.atLevel(last ? Level.WARN
						: this.journal.host.runs().retryWarnings.next(this.journal.work.method(), System.nanoTime()))
				.setCause(isNew(failure) ? LogLines.escape(thrown) : null)
				.log("The step '{}' of the workflow '{}' failed, attempt {}: {}", ForeignText.of(this.name),
						this.journal.work.label(), attempt, ForeignText.of(failure.reason()));
		}
		finally {
			MDC.setContextMap(before);
		}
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
		if (!this.over && this.journal.method.job() != null) {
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
