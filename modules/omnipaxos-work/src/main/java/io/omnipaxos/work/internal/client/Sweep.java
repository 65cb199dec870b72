package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.shared.WorkflowTable.Selection;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.internal.state.Seniority;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.view.Diagnosis;
import io.omnipaxos.work.internal.view.Reports;
import org.jspecify.annotations.Nullable;

/**
 * Finds the selected works in the order of their starts, in the heap and in the table. It
 * takes one span of time after the other, so it finds each work once, wherever that
 * moves, and never holds a whole table. Its methods block.
 *
 * @param filters a work has to match one of them
 * @param cause the cause that it must have, if any
 */
record Sweep(Listings listings, List<WorkFilter> filters, @Nullable String cause) {

	private static final int ROWS_OF_SPAN = 2000;

	/** Returns a sweep with only some of the filters. */
	Sweep where(Predicate<WorkFilter> kept) {
		return new Sweep(this.listings, this.filters.stream().filter(kept).toList(), this.cause);
	}

	/** Returns whether a work in the heap is selected now. */
	boolean selects(Reports reports, String id) {
		return this.filters.stream().anyMatch((filter) -> reports.matches(filter, id))
				&& new Diagnosis(reports).hasCause(id, this.cause);
	}

	/** Returns about how many works are selected. */
	int estimate() {
		int works = read((reports) -> (int) inHeap(reports).count());
		for (WorkFilter filter : this.filters) {
			List<Selection> rows = read((reports) -> Listings.selections(reports, filter, this.cause));
			works += rows.isEmpty() ? 0 : this.listings.countStored(rows, filter, this.cause).join();
		}
		return works;
	}

	/**
	 * Passes the works to an action, in several lists.
	 * @param wanted a further condition
	 * @param withRows whether to look into the table
	 */
	void forEach(Direction direction, Predicate<Work> wanted, boolean withRows, Consumer<List<Found>> action) {
		for (long from = direction.first; from != direction.last + direction.step;) {
			// The heap comes first, because a work that leaves it has its row by then.
			Plan plan = read((reports) -> plan(reports, wanted, withRows));
			Page page = pageFrom(from, direction, plan.rows());
			action.accept(find(plan, page, wanted).stream()
				.sorted(Comparator.comparing(Found::seniority, direction.order()))
				.toList());
			from = page.span().to() + direction.step;
		}
	}

	private Plan plan(Reports reports, Predicate<Work> wanted, boolean withRows) {
		return new Plan(inHeap(reports).filter((id) -> wanted.test(reports.table().work(id))).toList(),
				this.filters.stream()
					.filter((any) -> withRows)
					.flatMap((filter) -> Listings.selections(reports, filter, this.cause).stream())
					.toList());
	}

	private Stream<String> inHeap(Reports reports) {
		return this.filters.stream().flatMap((filter) -> new Diagnosis(reports).candidates(filter, this.cause));
	}

	/** Shortens the span until no selection has too many rows in it. */
	private Page pageFrom(long from, Direction direction, List<Selection> selections) {
		Span span = new Span(from, direction.last);
		List<Head> rows = new ArrayList<>();
		for (Selection selection : selections) {
			List<Head> heads = heads(selection, span, ROWS_OF_SPAN);
			rows.addAll(heads);
			if (heads.size() == ROWS_OF_SPAN) {
				long end = heads.get(ROWS_OF_SPAN - 1).started();
				// The limit may have cut off further rows of that millisecond.
				rows.addAll(heads(selection, new Span(end, end), Integer.MAX_VALUE));
				Span shorter = new Span(from, end);
				rows.removeIf((head) -> !shorter.contains(head.started()));
				span = shorter;
			}
		}
		return new Page(span, rows);
	}

	private List<Found> find(Plan plan, Page page, Predicate<Work> wanted) {
		Map<String, Integer> rows = new HashMap<>();
		page.rows().forEach((head) -> rows.put(head.id(), head.length()));
		plan.inHeap().forEach(rows::remove);
		return this.listings.each(Stream.concat(plan.inHeap().stream(), rows.keySet().stream()).toList(),
				(reports, id) -> Optional.of(reports.table().work(id))
					.filter((work) -> !work.hasEnded() && wanted.test(work)
							&& page.span().contains(Seniority.of(work).started()))
					.filter((work) -> !rows.containsKey(id)
							|| this.filters.stream().anyMatch((filter) -> reports.matches(filter, id)))
					.filter((work) -> new Diagnosis(reports).hasCause(id, this.cause))
					.map((work) -> new Found(id, Seniority.of(work), rows.getOrDefault(id, work.length))))
			.join();
	}

	private List<Head> heads(Selection selection, Span span, int most) {
		return this.listings.lookups().slow.call((rows) -> rows.started(selection, span.from(), span.to(), most))
			.join();
	}

	private <R> R read(Function<Reports, R> query) {
		return this.listings.calls().readLocal(query).join();
	}

	enum Direction {

		OLDEST_FIRST(0, WorkflowTable.END_OF_TIME), LATEST_FIRST(WorkflowTable.END_OF_TIME, 0);

		private final long first;

		private final long last;

		private final int step;

		Direction(long first, long last) {
			this.first = first;
			this.last = last;
			this.step = Long.signum(last - first);
		}

		Comparator<Seniority> order() {
			return (this.step > 0) ? Comparator.naturalOrder() : Comparator.reverseOrder();
		}

	}

	/** A selected work, and the characters that it brings into the heap. */
	record Found(String id, Seniority seniority, int length) {
	}

	private record Plan(List<String> inHeap, List<Selection> rows) {
	}

	/** All selected rows of a span. */
	private record Page(Span span, List<Head> rows) {
	}

	/** Times of starts in milliseconds, which are both included. */
	private record Span(long from, long to) {

		boolean contains(long time) {
			return time >= Math.min(this.from, this.to) && time <= Math.max(this.from, this.to);
		}

	}

}
