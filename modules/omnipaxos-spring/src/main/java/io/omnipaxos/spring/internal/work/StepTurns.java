package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.FairQueue;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Limits how many steps are in a transaction at the same time, so that they leave
 * connections to requests. A transactional step has its turn throughout. A plain step
 * takes one for each transaction that its code begins. The durable methods share the
 * turns equally. Thread-safe.
 */
final class StepTurns implements TransactionExecutionListener {

	/** Fewer turns can't spare one. */
	private static final int ENOUGH = 4;

	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable PlainStep> current = new ThreadLocal<>();

	/** Each semaphore gets a permit when its step gets a turn. */
	private final FairQueue<Semaphore> queue = new FairQueue<>();

	private final int count;

	/**
	 * So many turns only go to a method that has none, as those of others may be long.
	 */
	private final int spare;

	private final Duration patience;

	/** By method, when a turn has last ended that it had, or was allowed to take. */
	private final Map<String, Long> lastChances = new HashMap<>();

	/**
	 * Creates turns.
	 * @param patience plain steps continue without a turn if none that they may take ends
	 * for this long. They may hold a lock that the others wait for.
	 */
	StepTurns(int count, Duration patience) {
		this.count = count;
		this.spare = (count >= ENOUGH) ? 1 : 0;
		this.patience = patience;
	}

	/** Returns how many turns one method can have. */
	int shared() {
		return this.count - this.spare;
	}

	/** Replaces the listeners of a manager, as other threads may be reading them. */
	void observe(ConfigurableTransactionManager manager) {
		List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
		listeners.add(0, this);
		manager.setTransactionExecutionListeners(listeners);
	}

	/** Waits for the turn of a transactional step, and returns what ends it. */
	Runnable take() {
		Claimant claimant = Claimant.current();
		claimant.beginWait();
		request(claimant).acquireUninterruptibly();
		claimant.endWait();
		return () -> end(claimant);
	}

	private synchronized Semaphore request(Claimant claimant) {
		Semaphore turn = new Semaphore(0);
		this.lastChances.putIfAbsent(claimant.method(), System.nanoTime());
		this.queue.add(claimant.method(), turn);
		grantNext();
		return turn;
	}

	/** Returns false if the turn was granted meanwhile. */
	private synchronized boolean withdraw(Claimant claimant, Semaphore turn) {
		return this.queue.remove(claimant.method(), turn);
	}

	private synchronized void end(Claimant claimant) {
		this.queue.release(claimant.method());
		Long now = System.nanoTime();
		this.lastChances
			.replaceAll((method, last) -> (method.equals(claimant.method()) || mayTake(method)) ? now : last);
		grantNext();
	}

	private boolean mayTake(String method) {
		return this.queue.total() < shared() || this.queue.taken(method) == 0;
	}

	private synchronized boolean isStalled(Claimant claimant) {
		long last = Objects.requireNonNull(this.lastChances.get(claimant.method()));
		return System.nanoTime() - last >= this.patience.toNanos();
	}

	private void grantNext() {
		Semaphore next = (this.queue.total() < this.count) ? this.queue.poll(this::mayTake) : null;
		if (next != null) {
			next.release();
		}
	}

	@Nullable String callPlain(Callable<@Nullable String> code) throws Exception {
		PlainStep step = new PlainStep();
		this.current.set(step);
		try {
			return code.call();
		}
		finally {
			this.current.remove();
			step.leave();
		}
	}

	@Override
	public void beforeBegin(TransactionExecution transaction) {
		PlainStep step = this.current.get();
		if (step != null && step.outermost == null) {
			step.hasTurn = awaitTurn(step.claimant);
			step.outermost = transaction;
		}
	}

	private boolean awaitTurn(Claimant claimant) {
		Semaphore turn = request(claimant);
		claimant.beginWait();
		try {
			while (!turn.tryAcquire(this.patience.toNanos(), TimeUnit.NANOSECONDS)) {
				if (isStalled(claimant)) {
					return !withdraw(claimant, turn);
				}
			}
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			// An interrupted step may still clean up, as a pool would let it.
			if (!withdraw(claimant, turn)) {
				return true;
			}
			throw new CannotCreateTransactionException("The step was interrupted while it waited for a connection", ex);
		}
		finally {
			claimant.endWait();
		}
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure != null) {
			ended(transaction);
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
		ended(transaction);
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
		ended(transaction);
	}

	private void ended(TransactionExecution transaction) {
		PlainStep step = this.current.get();
		if (step != null && transaction.equals(step.outermost)) {
			step.leave();
		}
	}

	private final class PlainStep {

		private final Claimant claimant = Claimant.current();

		/** Transactions inside this one take no turn, or they could wait for it. */
		private @Nullable TransactionExecution outermost;

		private boolean hasTurn;

		void leave() {
			if (this.hasTurn) {
				end(this.claimant);
			}
			this.hasTurn = false;
			this.outermost = null;
		}

	}

}
