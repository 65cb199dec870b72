package io.omnipaxos.work.internal.run;

import java.net.SocketException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.PlainCommits;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Pauses;
import io.omnipaxos.work.internal.run.Unwind.Why;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Calls the code of an {@link Attempt}, and interrupts it after its timeout, a
 * cancellation or a lost race. Thread-safe.
 */
final class InterruptibleCall {

	/** How long an interrupted step gets to end before its method continues. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	/** How often an interrupt is tried again while it has to wait for a statement. */
	private static final Duration POLL = Duration.ofMillis(20);

	private final Journal journal;

	private final Branch branch;

	private final String name;

	private final String key;

	private final @Nullable Duration timeout;

	/** Absent if the step is not transactional. */
	private final @Nullable StepTransaction transaction;

	/** Lets the next step that needs a connection begin. */
	private final Runnable release;

	private final Claimant claimant = Claimant.current();

	private final OrphanedStatements orphans;

	/** It gets a platform thread instead of a virtual one. */
	private final boolean diverted;

	private boolean released;

	/** The thread that runs the code of the step, while it does. */
	private @Nullable Thread caller;

	/** Its job was cancelled, and has used up its grace period. */
	private volatile boolean interrupted;

	/** The step was interrupted, and its result will not be used. */
	private volatile boolean abandoned;

	/** It may finish its statement, so it still needs its share of the pool. */
	private volatile boolean keepsConnection;

	/** Its interrupt has met no statement, but would leave the next one behind. */
	private volatile boolean mayOrphan;

	InterruptibleCall(Journal journal, Branch branch, String name, String key, @Nullable Duration timeout,
			@Nullable StepTransaction transaction, Runnable release) {
		this.journal = journal;
		this.branch = branch;
		this.name = name;
		this.key = key;
		this.timeout = timeout;
		this.transaction = transaction;
		this.release = release;
		this.orphans = journal.host.runs().orphans;
		this.diverted = this.orphans.needsPlatformThread(journal.work.method());
	}

	/** Calls the step once its previous attempt has ended, and returns its JSON. */
	@Nullable String run(Callable<@Nullable String> step) throws Throwable {
		CompletableFuture<?> previous = this.journal.host.runs().lingering.get(this.key);
		if (previous != null && !await(previous, Objects.requireNonNullElse(this.timeout, GRACE))) {
			throw new TimeoutException("The previous attempt has timed out, and is still running on this node");
		}
		return (this.timeout != null || this.branch.lost != null || (this.diverted && isJob()))
				? callWithin(Objects.requireNonNullElse(this.timeout, Pauses.LONGEST), step) : callInterruptibly(step);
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
			if (!this.abandoned) {
				this.orphans.forget(this.key);
			}
			return json;
		}
		catch (Exception ex) {
			if (this.mayOrphan && Failure.isCausedBy(ex, SQLException.class)
					&& Failure.isCausedBy(ex, SocketException.class)) {
				this.orphans.tryAdd(this.journal.work.method(), this.key);
			}
			throw ex;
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
	synchronized boolean interrupt() {
		if (this.interrupted) {
			return false;
		}
		this.interrupted = true;
		if (this.transaction != null) {
			this.transaction.abandon();
		}
		interruptSoon(() -> this.caller);
		return true;
	}

	boolean isInterrupted() {
		return this.interrupted;
	}

	/**
	 * Interrupts a thread as soon as the {@link OrphanedStatements} allow it.
	 * @param target has no thread once that does something else
	 */
	private synchronized void interruptSoon(Supplier<@Nullable Thread> target) {
		Thread thread = target.get();
		if (thread == null) {
			return;
		}
		if (this.journal.host.setup().threads.areVirtual()) {
			boolean inStatement = PlainCommits.isInStatement(thread);
			this.mayOrphan = !inStatement;
			this.keepsConnection = inStatement && !this.orphans.tryAdd(this.journal.work.method(), this.key);
		}
		if (this.keepsConnection && !this.diverted) {
			DaemonThread.after(POLL.toMillis(), TimeUnit.MILLISECONDS).execute(() -> interruptSoon(target));
		}
		else {
			thread.interrupt();
		}
	}

	/**
	 * Hung jobs would otherwise keep their locks, and all connections from other jobs.
	 */
	void abort() {
		if ((this.transaction != null) ? this.transaction.abort() : !this.keepsConnection) {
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

	/** A step that has outlived its timeout still has its connection. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void releaseAfterCode() {
		CompletableFuture<?> lingering = this.abandoned ? this.journal.host.runs().lingering.get(this.key) : null;
		if (lingering != null) {
			lingering.whenComplete((json, failure) -> release());
		}
		else {
			release();
		}
	}

	/** Uses another thread, because a step may ignore the interrupt. */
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
		linger(result);
		boolean committing = this.transaction != null && !this.transaction.abandon();
		interruptSoon(() -> thread);
		if (this.keepsConnection || this.diverted) {
			// The interrupt would have closed the connection of an open transaction.
			commits.forbid(thread);
		}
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

	/** The next attempt on this node waits for the code of this one. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void linger(CompletableFuture<?> result) {
		this.journal.host.runs().lingering.put(this.key, result);
		result.whenComplete((json, failure) -> this.journal.host.runs().lingering.remove(this.key, result));
		this.abandoned = true;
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
		boolean cancellable = this.timeout != null && !isJob() && !this.journal.isUndoing(this.branch);
		return CompletableFuture.anyOf(result, cancellable ? this.journal.cancelled : result,
				(this.branch.lost != null) ? this.branch.lost : result);
	}

	private Thread start(Branch own, PlainCommits commits, Callable<@Nullable String> step,
			CompletableFuture<@Nullable String> result) {
		Map<String, String> context = MDC.getCopyOfContextMap();
		return this.journal.host.setup().threads.startHelper(!this.diverted, () -> {
			this.journal.use(own);
			this.claimant.bind();
			commits.bind();
			try {
				MDC.setContextMap((context != null) ? context : Map.of());
				result.complete(callInterruptibly(step));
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

}
