package io.omnipaxos.work.internal.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.NotLoadedException;
import io.omnipaxos.work.internal.Claimant;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.ArchiveCommand.Load;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.UserCommand.Enqueue;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/**
 * Submits the starts of this node in their order. If their ids may be in the database,
 * those that wait together share one query. An id that this node has just generated needs
 * none. Thread-safe.
 */
public final class Starts {

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final StartBatches batches;

	private final Admission admission;

	private final Lookups lookups;

	private final Deque<Pending> waiting = new ArrayDeque<>();

	/** Whether some are being looked up, which later ones must not overtake. */
	private boolean busy;

	/** Generated ids of committed starts, with their counts of evictions. */
	private final Map<String, Long> unused = new ConcurrentHashMap<>();

	/**
	 * That of the last lookup. A snapshot may have replaced it, which the next one finds.
	 */
	private volatile @Nullable Archive archive;

	Starts(Replicated<WorkTable> table, Setup setup, Lookups lookups, Admission admission) {
		this.lookups = lookups;
		this.admission = admission;
		this.table = table;
		this.setup = setup;
		this.batches = new StartBatches(table, setup);
	}

	/**
	 * Returns the count of evictions, or an earlier one, which at worst costs a lookup.
	 * So it need not wait for the thread of the state.
	 */
	long evictions() {
		Archive known = this.archive;
		return (known != null) ? known.evictions() : 0;
	}

	/** Notes that ids had no work at a count of evictions, until a future completes. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void noteUnused(List<String> ids, long seen, CompletableFuture<?> until) {
		ids.forEach((id) -> this.unused.put(id, seen));
		until.whenComplete((result, failure) -> ids.forEach(this.unused::remove));
	}

	/** Returns a future of whether the work is new. */
	CompletableFuture<Boolean> submit(Start start, StartOrder order) {
		return submit(start, this.unused.getOrDefault(start.id(), Enqueue.UNKNOWN), order);
	}

	/** The same for an id that no other caller knows yet. */
	CompletableFuture<Boolean> submitUnused(Start start, StartOrder order) {
		return submit(start, Long.MAX_VALUE, order);
	}

	/** Runs code that submits several starts, so that they can share a command. */
	<R> R together(Supplier<R> submissions) {
		return this.batches.together(submissions);
	}

	/**
	 * A step need not wait for its starts, so they must reach the log before its result.
	 */
	void flushIfInStep() {
		if (!Claimant.current().method().isEmpty()) {
			flush();
		}
	}

	/** Passes the starts that wait for a shared command to the log now. */
	public void flush() {
		this.batches.flush();
	}

	private CompletableFuture<Boolean> submit(Start start, long seen, StartOrder order) {
		if (seen != Enqueue.UNKNOWN && maySkipLookup(start)) {
			return submitDirectly(start, commandOf(start, seen), order);
		}
		if (this.lookups.areNeeded() || isBusy() || isCrowded()) {
			// An exception for an entry that is too large would otherwise come too late.
			this.setup.checkSize(start);
			return enqueue(start, order);
		}
		return submitDirectly(start, commandOf(start), order);
	}

	/**
	 * Each step of a workflow takes a command anyway, so sharing that of its start is not
	 * worth waiting for a commit. An ordered start has to wait, because an earlier one
	 * may still fail.
	 */
	private CompletableFuture<Boolean> submitDirectly(Start start, UserCommand<Boolean> command, StartOrder order) {
		BeanMethod known = this.setup.methods.get(start.method());
		boolean hurried = known != null && known.job() == null && !isOrdered(start);
		return orEnqueue(start, order, this.batches.submit(command, order, hurried));
	}

	/**
	 * It may overtake starts that wait for a lookup, and is not slowed down in a flood.
	 */
	private boolean maySkipLookup(Start start) {
		return this.archive != null && isShort(start) && !isOrdered(start) && this.admission.isBelow(Levels.HALF);
	}

	/** Returns whether a limit lets the works of a method run one after the other. */
	boolean isOrdered(Start start) {
		BeanMethod method = methodOf(start);
		return method.keyLimit().most() > 0 || this.setup.limits.limit(method).atOnce() == 1;
	}

	/** A start that just fits into an entry has no room for a command around it. */
	private boolean isShort(Start start) {
		return start.size() < this.setup.roomOfEntry() / 2;
	}

	private BeanMethod methodOf(Start start) {
		return this.setup.method(start.method());
	}

	/** A delayed job waits for its time in the table, without a first run. */
	private UserCommand<Boolean> commandOf(Start start) {
		boolean sleeps = JobIds.timeOf(start.id()).isPresent() && isShort(start);
		return sleeps ? commandOf(start, Enqueue.UNKNOWN) : start;
	}

	private Enqueue commandOf(Start start, long seen) {
		return new Enqueue(start, seen, methodOf(start).code(), this.table.log().status().pid().value());
	}

	/** Evictions that this node has not seen yet may overtake a start. */
	private CompletableFuture<Boolean> orEnqueue(Start start, StartOrder order, CompletableFuture<Boolean> direct) {
		return direct.exceptionallyCompose((failure) -> this.lookups.isMiss(failure) ? enqueue(start, order) : direct);
	}

	private synchronized boolean isBusy() {
		return this.busy;
	}

	private synchronized CompletableFuture<Boolean> enqueue(Start start, StartOrder order) {
		Pending pending = new Pending(start, order, new CompletableFuture<>());
		this.waiting.add(pending);
		if (!this.busy) {
			this.busy = true;
			this.setup.threads.callbacks().execute(this::next);
		}
		return pending.isNew();
	}

	/** All of them have to fit into the bytes that a log lets wait. */
	private synchronized List<Pending> take() {
		List<Pending> batch = new ArrayList<>();
		long ids = 0;
		long bytes = 0;
		while (!this.waiting.isEmpty() && batch.size() < WorkflowTable.IDS_AT_ONCE && ids < this.setup.roomOfEntry() / 2
				&& bytes < 4 * Portions.BYTES) {
			Pending pending = this.waiting.remove();
			ids += Portions.bytesOf(pending.start().id());
			bytes += pending.start().size();
			batch.add(pending);
		}
		this.busy = !batch.isEmpty();
		return batch;
	}

	private synchronized void putBack(List<Pending> batch) {
		for (int i = batch.size() - 1; i >= 0; i--) {
			if (!batch.get(i).isNew().isDone()) {
				this.waiting.addFirst(batch.get(i));
			}
		}
	}

	private void next() {
		List<Pending> batch = take();
		// Otherwise, the callers that came during the node's start would keep this busy.
		while (!batch.isEmpty() && !this.lookups.areNeeded() && !isCrowded()) {
			batch.forEach((pending) -> pending.follow(orEnqueue(pending.start(), pending.order(), send(pending))));
			batch = take();
		}
		if (!batch.isEmpty()) {
			lookUp(batch);
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void lookUp(List<Pending> batch) {
		Executor callbacks = this.setup.threads.callbacks();
		CompletableFuture.completedFuture(batch)
			.thenCompose(this::find)
			.thenComposeAsync((found) -> together(() -> submit(batch, found)), callbacks)
			.whenCompleteAsync((submitted, failure) -> {
				if (failure != null) {
					batch.forEach((pending) -> pending.isNew().completeExceptionally(failure));
				}
				putBack(batch);
				next();
			}, callbacks);
	}

	/** A flood of starts is slowed down to the pace of evictions, and not refused. */
	private CompletableFuture<Found> find(List<Pending> batch) {
		return this.lookups.brake.pass().thenCompose((passed) -> this.lookups.look((works) -> {
			this.archive = works.archive;
			return Found.before(works, batch);
		}))
			.thenCompose((found) -> found.asked().isEmpty() ? CompletableFuture.completedFuture(found)
					: this.lookups.ask((rows) -> rows.heads(found.asked())).thenApply(found::with));
	}

	private boolean isCrowded() {
		return this.lookups.brake.mayHold();
	}

	/** A start that finds its id not loaded stays incomplete, and is tried again. */
	private CompletableFuture<?> submit(List<Pending> batch, Found found) {
		List<String> absent = found.asked().stream().filter((id) -> !found.methods().containsKey(id)).toList();
		CompletableFuture<?> loaded = absent.isEmpty() ? CompletableFuture.completedFuture(true)
				: this.table.submit(new Load(found.seen(), List.of(), absent));
		List<CompletableFuture<?>> ends = new ArrayList<>(List.of(loaded));
		for (Pending pending : batch) {
			ends.add(start(pending, found).handle((isNew, failure) -> (failure == null)
					? pending.isNew().complete(isNew) : !Failure.isCausedBy(failure, NotLoadedException.class)
							&& pending.isNew().completeExceptionally(failure)));
		}
		return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
	}

	private CompletableFuture<Boolean> start(Pending pending, Found found) {
		Start start = pending.start();
		String method = found.methods().get(start.id());
		return (method == null) ? send(pending) : CompletableFuture.completedFuture(method).thenApply((known) -> {
			start.checkMethod(known);
			return false;
		});
	}

	private CompletableFuture<Boolean> send(Pending pending) {
		return CompletableFuture.completedFuture(pending.start())
			.thenCompose((start) -> this.batches.submit(commandOf(start), pending.order(), false));
	}

	private record Pending(Start start, StartOrder order, CompletableFuture<Boolean> isNew) {

		@SuppressWarnings("FutureReturnValueIgnored")
		void follow(CompletableFuture<Boolean> command) {
			command.handle((result, failure) -> (failure == null) ? this.isNew.complete(result)
					: this.isNew.completeExceptionally(failure));
		}

	}

	/**
	 * What is known about the ids of some starts.
	 *
	 * @param seen the count of evictions before the query
	 * @param asked those that are not in the heap, if the state has an archive
	 * @param methods the methods of those that have a row, by id
	 */
	private record Found(long seen, List<String> asked, Map<String, String> methods) {

		static Found before(WorkTable works, List<Pending> batch) {
			return new Found((works.archive != null) ? works.archive.evictions() : 0,
					batch.stream().map((one) -> one.start().id()).filter(works::isInDatabase).distinct().toList(),
					Map.of());
		}

		Found with(List<Head> heads) {
			return new Found(this.seen, this.asked, heads.stream().collect(Collectors.toMap(Head::id, Head::method)));
		}

	}

}
