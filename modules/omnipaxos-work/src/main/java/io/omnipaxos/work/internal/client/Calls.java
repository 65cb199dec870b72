package io.omnipaxos.work.internal.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the calls that this node makes for a work in their order, so that callers need
 * not wait for each of them. A query sees all earlier changes, and holds up no later one.
 * Thread-safe.
 */
public final class Calls {

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Lookups lookups;

	/** Completes after all changes of a work that are in progress, by its id. */
	private final Map<String, CompletableFuture<?>> last = new ConcurrentHashMap<>();

	public Calls(Replicated<WorkTable> table, Setup setup, Lookups lookups) {
		this.lookups = lookups;
		this.table = table;
		this.setup = setup;
	}

	/**
	 * Has later calls wait for a change that is in progress, and for the earlier ones.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void add(String id, CompletableFuture<?> change) {
		CompletableFuture<?> all = this.last.merge(id, change, CompletableFuture::allOf);
		all.whenComplete((result, failure) -> this.last.remove(id, all));
	}

	/** The same for many works, which share one callback to save heap. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void addAll(List<String> ids, CompletableFuture<?> change) {
		for (String id : ids) {
			if (this.last.putIfAbsent(id, change) != null) {
				add(id, change);
			}
		}
		change.whenComplete((result, failure) -> ids.forEach((id) -> this.last.remove(id, change)));
	}

	boolean isChanging(String id) {
		return this.last.containsKey(id);
	}

	/** Makes a change after the previous one, and before later calls. */
	<R extends @Nullable Object> CompletableFuture<R> change(String id, Supplier<CompletableFuture<R>> change) {
		CompletableFuture<Void> over = new CompletableFuture<>();
		CompletableFuture<?> before = this.last.put(id, over);
		// Not on the same thread, as thousands may wait, and fail one after the other.
		CompletableFuture<?> turn = (before != null)
				? before.handleAsync((result, failure) -> id, this.setup.threads.callbacks())
				: CompletableFuture.completedFuture(id);
		return turn.thenCompose((now) -> change.get()).whenComplete((result, failure) -> {
			this.last.remove(id, over);
			over.complete(null);
		});
	}

	/** Asks after the previous change. */
	<R extends @Nullable Object> CompletableFuture<R> after(String id, Supplier<CompletableFuture<R>> question) {
		CompletableFuture<?> before = this.last.get(id);
		return (before != null) ? before.handle((result, failure) -> id).thenCompose((over) -> question.get())
				: question.get();
	}

	/** Runs a query that sees all commands that were confirmed before. */
	<R extends @Nullable Object> CompletableFuture<R> read(Function<Reports, R> query) {
		return this.table.read((works) -> query.apply(reportsOn(works)));
	}

	<R extends @Nullable Object> CompletableFuture<R> readLocal(Function<Reports, R> query) {
		return this.table.readLocal((works) -> query.apply(reportsOn(works)));
	}

	/** Runs a query about one work, on its row if the heap lacks it. */
	<R extends @Nullable Object> CompletableFuture<R> read(String id, Function<Reports, R> query) {
		return read((reports) -> answer(reports, id, query)).thenCompose(Supplier::get);
	}

	<R extends @Nullable Object> CompletableFuture<R> readLocal(String id, Function<Reports, R> query) {
		return readLocal((reports) -> answer(reports, id, query)).thenCompose(Supplier::get);
	}

	private <R extends @Nullable Object> Supplier<CompletableFuture<R>> answer(Reports reports, String id,
			Function<Reports, R> query) {
		if (reports.needsRow(id)) {
			return () -> this.lookups.row(id)
				.thenApply((row) -> row.map(StoredWork::read))
				.thenCompose((row) -> readLocal((real) -> query.apply(real.on(row.orElse(null)))));
		}
		R result = query.apply(reports);
		return () -> CompletableFuture.completedFuture(result);
	}

	/** Runs a query that needs the argument and the steps that a finished work had. */
	<R extends @Nullable Object> CompletableFuture<R> readDetails(String id, Function<Reports, R> query) {
		return read((reports) -> reports.lacksDetails(id)).thenCompose((lacks) -> recall(id, lacks))
			.thenCompose((recalled) -> readLocal(id, query));
	}

	<R extends @Nullable Object> CompletableFuture<R> readDetailsLocal(String id, Function<Reports, R> query) {
		return readLocal((reports) -> reports.lacksDetails(id)).thenCompose((lacks) -> recall(id, lacks))
			.thenCompose((recalled) -> readLocal(id, query));
	}

	/** Gives the history what the row of a work has, unless that is of another work. */
	private CompletableFuture<Boolean> recall(String id, boolean needed) {
		if (!needed || !this.lookups.hasTable) {
			return CompletableFuture.completedFuture(false);
		}
		return this.lookups.slow.call((rows) -> rows.rows(List.of(id)))
			.thenApply((rows) -> rows.stream().map(StoredWork::read).toList())
			.thenCompose((stored) -> readLocal((reports) -> {
				stored.stream()
					.filter((one) -> reports.find(id)
						.filter((work) -> work.revision() == one.work.revision())
						.isPresent())
					.forEach((one) -> one.addTo(reports.table().history()));
				return true;
			}));
	}

	private Reports reportsOn(WorkTable works) {
		return new Reports(works, this.setup.clock.millis(),
				this.setup.joined ? Set.of() : this.setup.offered().keySet());
	}

	/**
	 * Replaces the refusal of a command by a result, if the work is in some condition.
	 */
	<R extends @Nullable Object> CompletableFuture<R> unlessRefused(CompletableFuture<R> command, String id,
			Predicate<Work> condition, R result) {
		return command.exceptionallyCompose((failure) -> {
			Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
			return !(cause instanceof WorkRefusedException) ? command
					: readLocal(id, (reports) -> reports.find(id).filter(condition).isPresent())
						.thenCompose((met) -> met ? CompletableFuture.completedFuture(result) : command);
		});
	}

	/** Says that a caller waits for what another node may write. */
	void expect(CompletableFuture<?> wait) {
		Participants.of(this.table.log()).expectWrites(wait);
	}

	/** Returns a future whose callbacks may wait. */
	<R extends @Nullable Object> CompletableFuture<R> forCaller(CompletableFuture<R> answer) {
		return answer.whenCompleteAsync((result, failure) -> {
		}, this.setup.threads.callbacks());
	}

}
