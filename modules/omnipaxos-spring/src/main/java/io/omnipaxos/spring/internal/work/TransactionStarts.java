package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import io.omnipaxos.spring.internal.EvictingCall;
import io.omnipaxos.work.internal.DeferredStarts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The starts of one transaction, which it passes on when that has committed. */
final class TransactionStarts implements TransactionSynchronization {

	private static final Logger logger = LoggerFactory.getLogger(SpringTransactions.class);

	/** How long a commit waits for the cluster, which gets the starts later otherwise. */
	static final Duration PATIENCE = Duration.ofSeconds(5);

	private final Outbox outbox;

	/** The call that changes caches after the commit, if there is one. */
	private final @Nullable EvictingCall evicting = EvictingCall
		.thatBegan(TransactionSynchronizationManager.getCurrentTransactionName())
		.orElse(null);

	private final String hold = (this.evicting != null) ? UUID.randomUUID().toString() : "";

	private final List<Batch> batches = new ArrayList<>();

	/** How many batches came before each savepoint. */
	private final Map<Object, Integer> savepoints = new HashMap<>();

	private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

	private final CompletableFuture<Boolean> released = new CompletableFuture<>();

	/** What has become of the rows, by their keys. */
	private Map<String, Committed> rows = Map.of();

	/** Completes when each committed start was passed on, or that has failed. */
	private CompletableFuture<?> passed = CompletableFuture.completedFuture(null);

	/** Completes with that, or when it is too late to wait for it. */
	private CompletableFuture<?> awaited = this.passed;

	private boolean ordered;

	private TransactionStarts(Outbox outbox) {
		this.outbox = outbox;
	}

	/** Returns those of this thread's transaction. */
	static TransactionStarts current(Outbox outbox) {
		if (TransactionSynchronizationManager.getResource(outbox) instanceof TransactionStarts bound) {
			return bound;
		}
		TransactionStarts first = new TransactionStarts(outbox);
		TransactionSynchronizationManager.registerSynchronization(first);
		first.resume();
		return first;
	}

	/** Returns a future that completes once the starts no longer take any heap here. */
	CompletableFuture<?> released() {
		return this.released;
	}

	/** The next starts must not be overtaken by later ones of their caller. */
	void keepOrder() {
		this.ordered = true;
	}

	void add(List<String> starts, Consumer<CompletableFuture<?>> committed) {
		List<String> texts = (this.evicting != null)
				? starts.stream().map((start) -> this.outbox.cluster().hold(start, this.hold)).toList() : starts;
		WorkTables tables = this.outbox.tables();
		List<String> keys = (tables != null) ? tables.starts().add(texts) : List.of();
		this.batches.add(new Batch(new ArrayList<>(texts), keys, committed, new CompletableFuture<>()));
		if (!keys.isEmpty()) {
			return;
		}
		texts.forEach((text) -> this.outbox.cluster().reserve(text, this.ended));
		if (this.outbox.warnedOfNoRow().compareAndSet(false, true)) {
			logger.warn("A workflow was started in a transaction that can't store this. It starts after the commit, and"
					+ " is lost if the node crashes just then. To avoid that, use a writing transaction of the primary"
					+ " transaction manager, with JDBC or JPA");
		}
	}

	/**
	 * The callbacks of the application may ask for a workflow. Only the evictions of
	 * caches come earlier, so that it reads no old value.
	 */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 1;
	}

	@Override
	public void suspend() {
		if (equals(TransactionSynchronizationManager.getResource(this.outbox))) {
			TransactionSynchronizationManager.unbindResource(this.outbox);
		}
	}

	@Override
	public void resume() {
		if (!this.ended.isDone() && !TransactionSynchronizationManager.hasResource(this.outbox)) {
			TransactionSynchronizationManager.bindResource(this.outbox, this);
		}
	}

	@Override
	public void savepoint(Object savepoint) {
		this.savepoints.put(savepoint, this.batches.size());
	}

	@Override
	public void savepointRollback(Object savepoint) {
		int kept = Math.min(this.savepoints.getOrDefault(savepoint, 0), this.batches.size());
		this.batches.subList(kept, this.batches.size()).removeIf((batch) -> batch.key() == null);
	}

	@Override
	public void beforeCompletion() {
		suspend();
	}

	/**
	 * Only the table says what has committed: a database may roll back a commit without
	 * an exception.
	 */
	@Override
	public void afterCommit() {
		committed();
		List<String> keys = this.batches.stream().map(Batch::key).filter(Objects::nonNull).toList();
		try {
			this.rows = keys.isEmpty() ? Map.of() : Objects.requireNonNull(this.outbox.tables()).starts().find(keys);
		}
		catch (RuntimeException ex) {
			logger.debug("The connection of a commit can't be used after it, so the relay reads the starts", ex);
			leaveRowsToRelay();
		}
		if (this.rows.containsValue(Committed.ELSEWHERE) && this.outbox.warnedOfTenants().compareAndSet(false, true)) {
			logger.warn("A workflow was started in another database or schema than the default one, as with"
					+ " tenants. It starts after the commit, and is lost if the node crashes just then:"
					+ " see docs/workflows/transactions.md");
		}
		with(Committed.NOTHING).forEach((batch) -> batch.passed().complete(true));
		passStored(with(Committed.FOR_RELAY));
		passOnce(with(Committed.ELSEWHERE, Committed.SOMEWHERE));
		beginWait();
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void afterCompletion(int status) {
		// A start in another callback after the commit was too late for its row.
		if (status == STATUS_COMMITTED && !this.ended.isDone()) {
			committed();
			passOnce(this.batches);
			beginWait();
		}
		end();
		this.passed.thenRun(() -> this.released.complete(true));
		this.awaited.join();
		for (Batch batch : with(Committed.ELSEWHERE, Committed.SOMEWHERE)) {
			if (batch.key() != null && batch.passed().getNow(false)) {
				Objects.requireNonNull(this.outbox.tables()).starts().removeHere(batch.keys());
			}
		}
		// A bulk takes longer, and its ids and keys must leave the heap as the table
		// fills.
		this.batches.clear();
	}

	private void end() {
		suspend();
		this.ended.complete(true);
	}

	private void committed() {
		end();
		this.batches.forEach((batch) -> batch.committed().accept(batch.passed()));
		if (this.evicting != null) {
			this.evicting.atEnd(() -> this.outbox.cluster().release(this.hold));
		}
	}

	/** No relay finds a start without a row either. */
	private List<Batch> with(Committed... wanted) {
		List<Committed> outcomes = List.of(wanted);
		return this.batches.stream()
			.filter((batch) -> outcomes.contains((batch.key() != null)
					? this.rows.getOrDefault(batch.key(), Committed.NOTHING) : Committed.ELSEWHERE))
			.toList();
	}

	/** The relay may need the connection of this thread, so nothing waits for it. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void leaveRowsToRelay() {
		List<Batch> left = this.batches.stream().filter((batch) -> batch.key() != null).toList();
		this.batches.removeIf((batch) -> batch.key() != null);
		left.forEach((batch) -> batch.texts().clear());
		relay().request().thenRun(() -> left.forEach((batch) -> batch.passed().complete(true)));
	}

	private StartRelay relay() {
		return Objects.requireNonNull(this.outbox.relay());
	}

	private void passStored(List<Batch> stored) {
		pass(stored, this.outbox.cluster()::startStored, (batch, failure) -> {
			if (failure == null) {
				batch.keys().forEach(relay()::remove);
			}
		});
	}

	/** No relay is known to repeat them. */
	private void passOnce(List<Batch> reserved) {
		pass(reserved, this.outbox.cluster()::startReserved, (batch, failure) -> {
			if (failure != null) {
				logger.error("A workflow may not have started, although its transaction has committed", failure);
			}
		});
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private static void pass(List<Batch> some, Function<List<String>, List<CompletableFuture<Void>>> cluster,
			BiConsumer<Batch, @Nullable Throwable> then) {
		if (some.isEmpty()) {
			return;
		}
		Iterator<CompletableFuture<Void>> answers = cluster
			.apply(some.stream().flatMap((batch) -> batch.texts().stream()).toList())
			.iterator();
		for (Batch batch : some) {
			CompletableFuture<?>[] own = new CompletableFuture<?>[batch.texts().size()];
			Arrays.setAll(own, (next) -> answers.next());
			batch.texts().clear();
			CompletableFuture.allOf(own).whenComplete((done, failure) -> {
				then.accept(batch, failure);
				batch.passed().complete(failure == null);
			});
		}
	}

	/** Without a row that a relay finds, only the wait protects a start from a crash. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void beginWait() {
		this.passed = CompletableFuture
			.allOf(this.batches.stream().map(Batch::passed).toArray(CompletableFuture<?>[]::new));
		if (!this.ordered && with(Committed.FOR_RELAY).size() == this.batches.size()
				&& this.outbox.unawaited().tryAcquire()) {
			this.passed.thenRun(this.outbox.unawaited()::release);
		}
		else {
			this.awaited = this.passed.copy().completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
		}
	}

	/**
	 * What the transactions of an application share. Without JDBC, it has no tables.
	 *
	 * @param unawaited has a permit for each further commit that need not wait for the
	 * cluster
	 */
	record Outbox(DeferredStarts cluster, @Nullable WorkTables tables, @Nullable StartRelay relay, Semaphore unawaited,
			AtomicBoolean warnedOfNoRow, AtomicBoolean warnedOfTenants) {
	}

	/**
	 * Starts that were added together, so that a transaction commits all or none of them.
	 *
	 * @param texts emptied when they are handed over, so that each can leave the heap
	 * @param keys those of their rows, if they have any
	 * @param passed whether nothing is left to pass on, once that was tried
	 */
	private record Batch(List<String> texts, List<String> keys, Consumer<CompletableFuture<?>> committed,
			CompletableFuture<Boolean> passed) {

		/** Returns the key of the row that stands for all. A relay takes it last. */
		@Nullable String key() {
			return this.keys.isEmpty() ? null : this.keys.get(this.keys.size() - 1);
		}

	}

}
