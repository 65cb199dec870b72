package io.omnipaxos.spring.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final Outbox outbox;

	/** The call that changes caches after the commit, if there is one. */
	private final @Nullable EvictingCall evicting = EvictingCall
		.thatBegan(TransactionSynchronizationManager.getCurrentTransactionName())
		.orElse(null);

	private final String hold = (this.evicting != null) ? UUID.randomUUID().toString() : "";

	private final List<Start> starts = new ArrayList<>();

	/** How many starts came before each savepoint. */
	private final Map<Object, Integer> savepoints = new HashMap<>();

	private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

	/** What has become of the rows, by their keys. */
	private Map<String, Committed> rows = Map.of();

	/** Completes when the cluster has the starts, or it is too late to wait for that. */
	private CompletableFuture<?> awaited = CompletableFuture.completedFuture(null);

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

	void add(String start, Consumer<CompletableFuture<?>> committed) {
		String text = (this.evicting != null) ? this.outbox.cluster().hold(start, this.hold) : start;
		WorkTables tables = this.outbox.tables();
		String key = (tables != null) ? tables.addStart(text) : null;
		this.starts.add(new Start(text, key, committed, new CompletableFuture<>()));
		if (key != null) {
			return;
		}
		this.outbox.cluster().reserve(text, this.ended);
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
		this.savepoints.put(savepoint, this.starts.size());
	}

	@Override
	public void savepointRollback(Object savepoint) {
		int kept = Math.min(this.savepoints.getOrDefault(savepoint, 0), this.starts.size());
		this.starts.subList(kept, this.starts.size()).removeIf((start) -> start.key() == null);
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
		List<String> keys = this.starts.stream().map(Start::key).filter(Objects::nonNull).toList();
		try {
			this.rows = keys.isEmpty() ? Map.of() : Objects.requireNonNull(this.outbox.tables()).findStarts(keys);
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
		with(Committed.NOTHING).forEach((start) -> start.passed().complete(true));
		passStored(with(Committed.FOR_RELAY));
		passOnce(with(Committed.ELSEWHERE, Committed.SOMEWHERE));
		beginWait();
	}

	@Override
	public void afterCompletion(int status) {
		// A start in another callback after the commit was too late for its row.
		if (status == STATUS_COMMITTED && !this.ended.isDone()) {
			committed();
			passOnce(this.starts);
			beginWait();
		}
		end();
		this.awaited.join();
		for (Start start : with(Committed.ELSEWHERE, Committed.SOMEWHERE)) {
			if (start.key() != null && start.passed().getNow(false)) {
				Objects.requireNonNull(this.outbox.tables()).removeStartHere(start.key());
			}
		}
	}

	private void end() {
		suspend();
		this.ended.complete(true);
	}

	private void committed() {
		end();
		this.starts.forEach((start) -> start.committed().accept(start.passed()));
		if (this.evicting != null) {
			this.evicting.atEnd(() -> this.outbox.cluster().release(this.hold));
		}
	}

	/** No relay finds a start without a row either. */
	private List<Start> with(Committed... wanted) {
		List<Committed> outcomes = List.of(wanted);
		return this.starts.stream()
			.filter((start) -> outcomes.contains((start.key() != null)
					? this.rows.getOrDefault(start.key(), Committed.NOTHING) : Committed.ELSEWHERE))
			.toList();
	}

	/** The relay may need the connection of this thread, so nothing waits for it. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void leaveRowsToRelay() {
		List<Start> left = this.starts.stream().filter((start) -> start.key() != null).toList();
		this.starts.removeIf((start) -> start.key() != null);
		relay().request().thenRun(() -> left.forEach((start) -> start.passed().complete(true)));
	}

	private StartRelay relay() {
		return Objects.requireNonNull(this.outbox.relay());
	}

	private void passStored(List<Start> stored) {
		pass(stored, this.outbox.cluster()::startStored, (start, failure) -> {
			if (failure == null) {
				relay().remove(Objects.requireNonNull(start.key()));
			}
		});
	}

	/** No relay is known to repeat them. */
	private void passOnce(List<Start> reserved) {
		pass(reserved, this.outbox.cluster()::startReserved, (start, failure) -> {
			if (failure != null) {
				logger.error("A workflow may not have started, although its transaction has committed", failure);
			}
		});
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private static void pass(List<Start> some, Function<List<String>, List<CompletableFuture<Void>>> cluster,
			BiConsumer<Start, @Nullable Throwable> then) {
		Iterator<CompletableFuture<Void>> answers = cluster.apply(some.stream().map(Start::text).toList()).iterator();
		for (Start start : some) {
			answers.next().whenComplete((done, failure) -> {
				then.accept(start, failure);
				start.passed().complete(failure == null);
			});
		}
	}

	private void beginWait() {
		this.awaited = CompletableFuture
			.allOf(this.starts.stream().map(Start::passed).toArray(CompletableFuture<?>[]::new))
			.completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
	}

	/** What the transactions of an application share. Without JDBC, it has no tables. */
	record Outbox(DeferredStarts cluster, @Nullable WorkTables tables, @Nullable StartRelay relay,
			AtomicBoolean warnedOfNoRow, AtomicBoolean warnedOfTenants) {
	}

	/**
	 * One of the starts.
	 *
	 * @param key key of its row, if it has one
	 * @param passed whether nothing is left to pass on, once that was tried
	 */
	private record Start(String text, @Nullable String key, Consumer<CompletableFuture<?>> committed,
			CompletableFuture<Boolean> passed) {
	}

}
