package io.omnipaxos.work.internal.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.client.Sweep.Direction;
import io.omnipaxos.work.internal.client.Sweep.Found;
import io.omnipaxos.work.internal.state.BulkChanges.Moment;
import io.omnipaxos.work.internal.state.Children;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.view.Reports;

/**
 * Retries or cancels the works that existed at its call. It loads rows no faster than
 * they leave the heap again. Its methods block, and are for one thread.
 */
final class BulkChange {

	private static final int AT_ONCE = 100;

	private static final long BYTES_AT_ONCE = 2 * Portions.BYTES;

	/** Longer than a running job has after its cancellation. */
	private static final int LAST_CHANCE_SECONDS = 10;

	private final DurableWork work;

	private final Sweep sweep;

	private final Calls calls;

	private final Lookups lookups;

	private final Moment call;

	private final AtomicInteger changed;

	private final boolean onlyQueued;

	/** The changed works that workers may hold, which keeps them in the heap. */
	private final Set<String> held = new HashSet<>();

	/** The parents that are cancelled before their turn, and whether that was sent. */
	private final Map<String, Boolean> parents = new ConcurrentHashMap<>();

	BulkChange(DurableWork work, Sweep sweep, Moment call, AtomicInteger changed) {
		this.work = work;
		this.sweep = sweep;
		this.calls = sweep.listings().calls();
		this.lookups = sweep.listings().lookups();
		this.call = call;
		this.changed = changed;
		this.onlyQueued = sweep.filters().stream().allMatch(WorkFilter::isQueued);
	}

	void retryAll() {
		this.sweep.forEach(Direction.OLDEST_FIRST, (any) -> true, true,
				(found) -> change(found, BulkChange::toRetry, (id) -> this.work.retry(id).thenApply((done) -> true)));
	}

	private static Optional<String> toRetry(Reports reports, String id) {
		return (reports.table().work(id).hasEnded() || reports.isGivenUp(id)) ? Optional.empty() : Optional.of(id);
	}

	/** A full heap has no room for rows until its own works are cancelled. */
	void cancelAll() {
		Set<String> first = new HashSet<>();
		if (this.lookups.isHeapFull()) {
			cancelAll(false, first::add);
		}
		cancelAll(true, (id) -> !first.contains(id));
	}

	private void cancelAll(boolean withRows, Predicate<String> isNew) {
		Consumer<List<Found>> action = (found) -> change(found.stream().filter((one) -> isNew.test(one.id())).toList(),
				this::toCancel, this::cancel);
		// Cancelling the head of a queue would let the next work begin.
		this.sweep.where((filter) -> filter.state() != State.FAILED)
			.forEach(Direction.LATEST_FIRST, (one) -> one.state != State.FAILED, withRows, action);
		// The compensations of failed works run in the order of these cancellations.
		this.sweep.where(BulkChange::includesFailed)
			.forEach(Direction.OLDEST_FIRST, this::failedBeforeCall, withRows, action);
	}

	private static boolean includesFailed(WorkFilter filter) {
		return !filter.isQueued() && (filter.state() == null || filter.state() == State.FAILED);
	}

	/** A later failure may be that of a compensation which this change has caused. */
	private boolean failedBeforeCall(Work candidate) {
		return candidate.state == State.FAILED && candidate.turn < this.call.index();
	}

	/**
	 * A child is cancelled through its highest selected ancestor, which would otherwise
	 * continue as after a failure. Works that have ended in that way still count.
	 */
	private Optional<String> toCancel(Reports reports, String id) {
		State state = reports.table().work(id).state;
		if (state == State.DONE || (state != State.CANCELLED && !isStillSelected(reports, id))) {
			return Optional.empty();
		}
		Optional<String> ancestor = Children.ancestors(reports.table(), id)
			.stream()
			.filter((above) -> this.parents.containsKey(above) || this.sweep.selects(reports, above))
			.reduce((lower, higher) -> higher);
		ancestor.ifPresent((highest) -> this.parents.putIfAbsent(highest, false));
		return Optional.of(ancestor.orElse(id));
	}

	private boolean isStillSelected(Reports reports, String id) {
		return this.sweep.filters()
			.stream()
			.anyMatch((filter) -> reports.matches(filter, id) || !hasLeftForGood(reports.table().work(id), filter));
	}

	/**
	 * Returns whether to spare a work that no longer matches: it has begun, was retried,
	 * or has recovered. A change between running and waiting happens all the time, and
	 * spares none.
	 */
	private static boolean hasLeftForGood(Work candidate, WorkFilter filter) {
		boolean recovered = filter.state() == State.STUCK && candidate.stuckSince == null;
		return filter.isQueued() || filter.state() == State.FAILED || recovered;
	}

	private CompletableFuture<Boolean> cancel(String id) {
		// A second cancellation would let a hung child overlap with the next job.
		if (Boolean.TRUE.equals(this.parents.replace(id, true))) {
			return CompletableFuture.completedFuture(true);
		}
		return this.calls.unlessRefused(this.work.cancel(id)
			.thenCompose((decided) -> this.onlyQueued ? staysCancelled(id) : CompletableFuture.completedFuture(true)),
				id, Work::hasEnded, false);
	}

	/** A job that a worker has taken just before its cancellation may still succeed. */
	private CompletableFuture<Boolean> staysCancelled(String id) {
		return this.calls
			.readLocal(id,
					(reports) -> reports.find(id)
						.filter((one) -> one.state == State.RUNNING && reports.table().isJob(one.method))
						.isPresent())
			.thenCompose((runs) -> !runs ? CompletableFuture.completedFuture(id)
					: this.work.result(id, Object.class)
						.orTimeout(LAST_CHANCE_SECONDS, TimeUnit.SECONDS)
						.handle((result, failure) -> id))
			.thenCompose((ended) -> this.calls.readLocal(id,
					(reports) -> reports.find(id).filter((one) -> one.state == State.DONE).isEmpty()));
	}

	/**
	 * Changes some works in their order.
	 * @param wanted is asked just before each change, for the work to which it applies
	 * @param change tells whether it has changed a work
	 */
	private void change(List<Found> found, BiFunction<Reports, String, Optional<String>> wanted,
			Function<String, CompletableFuture<Boolean>> change) {
		List<Found> existing = found.stream().filter((one) -> one.seniority().isBefore(this.call)).toList();
		for (List<Found> part : Portions.of(existing, (one) -> Math.max(one.length(), BYTES_AT_ONCE / AT_ONCE),
				BYTES_AT_ONCE)) {
			Map<List<String>, CompletableFuture<?>> lanes = new HashMap<>();
			for (Target target : load(part.stream().map(Found::id).toList(), wanted)) {
				lanes.put(target.lane(),
						lanes.getOrDefault(target.lane(), CompletableFuture.allOf())
							.thenCompose((before) -> change.apply(target.id()))
							.thenAccept((done) -> this.changed.addAndGet(done ? 1 : 0)));
			}
			CompletableFuture.allOf(lanes.values().toArray(CompletableFuture<?>[]::new)).join();
		}
	}

	private List<Target> load(List<String> ids, BiFunction<Reports, String, Optional<String>> wanted) {
		List<String> absent = this.calls.readLocal((reports) -> {
			forgetReleased(reports.table());
			return ids.stream().filter(reports.table()::isInDatabase).toList();
		}).join();
		if (!absent.isEmpty()) {
			this.lookups.brake.pass(this::anyHeld).join();
			this.lookups.loadAll(absent).join();
			this.held.addAll(absent);
		}
		return ids.stream()
			.map((id) -> this.lookups.whileLoaded(id,
					() -> this.calls.readLocal((reports) -> target(reports, id, wanted))))
			.toList()
			.stream()
			.flatMap((target) -> target.join().stream())
			.toList();
	}

	private static Optional<Target> target(Reports reports, String id,
			BiFunction<Reports, String, Optional<String>> wanted) {
		WorkTable table = reports.table();
		if (table.isInDatabase(id)) {
			throw WorkTable.notLoaded(id);
		}
		return reports.find(id)
			.flatMap((one) -> wanted.apply(reports, id))
			.map((chosen) -> new Target(chosen, laneOf(table, chosen)));
	}

	/**
	 * Failed works that will wait for each other share a lane. A change is repeated if
	 * its work has just left the heap, and the next one must not overtake it then.
	 */
	private static List<String> laneOf(WorkTable table, String id) {
		Work changing = table.work(id);
		if (changing.state != State.FAILED) {
			return List.of(id);
		}
		String key = table.isExclusive(changing) ? "" : table.keyLimits.digestOf(changing);
		return (key != null) ? List.of(changing.method, key) : List.of(id);
	}

	private boolean anyHeld(WorkTable works) {
		forgetReleased(works);
		return !this.held.isEmpty();
	}

	private void forgetReleased(WorkTable works) {
		this.held.removeIf((id) -> !works.works().containsKey(id) || works.work(id).worker == Work.NONE);
	}

	/** A work to be changed, after the earlier ones of its lane. */
	private record Target(String id, List<String> lane) {
	}

}
