package io.omnipaxos.messaging;

import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The events of one thread that wait for their transaction, or for an earlier event.
 * Transactions within each other, and their callbacks, complete in another order than
 * they publish. Thread-safe, as JTA may complete a transaction on another thread.
 */
final class WaitingEvents {

	private static final ThreadLocal<@Nullable WaitingEvents> OF_THREAD = new ThreadLocal<>();

	private final Queue<Event> events = new ArrayDeque<>();

	/** For each savepoint that has events before it, the number of the first after it. */
	private final IdentityHashMap<Object, Long> savepoints = new IdentityHashMap<>();

	private long nextNumber;

	private WaitingEvents() {
	}

	/**
	 * Sends an event after the earlier ones of this thread, and after the commit if there
	 * is a transaction.
	 */
	static void sendInOrder(Runnable send) {
		WaitingEvents waiting = OF_THREAD.get();
		if (waiting == null) {
			waiting = new WaitingEvents();
			OF_THREAD.set(waiting);
		}
		Event event = waiting.add(send);
		if (TransactionSynchronizationManager.isSynchronizationActive()
				&& TransactionSynchronizationManager.isActualTransactionActive()) {
			TransactionSynchronizationManager.registerSynchronization(event);
		}
		else {
			event.afterCompletion(TransactionSynchronization.STATUS_COMMITTED);
		}
	}

	private synchronized Event add(Runnable send) {
		Event event = new Event(this.nextNumber++, send);
		this.events.add(event);
		return event;
	}

	private void sendCompleted() {
		while (!this.events.isEmpty() && this.events.element().completed) {
			Event first = this.events.remove();
			if (!first.rolledBack) {
				first.send.run();
			}
		}
		if (this.events.isEmpty() && OF_THREAD.get() == this) {
			OF_THREAD.remove();
		}
	}

	private final class Event implements TransactionSynchronization {

		private final long number;

		private final Runnable send;

		private boolean completed;

		private boolean rolledBack;

		/** Spring reports no outcome to a method that joins a completed transaction. */
		private boolean succeeded;

		Event(long number, Runnable send) {
			this.number = number;
			this.send = send;
		}

		/** After the evictions of caches, so that receivers load new values. */
		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE + 1;
		}

		@Override
		public void savepoint(Object savepoint) {
			synchronized (WaitingEvents.this) {
				WaitingEvents.this.savepoints.put(savepoint, WaitingEvents.this.nextNumber);
			}
		}

		@Override
		public void savepointRollback(Object savepoint) {
			synchronized (WaitingEvents.this) {
				this.rolledBack |= this.number >= WaitingEvents.this.savepoints.getOrDefault(savepoint, 0L);
			}
		}

		@Override
		public void afterCommit() {
			synchronized (WaitingEvents.this) {
				this.succeeded = true;
			}
		}

		/**
		 * Unlike afterCommit, this is also called if it is registered during the commit.
		 */
		@Override
		public void afterCompletion(int status) {
			synchronized (WaitingEvents.this) {
				this.completed = true;
				this.rolledBack |= (status == STATUS_UNKNOWN) ? !this.succeeded : status == STATUS_ROLLED_BACK;
				sendCompleted();
			}
		}

	}

}
