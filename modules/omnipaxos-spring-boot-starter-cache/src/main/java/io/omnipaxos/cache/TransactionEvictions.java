package io.omnipaxos.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.support.ResourceHolderSynchronization;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The evictions of one transaction, which are sent when it has completed. Before, another
 * request could cache the old row again. They are also sent after a rollback, because
 * uncommitted data may have been cached. For the thread of the transaction.
 */
final class TransactionEvictions implements TransactionSynchronization {

	private static final Logger logger = LoggerFactory.getLogger(TransactionEvictions.class);

	/** Spares hits the search for their transaction. */
	private static final AtomicInteger OPEN = new AtomicInteger();

	/** Packages whose synchronizations only release resources. */
	private static final List<String> SILENT = List.of("org.springframework.jdbc.", "org.mybatis.spring.");

	private final Evictions evictions;

	private final Set<Integer> slots = new LinkedHashSet<>();

	/** For each slot, what stores its new value, given the index of the eviction. */
	private final Map<Integer, Consumer<Long>> updates = new HashMap<>();

	/** For each slot, the value that only this transaction sees. */
	private final Map<Integer, Uncommitted> values = new HashMap<>();

	private final List<Put> puts = new ArrayList<>();

	private boolean mayWaitLater;

	private TransactionEvictions(Evictions evictions) {
		this.evictions = evictions;
	}

	static boolean isInTransaction() {
		return TransactionSynchronizationManager.isSynchronizationActive()
				&& TransactionSynchronizationManager.isActualTransactionActive();
	}

	static boolean mayWrite() {
		return isInTransaction() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
	}

	/**
	 * Evicts a slot when the current transaction has completed.
	 * @param update gets the index of the eviction, unless it is rolled back or overtaken
	 */
	static void add(Evictions evictions, int slot, Consumer<Long> update) {
		TransactionEvictions current = open(evictions);
		current.slots.add(slot);
		current.updates.put(slot, update);
		current.values.remove(slot);
		if (Slots.isOfCache(slot)) {
			current.values.values().removeIf((value) -> value.cache().cacheSlot() == slot);
		}
	}

	/** Sends puts when the current transaction has completed. */
	static void add(Evictions evictions, List<Put> puts) {
		open(evictions).puts.addAll(puts);
	}

	private static TransactionEvictions open(Evictions evictions) {
		TransactionEvictions current = current(evictions.freshness());
		if (current == null) {
			current = new TransactionEvictions(evictions);
			TransactionSynchronizationManager.registerSynchronization(current);
			OPEN.incrementAndGet();
		}
		return current;
	}

	/** Runs an action once the values that this thread has put are in their caches. */
	static void afterStoring(Runnable action) {
		if (!isInTransaction()) {
			action.run();
			return;
		}
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				action.run();
			}

		});
	}

	/**
	 * Returns whether the current transaction has evicted a key or its cache. Then it
	 * must see its own changes, and the other threads must not.
	 */
	static boolean hasEvicted(Freshness freshness, int keySlot, int cacheSlot) {
		TransactionEvictions current = current(freshness);
		return current != null && (current.slots.contains(keySlot) || current.slots.contains(cacheSlot));
	}

	/** Keeps a value for the current transaction, if that has evicted its key. */
	static void keep(Freshness freshness, int slot, Uncommitted value) {
		TransactionEvictions current = current(freshness);
		if (current != null && hasEvicted(freshness, slot, value.cache().cacheSlot())) {
			current.values.put(slot, value);
		}
	}

	/** Returns the values that only the current transaction sees, by their slots. */
	static Map<Integer, Uncommitted> kept(Freshness freshness) {
		TransactionEvictions current = current(freshness);
		return (current != null) ? current.values : Map.of();
	}

	private static @Nullable TransactionEvictions current(Freshness freshness) {
		if (OPEN.get() > 0 && TransactionSynchronizationManager.isSynchronizationActive()) {
			for (TransactionSynchronization any : TransactionSynchronizationManager.getSynchronizations()) {
				if (any instanceof TransactionEvictions found && found.evictions.freshness() == freshness) {
					return found;
				}
			}
		}
		return null;
	}

	/** Listeners for the end of the transaction find the caches evicted. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void savepointRollback(Object savepoint) {
		this.updates.clear();
		this.values.clear();
	}

	@Override
	public void beforeCompletion() {
		this.mayWaitLater = TransactionSynchronizationManager.getSynchronizations()
			.stream()
			.allMatch(TransactionEvictions::tellsNothing);
	}

	/** Any other may announce the change, and whatever reacts must not get old values. */
	private static boolean tellsNothing(TransactionSynchronization other) {
		return other instanceof ResourceHolderSynchronization || other instanceof TransactionEvictions
				|| other instanceof EarlierReads.Start
				|| SILENT.stream().anyMatch(other.getClass().getName()::startsWith);
	}

	/** The jobs of a transaction start in this phase, and must not read old values. */
	@Override
	public void afterCommit() {
		if (!this.mayWaitLater) {
			send(STATUS_COMMITTED);
		}
	}

	/** Also sends what the callbacks of the commit have added. */
	@Override
	public void afterCompletion(int status) {
		OPEN.decrementAndGet();
		if (this.mayWaitLater) {
			TransactionalCall.afterRelease(() -> send(status));
		}
		else {
			send(status);
		}
	}

	private void send(int status) {
		if (status != STATUS_COMMITTED) {
			this.puts.forEach((put) -> this.slots.add(put.slot()));
		}
		this.puts.removeIf((put) -> this.slots.contains(put.slot()));
		if (!this.slots.isEmpty()) {
			attempt(() -> evict(status));
		}
		if (!this.puts.isEmpty()) {
			attempt(() -> this.evictions.announce(List.copyOf(this.puts)));
		}
		this.slots.clear();
		this.updates.clear();
		this.values.clear();
		this.puts.clear();
	}

	private void evict(int status) {
		long index = this.evictions.evict(List.copyOf(this.slots));
		// While a slot counts as evicted, its value would be kept for this transaction
		// only.
		this.slots.clear();
		if (status == STATUS_COMMITTED) {
			this.updates.values().forEach((update) -> update.accept(index));
		}
	}

	/** An exception would tell the caller that its commit has failed. */
	private static void attempt(Runnable sending) {
		try {
			sending.run();
		}
		catch (RuntimeException ex) {
			logger.warn("A transaction has completed, and other instances may still serve old values. {}",
					ex.getMessage());
		}
	}

	record Uncommitted(StampedValues cache, Object key, Object value, long began) {
	}

}
