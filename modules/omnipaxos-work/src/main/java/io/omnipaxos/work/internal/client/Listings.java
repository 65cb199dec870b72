package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.shared.WorkflowTable.Readiness;
import io.omnipaxos.support.internal.shared.WorkflowTable.Selection;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.RowCounts.Fault;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.view.Diagnosis;
import io.omnipaxos.work.internal.view.Diagnosis.Group;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;

/**
 * Reads many works, whether they are in the heap or in the database. The row of a work
 * that is in the heap may be out of date, so the heap always decides. It reads in parts,
 * because no command is applied while a query runs.
 */
public record Listings(Calls calls, Setup setup, Lookups lookups) {

	/** Counting rows takes too long beyond this. */
	private static final int MAX_COUNTED = 100_000;

	/**
	 * Returns what a query finds for each of the works that are still known, in order.
	 */
	public <R> CompletableFuture<List<R>> each(List<String> ids, BiFunction<Reports, String, Optional<R>> query) {
		return inParts(Portions.of(ids, (id) -> 1, Long.MAX_VALUE), (part) -> {
			Map<String, R> found = new HashMap<>();
			return this.calls.readLocal((reports) -> {
				part.stream()
					.filter((id) -> reports.table().works().containsKey(id) && !reports.needsRow(id))
					.forEach((id) -> query.apply(reports, id).ifPresent((result) -> found.put(id, result)));
				return part.stream().filter(reports::needsRow).toList();
			})
				.thenCompose((rest) -> eachRow(rest,
						(reports, id) -> query.apply(reports, id).map((result) -> Map.entry(id, result))))
				.thenApply((stored) -> {
					stored.forEach((one) -> found.put(one.getKey(), one.getValue()));
					return part.stream().map(found::get).filter(Objects::nonNull).toList();
				});
		});
	}

	private <R> CompletableFuture<List<R>> eachRow(List<String> ids, BiFunction<Reports, String, Optional<R>> query) {
		if (ids.isEmpty()) {
			return CompletableFuture.completedFuture(List.of());
		}
		return ask((rows) -> rows.heads(ids))
			.thenCompose((heads) -> inParts(Portions.of(heads, Head::length, 4 * Portions.BYTES),
					(part) -> ask((rows) -> rows.rows(part.stream().map(Head::id).toList()))
						.thenApply((found) -> found.stream().map(StoredWork::read).toList())
						.thenCompose((found) -> this.calls.readLocal((real) -> found.stream()
							.flatMap((row) -> query.apply(real.on(row), row.id).stream())
							.toList()))));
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
		return this.lookups.slow.call(query);
	}

	/**
	 * Returns what selects the rows of a filter, one state each. The counts in the state
	 * tell which ones are worth a query.
	 * @param cause the {@linkplain Fault#cause cause} that they must have, if any
	 */
	@SuppressWarnings("MixedMutabilityReturnType")
	static List<Selection> selections(Reports reports, WorkFilter filter, @Nullable String cause) {
		Archive archive = reports.table().archive;
		if (archive == null || archive.evictions() == 0) {
			return List.of();
		}
		if (cause != null) {
			return groups(reports, filter, cause)
				.map((group) -> selection(filter.ofMethod(group.method()), group.rows()))
				.distinct()
				.toList();
		}
		List<Selection> selections = new ArrayList<>();
		for (State state : statesOf(filter)) {
			if (state == State.WAITING || state == State.STUCK) {
				selections.addAll(amongWaiting(reports, archive, filter, state));
			}
			if (state != State.WAITING && !filter.isQueued() && (state == State.DONE || state == State.CANCELLED
					|| methodsOf(archive, filter).anyMatch((method) -> archive.rows(method, state.name()) > 0))) {
				selections.add(selection(filter, state.name()));
			}
			methodsOf(archive, filter).filter(
					(method) -> archive.rows(method, StoredWork.QUEUED) > 0 && reports.stateOfQueued(method) == state)
				.forEach((method) -> selections.add(selection(filter.ofMethod(method), StoredWork.QUEUED)));
		}
		return selections;
	}

	/** No index has the method, so the methods share one query while all have workers. */
	private static List<Selection> amongWaiting(Reports reports, Archive archive, WorkFilter filter, State state) {
		List<String> methods = methodsOf(archive, filter)
			.filter((method) -> archive.rows(method, State.WAITING.name()) > 0)
			.toList();
		if (!methods.isEmpty() && methods.stream().noneMatch(reports::isUnserved)) {
			return byReadiness(reports, filter, state, false).stream().toList();
		}
		return methods.stream()
			.flatMap((one) -> byReadiness(reports, filter.ofMethod(one), state, reports.isUnserved(one)).stream())
			.toList();
	}

	/**
	 * Of the rows that say that they wait, those that could run are stuck without a
	 * worker.
	 */
	private static Optional<Selection> byReadiness(Reports reports, WorkFilter filter, State state, boolean unserved) {
		Selection all = selection(filter, State.WAITING.name());
		if (state == (unserved ? State.STUCK : State.WAITING)) {
			return Optional.of((unserved || filter.isQueued()) ? all.with(new Readiness(true, reports.now())) : all);
		}
		return (unserved && !filter.isQueued()) ? Optional.of(all.with(new Readiness(false, reports.now())))
				: Optional.empty();
	}

	private static Stream<Group> groups(Reports reports, WorkFilter filter, String cause) {
		return new Diagnosis(reports).stored()
			.stream()
			.filter((group) -> group.fault().cause().equals(cause) && selects(filter, group.method())
					&& statesOf(filter).contains(group.state()));
	}

	private static Stream<String> methodsOf(Archive archive, WorkFilter filter) {
		return archive.methods().stream().filter((method) -> selects(filter, method));
	}

	private static boolean selects(WorkFilter filter, String method) {
		return filter.method() == null || method.equals(filter.method());
	}

	private static List<State> statesOf(WorkFilter filter) {
		State state = filter.state();
		return (state != null) ? List.of(state) : List.of(State.values());
	}

	/** Returns any of the works in a state. */
	CompletableFuture<List<WorkStatus>> list(State state, int most) {
		WorkFilter filter = WorkFilter.ALL.inState(state);
		return this.calls
			.readLocal((reports) -> Map.entry(reports.list(state, most), selections(reports, filter, null)))
			.thenCompose((heap) -> (!heap.getValue().isEmpty() && heap.getKey().size() < most) ? page(filter, "", most)
					: CompletableFuture.completedFuture(heap.getKey()));
	}

	/** Returns the works with the lowest ids after one. */
	CompletableFuture<List<WorkStatus>> page(WorkFilter filter, String after, int most) {
		return this.calls
			.readLocal((reports) -> Map.entry(reports.page(filter, after, most), selections(reports, filter, null)))
			.thenCompose((heap) -> heap.getValue().isEmpty() ? CompletableFuture.completedFuture(heap.getKey())
					: eachOf(
							(filter.state() != null || filter.isQueued()) ? heap.getValue()
									: List.of(selection(filter, null)),
							(one) -> stored(one, filter, null, after, most, new ArrayList<>()))
						.thenCompose((stored) -> {
							TreeSet<String> ids = new TreeSet<>();
							stored.forEach((head) -> ids.add(head.id()));
							heap.getKey().forEach((status) -> ids.add(status.id()));
							return each(ids.stream().limit(most).toList(),
									(reports, id) -> Optional.of(reports.status(id)));
						}));
	}

	/** Runs a query for one selection after the other, and joins the results. */
	private <R> CompletableFuture<List<R>> eachOf(List<Selection> selections,
			Function<Selection, CompletableFuture<List<R>>> query) {
		return inParts(selections.stream().map(List::of).toList(), (one) -> query.apply(one.get(0)));
	}

	/** Adds selected rows in the order of their ids, until there are enough. */
	private CompletableFuture<List<Head>> stored(Selection selection, WorkFilter filter, @Nullable String cause,
			String after, int enough, List<Head> found) {
		int asked = Math.min(enough, WorkflowTable.IDS_AT_ONCE);
		return ask((rows) -> rows.page(selection, after, asked))
			.thenCompose((heads) -> matching(heads, filter, cause).thenComposeAsync((current) -> {
				found.addAll(current);
				return (heads.size() < asked || found.size() >= enough) ? CompletableFuture.completedFuture(found)
						: stored(selection, filter, cause, heads.get(asked - 1).id(), enough, found);
			}, this.setup.threads.callbacks()));
	}

	/**
	 * Leaves out the works that have changed in the heap, and checks what no column
	 * tells.
	 */
	private CompletableFuture<List<Head>> matching(List<Head> heads, WorkFilter filter, @Nullable String cause) {
		return this.calls
			.readLocal((reports) -> heads.stream()
				.filter((head) -> cause != null || isDoubtful(reports, head, filter))
				.map(Head::id)
				.toList())
			.thenCompose((doubtful) -> each(doubtful,
					(reports, id) -> Optional.of(id)
						.filter((same) -> !reports.matches(filter, id) || !new Diagnosis(reports).hasCause(id, cause))))
			.thenApply(Set::copyOf)
			.thenApply((others) -> heads.stream().filter((head) -> !others.contains(head.id())).toList());
	}

	private static boolean isDoubtful(Reports reports, Head head, WorkFilter filter) {
		boolean mayBeStuck = head.state().equals(State.WAITING.name()) && reports.isUnserved(head.method());
		return reports.table().works().containsKey(head.id()) || (mayBeStuck && filter.state() == State.WAITING)
				|| ((mayBeStuck || filter.isQueued()) && !isQueuedJob(reports, head));
	}

	/**
	 * Spares the rows of a large backlog from being read. A job that was taken back may
	 * have been interrupted.
	 */
	private static boolean isQueuedJob(Reports reports, Head head) {
		return reports.table().isJob(head.method()) && head.line().startsWith(WorkflowRow.BACKLOG) && head.place() >= 0
				&& JobIds.timeOf(head.id()).filter((time) -> time.toEpochMilli() > reports.now()).isEmpty();
	}

	/**
	 * Returns so many rows of each selection: those that were started last, or any with a
	 * cause, which has no column.
	 */
	CompletableFuture<List<Head>> latest(List<Selection> selections, WorkFilter filter, @Nullable String cause,
			int most) {
		return eachOf(selections, (one) -> (cause != null) ? stored(one, filter, cause, "", most, new ArrayList<>())
				: latest(one, filter, most, most));
	}

	/** Asks for more rows while too many turn out not to match. */
	private CompletableFuture<List<Head>> latest(Selection selection, WorkFilter filter, int wanted, int asked) {
		return ask((rows) -> rows.latest(selection, asked))
			.thenCompose((heads) -> matching(heads, filter, null).thenCompose((found) -> (selection.readiness() != null
					&& found.size() < wanted && heads.size() == asked && asked < MAX_COUNTED)
							? latest(selection, filter, wanted, 2 * asked) : CompletableFuture.completedFuture(found)));
	}

	/**
	 * Returns about how many of the selected works are not in the heap. Only a filter
	 * that the state has no count for needs a query.
	 */
	CompletableFuture<Integer> countStored(List<Selection> selections, WorkFilter filter, @Nullable String cause) {
		return this.calls.readLocal((reports) -> countOf(reports, filter, cause))
			.thenCompose((known) -> known.isPresent() ? CompletableFuture.completedFuture(known.getAsInt()) : ask(
					(rows) -> selections.stream().mapToInt((one) -> rows.count(one, MAX_COUNTED)).sum())
				.thenCombine(this.calls.readLocal(
						(reports) -> reports.ids(filter).filter((id) -> reports.table().work(id).isFinished()).count()),
						(all, inHeap) -> (int) Math.max(0, all - inHeap)));
	}

	/**
	 * Counts the selected works by visiting their rows, apart from some that are counted
	 * already.
	 */
	CompletableFuture<Integer> countEach(List<Selection> selections, WorkFilter filter, Set<String> counted) {
		return eachOf(selections, (one) -> countEach(one, filter, counted, "", 0).thenApply(List::of))
			.thenApply((counts) -> counts.stream().mapToInt(Integer::intValue).sum());
	}

	private CompletableFuture<Integer> countEach(Selection selection, WorkFilter filter, Set<String> counted,
			String after, int sum) {
		return stored(selection, filter, null, after, WorkflowTable.IDS_AT_ONCE, new ArrayList<>())
			.thenCompose((heads) -> {
				int total = sum + (int) heads.stream().filter((head) -> !counted.contains(head.id())).count();
				return (heads.size() < WorkflowTable.IDS_AT_ONCE || total >= MAX_COUNTED)
						? CompletableFuture.completedFuture(total)
						: countEach(selection, filter, counted, heads.get(heads.size() - 1).id(), total);
			});
	}

	private static OptionalInt countOf(Reports reports, WorkFilter filter, @Nullable String cause) {
		String method = filter.method();
		State state = filter.state();
		if (!filter.idPrefix().isEmpty() || filter.step() != null || filter.isQueued()) {
			return OptionalInt.empty();
		}
		if (cause != null) {
			return OptionalInt.of(groups(reports, filter, cause).mapToInt(Group::works).sum());
		}
		if (method == null) {
			return OptionalInt.of(statesOf(filter).stream().mapToInt(reports::countStored).sum());
		}
		return (state == null || state == State.DONE || state == State.CANCELLED) ? OptionalInt.empty()
				: OptionalInt.of(reports.countStored(state, method));
	}

	/** Returns what a filter selects among the rows in a state, or in any. */
	private static Selection selection(WorkFilter filter, @Nullable String state) {
		return new Selection(state, filter.method(), filter.idPrefix(), filter.step());
	}

}
