package io.omnipaxos.work.internal.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable.Selection;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/**
 * Retries or cancels many works: first those in the heap, and then the rows, no faster
 * than they leave the heap again. It does one part after the other.
 */
final class BulkChange {

	private static final int AT_ONCE = 100;

	private final Calls calls;

	private final Listings listings;

	private final Lookups lookups;

	private final @Nullable String cause;

	private final Function<String, CompletableFuture<Boolean>> change;

	/** The works that were in the heap at first, and may have a row by now. */
	private final Set<String> first = new HashSet<>();

	/** The changed works that workers may hold, which keeps them in the heap. */
	private final Set<String> held = new HashSet<>();

	private int changed;

	/**
	 * Creates one.
	 * @param change tells whether it has changed a work
	 */
	BulkChange(Calls calls, Setup setup, Lookups lookups, @Nullable String cause,
			Function<String, CompletableFuture<Boolean>> change) {
		this.lookups = lookups;
		this.calls = calls;
		this.listings = new Listings(calls, setup, lookups);
		this.cause = cause;
		this.change = change;
	}

	/** Returns how many works it has changed. */
	CompletableFuture<Integer> run(List<String> inHeap, List<WorkFilter> filters) {
		this.first.addAll(inHeap);
		CompletableFuture<?> done = this.listings.inParts(Portions.of(inHeap, (id) -> 1, AT_ONCE), this::change);
		for (WorkFilter filter : filters) {
			done = done
				.thenCompose(
						(before) -> this.calls.readLocal((reports) -> Listings.selections(reports, filter, this.cause)))
				.thenCompose((all) -> this.listings.eachOf(all, (one) -> changeRows(one, filter, "")));
		}
		return done.thenApply((all) -> this.changed);
	}

	private CompletableFuture<List<String>> changeRows(Selection selection, WorkFilter filter, String after) {
		return this.listings.stored(selection, filter, this.cause, after, AT_ONCE, new ArrayList<>())
			.thenCompose((heads) -> heads.isEmpty() ? CompletableFuture.completedFuture(List.<String>of())
					: this.listings
						.inParts(Portions.of(heads.stream().filter((head) -> !this.first.contains(head.id())).toList(),
								Head::length, 2 * Portions.BYTES), this::changeWhenThereIsRoom)
						.thenCompose((part) -> changeRows(selection, filter, heads.get(heads.size() - 1).id())));
	}

	private CompletableFuture<List<String>> changeWhenThereIsRoom(List<Head> part) {
		List<String> ids = part.stream().map(Head::id).toList();
		return this.calls.readLocal((reports) -> anyHeld(reports.table()))
			.thenCompose((any) -> this.lookups.brake.pass(this::anyHeld))
			.thenCompose((passed) -> this.lookups.loadAll(ids))
			.thenCompose((loaded) -> {
				this.held.addAll(ids);
				return change(ids);
			});
	}

	private boolean anyHeld(WorkTable works) {
		this.held.removeIf((id) -> !works.works().containsKey(id) || works.work(id).worker == Work.NONE);
		return !this.held.isEmpty();
	}

	private CompletableFuture<List<String>> change(List<String> ids) {
		List<CompletableFuture<Boolean>> changes = ids.stream().map(this.change).toList();
		return CompletableFuture.allOf(changes.toArray(CompletableFuture<?>[]::new)).thenApply((done) -> {
			this.changed += (int) changes.stream().filter(CompletableFuture::join).count();
			return List.of();
		});
	}

}
