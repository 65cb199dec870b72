package io.omnipaxos.work.internal.client;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.ChangeRow;
import io.omnipaxos.work.internal.Inspection;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.WorkDetails;
import io.omnipaxos.work.internal.WorkRow;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.data.EndCounts;
import io.omnipaxos.work.internal.data.Outcome;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.DeclaredTypes;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.view.Diagnosis;
import io.omnipaxos.work.internal.view.Diagnosis.Group;
import io.omnipaxos.work.internal.view.Queues;
import io.omnipaxos.work.internal.view.Reports;
import io.omnipaxos.work.internal.view.WorkPage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and changes many works. It does that in parts, because no command is applied
 * while a query runs.
 *
 * @param work changes a single work
 */
public record Inspector(DurableWork work, Replicated<WorkTable> table, Calls calls, Setup setup, Lookups lookups,
		Runs runs, Map<String, Timetable> timetables) implements Inspection {

	private static final Logger logger = LoggerFactory.getLogger(Inspector.class);

	private static final int IN_ONE_QUERY = 500;

	private static final int MINUTES = 60;

	@Override
	public CompletableFuture<List<Cause>> causes(int most) {
		return this.calls.readLocal((reports) -> new Diagnosis(reports).suspects().toList())
			.thenCompose((ids) -> readEach(ids,
					(reports, id) -> new Diagnosis(reports).trouble(reports.status(id)).map((one) -> one.group("", 1))))
			.thenCombine(this.calls.readLocal((reports) -> new Diagnosis(reports).stored()),
					(inHeap, stored) -> Stream.concat(inHeap.stream(), stored.stream())
						.collect(Collectors.groupingBy((one) -> one.fault().cause(), TreeMap::new, Collectors.toList()))
						.values()
						.stream()
						.sorted(Comparator.comparing(Inspector::isOver).thenComparingInt((all) -> -count(all, null)))
						.limit(most)
						.map(Inspector::cause)
						.toList());
	}

	/** Sagas that were undone must not hide works that still need an operator. */
	private static boolean isOver(List<Group> groups) {
		return groups.stream().allMatch((one) -> one.state() == State.CANCELLED);
	}

	private static int count(List<Group> groups, @Nullable State state) {
		return groups.stream().filter((one) -> state == null || one.state() == state).mapToInt(Group::works).sum();
	}

	private static Cause cause(List<Group> groups) {
		Group first = Collections.min(groups,
				Comparator.<Group>comparingLong((one) -> one.fault().since()).thenComparing(Group::example));
		int failed = count(groups, State.FAILED);
		int stuck = count(groups, State.STUCK);
		int undone = count(groups, State.CANCELLED);
		return new Cause(first.fault().cause(), first.fault().reason(), first.fault().line(),
				groups.stream().map(Group::method).distinct().sorted().toList(), failed, stuck,
				count(groups, null) - failed - stuck - undone, undone, Instant.ofEpochMilli(first.fault().since()),
				first.example());
	}

	@Override
	public CompletableFuture<Map<String, Ends>> ends() {
		return this.calls.readLocal((reports) -> Map.of(State.DONE.name(), ends(reports, State.DONE),
				State.CANCELLED.name(), ends(reports, State.CANCELLED)));
	}

	private static Ends ends(Reports reports, State state) {
		WorkTable table = reports.table();
		Map<Long, Integer> minutes = table.finished.kept(reports.now())
			.map(table::work)
			.filter((one) -> one.state == state)
			.collect(Collectors.toMap((one) -> TimeUnit.MILLISECONDS.toMinutes(one.since), (one) -> 1, Integer::sum));
		EndCounts stored = (table.archive != null) ? table.archive.ends(state) : new EndCounts();
		long now = TimeUnit.MILLISECONDS.toMinutes(reports.now());
		return new Ends(minutes.values().stream().mapToInt(Integer::intValue).sum() + reports.countStored(state),
				LongStream.rangeClosed(now - MINUTES + 1, now)
					.mapToObj((minute) -> minutes.getOrDefault(minute, 0) + stored.inMinute(minute))
					.toList());
	}

	@Override
	public CompletableFuture<Listing> latest(Selection selection, int skipped, int most) {
		WorkFilter filter = filter(selection);
		String cause = selection.cause();
		return this.calls.readLocal((reports) -> new Diagnosis(reports).candidates(filter, cause).toList())
			.thenCompose((ids) -> readEach(ids,
					(reports, id) -> Optional.of(reports.table().work(id))
						.filter((one) -> new Diagnosis(reports).hasCause(id, cause))
						.map((one) -> Map.entry(id, Objects.requireNonNullElse(one.started, one.since)))))
			.thenCompose((found) -> withStored(found, filter, cause, skipped + most))
			.thenCompose((starts) -> rows(page(starts.latest(), skipped, most))
				.thenApply((rows) -> new Listing(starts.total(), rows)));
	}

	private CompletableFuture<Started> withStored(List<Map.Entry<String, Long>> inHeap, WorkFilter filter,
			@Nullable String cause, int most) {
		Map<String, Long> times = inHeap.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		return this.calls.readLocal((reports) -> Listings.selections(reports, filter, cause))
			.thenCompose((rows) -> rows.isEmpty() ? CompletableFuture.completedFuture(new Started(times, times.size()))
					: listings().latest(rows, filter, cause, most)
						.thenCombine(filter.isQueued() ? listings().countEach(rows, filter, times.keySet())
								: listings().countStored(rows, filter, cause), (heads, count) -> {
									heads.forEach((head) -> times.putIfAbsent(head.id(), head.started()));
									return new Started(times, Math.max(times.size(), inHeap.size() + count));
								}));
	}

	private Listings listings() {
		return new Listings(this.calls, this.setup, this.lookups);
	}

	private CompletableFuture<List<WorkRow>> rows(List<String> ids) {
		return listings().each(ids, (reports, id) -> reports.find(id).map((found) -> new Diagnosis(reports).row(id)));
	}

	private CompletableFuture<Map<String, WorkRow>> rowsById(List<String> ids) {
		return rows(ids).thenApply((rows) -> rows.stream().collect(Collectors.toMap(WorkRow::id, (row) -> row)));
	}

	private static List<String> page(Map<String, Long> times, int skipped, int most) {
		return times.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry::getKey).reversed())
			.skip(skipped)
			.limit(most)
			.map(Map.Entry::getKey)
			.toList();
	}

	private static WorkFilter filter(Selection selection) {
		WorkFilter filter = WorkFilter.ALL.withIdPrefix(Objects.requireNonNullElse(selection.prefix(), ""));
		String state = selection.state();
		if (state != null) {
			filter = state.equals(Selection.QUEUED) ? filter.queued() : filter.inState(State.valueOf(state));
		}
		filter = (selection.method() != null) ? filter.ofMethod(selection.method()) : filter;
		return (selection.step() != null) ? filter.atStep(selection.step()) : filter;
	}

	@Override
	public CompletableFuture<Optional<WorkDetails>> details(String id, boolean values) {
		return this.calls
			.readDetailsLocal(id,
					(reports) -> reports.find(id).map((found) -> new WorkPage(reports, id, false).children()))
			.thenCompose((children) -> rowsById(children.orElse(List.of())))
			.thenCompose((children) -> this.calls.readLocal(id, (reports) -> reports.find(id)
				.map((found) -> new WorkPage(reports, id, values).details(this.setup.nodeNames, children))));
	}

	@Override
	public CompletableFuture<List<ScheduleRow>> schedules() {
		Map<String, Timetable> timetables = new TreeMap<>(this.timetables);
		return this.calls.readLocal((reports) -> latestTurns(reports, timetables))
			.thenCompose((ids) -> rowsById(List.copyOf(ids.values())).exceptionally((failure) -> {
				// The console has to show the rest during an outage of the database.
				logger.debug("The latest turns can't be read", failure);
				return Map.of();
			})
				.thenApply((rows) -> timetables.values()
					.stream()
					.map((one) -> describe(one, rows.get(ids.getOrDefault(one.method().name(), ""))))
					.toList()));
	}

	/** Returns the ids of the latest turns, by the names of their methods. */
	private static Map<String, String> latestTurns(Reports reports, Map<String, Timetable> timetables) {
		Map<String, String> ids = new TreeMap<>();
		timetables.forEach((method, timetable) -> reports.table().history().activity.latestTurn(method)
			.or(() -> Optional.ofNullable(reports.table().turns.get(method))
				.map((turns) -> timetable.idOf(Instant.ofEpochMilli(turns.last))))
			.ifPresent((id) -> ids.put(method, id)));
		return ids;
	}

	private ScheduleRow describe(Timetable timetable, @Nullable WorkRow latest) {
		return new ScheduleRow(timetable.method().name(), timetable.schedule().definition(),
				timetable.schedule().next().apply(this.setup.clock.instant()).orElse(null), latest);
	}

	@Override
	public CompletableFuture<List<MethodRow>> methods() {
		return this.calls.readLocal((reports) -> new Queues(reports).rows(this.setup.methods.keySet()));
	}

	@Override
	public CompletableFuture<List<String>> methodsWithoutInstance() {
		return this.calls.readLocal((reports) -> this.setup.methods.keySet()
			.stream()
			.filter((method) -> new Queues(reports).instances(method) == 0)
			.sorted()
			.toList());
	}

	@Override
	public Map<String, Map<String, Number>> outcomes() {
		return this.setup.methods.keySet()
			.stream()
			.collect(Collectors.toMap((method) -> method,
					(method) -> Stream.of(Outcome.values())
						.collect(Collectors.toMap((outcome) -> outcome.name().toLowerCase(Locale.ROOT),
								(outcome) -> this.runs.outcomes(method, outcome)))));
	}

	@Override
	public CompletableFuture<Integer> retry(Selection selection) {
		return retry(filter(selection), selection.cause());
	}

	CompletableFuture<Integer> retry(WorkFilter filter, @Nullable String cause) {
		if (filter.isQueued() || (filter.state() != null
				&& !Set.of(State.FAILED, State.STUCK, State.WAITING).contains(filter.state()))) {
			throw new IllegalArgumentException(
					"Only workflows that have failed, are stuck or wait can be retried, and no others: " + filter);
		}
		return changeAll("retry-all", filter, cause, BulkChange::retryAll);
	}

	@Override
	public CompletableFuture<Integer> cancel(Selection selection) {
		return cancel(filter(selection), selection.cause());
	}

	CompletableFuture<Integer> cancel(WorkFilter filter, @Nullable String cause) {
		if (filter.state() == State.DONE || filter.state() == State.CANCELLED) {
			throw new IllegalArgumentException("Workflows that have ended can't be cancelled: " + filter);
		}
		return changeAll("cancel-all", filter, cause, BulkChange::cancelAll);
	}

	/**
	 * Without a state or a cause, only works that have failed or are stuck are changed.
	 */
	private CompletableFuture<Integer> changeAll(String operation, WorkFilter filter, @Nullable String cause,
			Consumer<BulkChange> change) {
		List<WorkFilter> filters = (filter.state() != null || filter.isQueued() || cause != null) ? List.of(filter)
				: List.of(filter.inState(State.FAILED), filter.inState(State.STUCK));
		Sweep sweep = new Sweep(listings(), filters, cause);
		ChangeProgress progress = new ChangeProgress(this.table, this.setup, operation,
				new Selection(filter.isQueued() ? Selection.QUEUED : Objects.toString(filter.state(), null),
						filter.method(), filter.idPrefix().isEmpty() ? null : filter.idPrefix(), filter.step(), cause));
		return this.calls.forCaller(progress.run((call) -> {
			progress.expected = sweep.estimate();
			change.accept(new BulkChange(this.work, sweep, call, progress.changed));
		}));
	}

	@Override
	public CompletableFuture<List<ChangeRow>> changes() {
		return this.table.readLocal((works) -> works.history().activity.changes.latest(this.setup.clock.instant()));
	}

	/** Leaves out the works that are forgotten meanwhile. */
	private <R> CompletableFuture<List<R>> readEach(List<String> ids, BiFunction<Reports, String, Optional<R>> query) {
		return listings().inParts(Portions.of(ids, (id) -> 1, IN_ONE_QUERY),
				(part) -> this.calls.readLocal((reports) -> part.stream()
					.filter(reports.table().works()::containsKey)
					.flatMap((id) -> query.apply(reports, id).stream())
					.toList()));
	}

	@Override
	public CompletableFuture<Expectation> expectation(String id, String name) {
		return this.calls.forCaller(this.calls.after(id, () -> this.calls.read(id, (reports) -> {
			Work found = reports.work(id);
			boolean reached = found.hasEnded() || found.steps.containsKey(Names.ofReceipt(name, 1))
					|| (found.steps.containsKey(name) && !found.step(name).isEarlyAnswer());
			return new Position(found.method, reached,
					found.waiting()
						.map((step) -> (step.getValue().kind() == Kind.MESSAGE) ? Names.ofMessage(step.getKey())
								: step.getKey())
						.toList());
		}))).thenApply((position) -> position.expects(name, this.setup.methods.get(position.method())));
	}

	/**
	 * The selected works.
	 *
	 * @param latest when at least the latest ones were started, by id
	 */
	private record Started(Map<String, Long> latest, int total) {
	}

	/**
	 * Where a work is with regard to a name.
	 *
	 * @param waits the names that it waits for
	 */
	private record Position(String method, boolean reached, List<String> waits) {

		Expectation expects(String name, @Nullable BeanMethod code) {
			Predicate<String> declared = (one) -> code != null && !DeclaredTypes.of(code, one).isEmpty();
			return (this.reached || declared.test(name)) ? new Expectation(true, null)
					: new Expectation(false,
							this.waits.stream()
								.filter(declared)
								.filter((one) -> Misspelling.isOf(name, one))
								.findFirst()
								.orElse(null));
		}

	}

}
