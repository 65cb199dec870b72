package io.omnipaxos.work.internal.run;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.WorkTransactions;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.method.JobStep;
import io.omnipaxos.work.internal.run.Unwind.Why;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The transaction of one {@link Attempt}. A method only gets past a transactional step
 * when it is known whether that has committed. An attempt is either abandoned before its
 * commit begins, and then rolls back, or the database tells its outcome. Thread-safe.
 */
final class StepTransaction {

	private static final Logger logger = LoggerFactory.getLogger(StepTransaction.class);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private static final int TRIES_PER_WARNING = 60;

	private final Journal journal;

	private final WorkTransactions transactions;

	private final String name;

	private final String stepKey;

	/** The key of the latest transaction. */
	private volatile String key;

	/** Advice may call a job several times, as once for each tenant. */
	private final AtomicInteger commits = new AtomicInteger();

	private boolean abandoned;

	private boolean committing;

	StepTransaction(Journal journal, String name, String key) {
		this.journal = journal;
		this.transactions = Objects.requireNonNull(journal.host.setup().transactions);
		this.name = name;
		this.stepKey = key;
		this.key = key;
	}

	/**
	 * Only a run that was interrupted leaves the outcome of a transaction open. The
	 * advice of a job runs again instead, because it may choose the database, or have
	 * further calls to make.
	 */
	static boolean isInDoubt(Journal journal, String name, @Nullable Step known) {
		if (JobStep.adviceOf(journal.method) != null && !journal.isCancelling()) {
			return false;
		}
		return journal.crashes.mayHaveCommitted() && journal.host.isHeld() && journal.host.setup().transactions != null
				&& ((known != null) ? !known.hasEnded() : !journal.work.steps().containsKey(name));
	}

	/**
	 * Stores the step if it has committed. A method that is cancelled would otherwise end
	 * here, and never add the compensation that follows.
	 */
	Optional<Step> recover(Branch current, Step running) {
		Runnable release = this.transactions.takeTurn();
		Optional<Step> done;
		try {
			done = awaitOutcome(current)
				.map((one) -> new Step(Kind.RUN, Phase.DONE, running.after(), one.json(), running.attempts(), 0, 0));
		}
		finally {
			release.run();
		}
		done.ifPresent((step) -> this.journal.store(current, this.name, step, true));
		return done;
	}

	/** Calls the step, unless it has committed before, and returns its result. */
	@Nullable String call(@Nullable Integer isolation, Callable<@Nullable String> step) throws Exception {
		Callable<@Nullable String> checked = () -> {
			// Another node may have looked for the outcome before this one had the key.
			if (!this.journal.host.isHeld()) {
				throw new TakenOverException();
			}
			proceed(false);
			String json = step.call();
			proceed(true);
			return json;
		};
		String id = this.journal.work.id();
		this.key = (this.commits.get() == 0) ? this.stepKey
				: UUID.nameUUIDFromBytes((this.stepKey + "/" + this.commits).getBytes(StandardCharsets.UTF_8))
					.toString();
		String json = (isolation != null) ? this.transactions.once(id, this.key, isolation, checked)
				: this.transactions.once(id, this.key, checked);
		this.commits.incrementAndGet();
		return json;
	}

	/** Rolls a transaction back whose step has ignored the interrupt, as JDBC does. */
	private synchronized void proceed(boolean toCommit) throws TimeoutException {
		if (this.abandoned) {
			throw new TimeoutException("The step has ended too late");
		}
		this.committing = toCommit;
	}

	void flush() {
		this.transactions.flush();
	}

	/** Prevents the commit, and returns false if that has already begun. */
	synchronized boolean abandon() {
		this.abandoned = true;
		return !this.committing;
	}

	/** Closes the connection of an abandoned step, and returns whether it is replaced. */
	boolean abort() {
		return this.transactions.abort(this.key);
	}

	synchronized boolean mayHaveCommitted() {
		return this.committing;
	}

	/**
	 * Waits until no transaction of the step is open, and returns what has committed.
	 * @throws Unwind if this node stops first. The run then counts as interrupted, so
	 * that the next one asks again
	 */
	Optional<Committed> awaitOutcome(Branch branch) {
		for (int tried = 0; this.journal.host.isHeld() && (tried == 0 || !this.journal.host.isClosing()); tried++) {
			Thread.interrupted();
			try {
				return Optional.of(new Committed(this.transactions.once(this.journal.work.id(), this.key, () -> {
					throw new NotCommittedException();
				})));
			}
			catch (Exception ex) {
				if (Failure.causes(ex).anyMatch(NotCommittedException.class::isInstance)) {
					return Optional.empty();
				}
				logWait(this.journal, this.name, tried, Failure.of(ex).reason());
				LockSupport.parkNanos(PAUSE.toNanos());
			}
		}
		throw branch.leave(Why.STOPPED, "this node stops, or has lost its connections");
	}

	static void logWait(Journal journal, String name, int tried, String reason) {
		logger.atLevel((tried % TRIES_PER_WARNING == 0) ? Level.WARN : Level.DEBUG)
			.log("The workflow '{}' waits until the database tells whether its step '{}' has committed: {}",
					journal.work.label(), ForeignText.of(name), ForeignText.of(reason));
	}

	/** The result of a step whose transaction has committed. */
	record Committed(@Nullable String json) {
	}

	/** The step has not begun, because another node may have its workflow. */
	static final class TakenOverException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

	/** Rolls back a transaction that has only found the key of the step to be free. */
	private static final class NotCommittedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
