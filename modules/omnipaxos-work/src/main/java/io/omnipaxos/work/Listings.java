package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.shared.WorkflowTable.Selection;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * Reads many works, whether they are in the heap or in the database. The row of a work
 * that is in the heap may be out of date, so the heap always decides. It reads in parts,
 * because no command is applied while a query runs.
 */
record Listings(Calls calls, Setup setup) {

	/** The states that a row can have. */
	private static final List<State> STORED = List.of(State.WAITING, State.DONE, State.CANCELLED);

	/** Counting rows takes too long beyond this. */
	private static final int MAX_COUNTED = 100_000;

	/**
	 * Returns what a query finds for each of the works that are still known, in order.
	 */
	<R> CompletableFuture<List<R>> each(List<String> ids, BiFunction<Reports, String, Optional<R>> query) {
		return inParts(Portions.of(ids, (id) -> 1, Long.MAX_VALUE), (part) -> {
			Map<String, R> found = new HashMap<>();
			return this.calls.readLocal((reports) -> {
				part.stream()
					.filter((id) -> reports.table().works().containsKey(id) && !reports.needsRow(id))
					.forEach((id) -> query.apply(reports, id).ifPresent((result) -> found.put(id, result)));
				return Map.entry(RowReports.of(reports), part.stream().filter(reports::needsRow).toList());
			}).thenCompose((rest) -> eachRow(rest.getValue(), (row) -> {
				String id = row.head().id();
				return query.apply(rest.getKey().on(row), id).map((result) -> Map.entry(id, result));
			})).thenApply((stored) -> {
				stored.forEach((one) -> found.put(one.getKey(), one.getValue()));
				return part.stream().map(found::get).filter(Objects::nonNull).toList();
			});
		});
	}

	private <R> CompletableFuture<List<R>> eachRow(List<String> ids, Function<WorkflowRow, Optional<R>> query) {
		if (ids.isEmpty()) {
			return CompletableFuture.completedFuture(List.of());
		}
		return ask((rows) -> rows.heads(ids))
			.thenCompose((heads) -> inParts(Portions.of(heads, Head::length, 4 * Portions.BYTES),
					(part) -> ask((rows) -> rows.rows(part.stream().map(Head::id).toList()))
						.thenApply((found) -> found.stream().flatMap((row) -> query.apply(row).stream()).toList())));
	}

	<T, R> CompletableFuture<List<R>> inParts(List<List<T>> parts,
			Function<List<T>, CompletableFuture<List<R>>> action) {
		List<R> results = new ArrayList<>();
		CompletableFuture<?> done = CompletableFuture.completedFuture(results);
		for (List<T> part : parts) {
			done = done.thenCompose((before) -> this.calls.forCaller(action.apply(part))).thenAccept(results::addAll);
		}
		return done.thenApply((all) -> results);
	}

	private <R> CompletableFuture<R> ask(Function<WorkflowTable, R> query) {
		return this.setup.lookups().slow.call(query);
	}

	/** Returns whether works that a filter selects may have left the heap. */
	static boolean mayBeStored(Reports reports, WorkFilter filter) {
		Archive archive = reports.table().archive;
		return archive != null && archive.evictions() > 0 && !statesOf(filter).isEmpty()
				&& (filter.state() != State.WAITING || archive.waiting() > 0);
	}

	private static List<State> statesOf(WorkFilter filter) {
		return STORED.stream().filter((state) -> filter.state() == null || filter.state() == state).toList();
	}

	/** Returns any of the works in a state. */
	CompletableFuture<List<WorkStatus>> list(State state, int most) {
		WorkFilter filter = WorkFilter.ALL.inState(state);
		return this.calls.readLocal((reports) -> Map.entry(reports.list(state, most), mayBeStored(reports, filter)))
			.thenCompose((heap) -> (heap.getValue() && heap.getKey().size() < most) ? page(filter, "", most)
					: CompletableFuture.completedFuture(heap.getKey()));
	}

	/** Returns the works with the lowest ids after one. */
	CompletableFuture<List<WorkStatus>> page(WorkFilter filter, String after, int most) {
		return this.calls
			.readLocal((reports) -> Map.entry(reports.page(filter, after, most), mayBeStored(reports, filter)))
			.thenCompose((heap) -> !heap.getValue() ? CompletableFuture.completedFuture(heap.getKey())
					: storedIds(filter, after, most, new ArrayList<>()).thenCompose((stored) -> {
						TreeSet<String> ids = new TreeSet<>(stored);
						heap.getKey().forEach((status) -> ids.add(status.id()));
						return each(ids.stream().limit(most).toList(),
								(reports, id) -> Optional.of(reports.status(id)));
					}));
	}

	/** Adds the ids of selected rows in their order, until there are enough. */
	CompletableFuture<List<String>> storedIds(WorkFilter filter, String after, int enough, List<String> ids) {
		int asked = Math.min(enough, WorkflowTable.IDS_AT_ONCE);
		return ask((rows) -> rows.page(selection(filter, filter.state()), after, asked))
			.thenCompose((heads) -> current(heads, filter).thenComposeAsync((current) -> {
				current.forEach((head) -> ids.add(head.id()));
				return (heads.size() < asked || ids.size() >= enough) ? CompletableFuture.completedFuture(ids)
						: storedIds(filter, heads.get(asked - 1).id(), enough, ids);
			}, this.setup.threads.callbacks()));
	}

	/** Leaves out the works that have changed in the heap, and don't match any more. */
	private CompletableFuture<List<Head>> current(List<Head> heads, WorkFilter filter) {
		return this.calls.readLocal((reports) -> heads.stream()
			.filter((head) -> !reports.table().works().containsKey(head.id()) || reports.matches(filter, head.id()))
			.toList());
	}

	/** Returns the selected rows that were started last: so many of each state. */
	CompletableFuture<List<Head>> latest(WorkFilter filter, int most) {
		return ask((rows) -> statesOf(filter).stream()
			.flatMap((state) -> rows.latest(selection(filter, state), most).stream())
			.toList()).thenCompose((heads) -> current(heads, filter));
	}

	/**
	 * Returns about how many of the selected works are not in the heap. Only a filter
	 * that the state has no count for needs a query.
	 */
	CompletableFuture<Integer> countStored(WorkFilter filter) {
		Selection selection = selection(filter, filter.state());
		boolean byState = selection.method() == null && selection.prefix().isEmpty() && selection.step() == null;
		return this.calls
			.readLocal((reports) -> byState ? statesOf(filter).stream().mapToInt(reports::countStored).sum()
					: (int) -reports.ids(filter).filter((id) -> reports.table().work(id).isFinished()).count())
			.thenCompose((known) -> byState ? CompletableFuture.completedFuture(known)
					: ask((rows) -> rows.count(selection, MAX_COUNTED)).thenApply((all) -> Math.max(0, all + known)));
	}

	/** Returns what a filter selects among the rows in a state, or in any. */
	private static Selection selection(WorkFilter filter, @Nullable State state) {
		return new Selection((state != null) ? state.name() : null, filter.method(), filter.idPrefix(), filter.step());
	}

}
