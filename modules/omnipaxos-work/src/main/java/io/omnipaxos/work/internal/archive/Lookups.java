package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.NotLoadedException;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.ArchiveCommand.Load;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.StoredWork.Columns;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/**
 * Finds works in the database for the callers of this node, and brings those back into
 * the heap that a command needs. Thread-safe.
 */
public final class Lookups {

	/** The pauses between the attempts of a query while the log itself works. */
	private static final List<Duration> PAUSES = List.of(Duration.ofMillis(100), Duration.ofSeconds(1),
			Duration.ofSeconds(3));

	/**
	 * For callers and loads, which neither writes nor the searches of operators may
	 * delay.
	 */
	final TableConnection quick;

	/** For all other statements. */
	public final TableConnection slow;

	public final Brake brake;

	/** Whether the database is known to have a table that this node can use. */
	public volatile boolean hasTable;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Admission admission;

	private volatile Use use = Use.UNKNOWN;

	public Lookups(Replicated<WorkTable> table, Setup setup, Admission admission, Supplier<Shares> shares) {
		this.admission = admission;
		this.table = table;
		this.setup = setup;
		this.brake = new Brake(table, setup, this, admission, shares);
		this.quick = new TableConnection("omnipaxos-work-lookups", table.log(), setup.threads.callbacks());
		this.slow = new TableConnection("omnipaxos-work-table", table.log(), setup.threads.callbacks());
	}

	boolean isOnDatabase() {
		return Participants.of(this.table.log()).shareStorage();
	}

	/** Returns whether a command is likely to need a lookup. */
	public boolean areNeeded() {
		return this.use != Use.NO && isOnDatabase();
	}

	public boolean isInUse() {
		return this.use == Use.YES && isOnDatabase();
	}

	/** Returns whether rows may be refused for lack of room. */
	public boolean isHeapFull() {
		return !this.admission.isBelow(Levels.START);
	}

	/** Notes whether a state that has caught up uses the database. */
	private void observe(WorkTable works) {
		this.use = (works.archive != null) ? Use.YES : Use.NO;
	}

	/** Called every second. */
	public CompletableFuture<?> tick() {
		return this.table.readLocal((works) -> {
			observe(works);
			if (!isOnDatabase()) {
				works.history().ends.refuse();
			}
			return true;
		});
	}

	/**
	 * Runs a query on a state that is recent enough to show whether it has an archive.
	 */
	public <R extends @Nullable Object> CompletableFuture<R> look(Function<WorkTable, R> query) {
		Function<WorkTable, R> observing = (works) -> {
			observe(works);
			return query.apply(works);
		};
		return (this.use == Use.YES) ? this.table.readLocal(observing) : this.table.read(observing);
	}

	/** Runs a query for a caller. It waits for the end of an outage as a command does. */
	public <R> CompletableFuture<R> ask(Function<WorkflowTable, R> query) {
		return ask(query, 0);
	}

	private <R> CompletableFuture<R> ask(Function<WorkflowTable, R> query, int attempt) {
		return this.quick.call(query).exceptionallyCompose((failure) -> {
			if (attempt == PAUSES.size()
					|| Failure.causes(failure).noneMatch(StorageUnavailableException.class::isInstance)) {
				return CompletableFuture.failedFuture(failure);
			}
			return new CompletableFuture<Boolean>()
				.completeOnTimeout(true, PAUSES.get(attempt).toMillis(), TimeUnit.MILLISECONDS)
				.thenCompose((paused) -> this.table.read((works) -> true))
				.thenCompose((working) -> ask(query, attempt + 1));
		});
	}

	public CompletableFuture<Optional<WorkflowRow>> row(String id) {
		return ask((rows) -> rows.rows(List.of(id)).stream().findFirst());
	}

	/** Returns whether a call has failed for lack of a lookup, and expects more then. */
	public boolean isMiss(Throwable failure) {
		if (!Failure.isCausedBy(failure, NotLoadedException.class) || !isOnDatabase()) {
			return false;
		}
		this.use = Use.YES;
		return true;
	}

	/** Makes a call while the heap has the work of an id, or knows that there is none. */
	public <R extends @Nullable Object> CompletableFuture<R> whileLoaded(String id,
			Supplier<CompletableFuture<R>> call) {
		Supplier<CompletableFuture<R>> again = () -> whileLoaded(id, call);
		return orAfterLoad(id, isInUse() ? load(id, false).thenCompose((loaded) -> call.get()) : call.get(), again);
	}

	/** Returns the result of a call, or of the next one if its work was not loaded. */
	public <R extends @Nullable Object> CompletableFuture<R> orAfterLoad(String id, CompletableFuture<R> call,
			Supplier<CompletableFuture<R>> next) {
		return call.exceptionallyCompose((failure) -> isMiss(failure)
				? load(id, true).thenComposeAsync((loaded) -> next.get(), this.setup.threads.callbacks()) : call);
	}

	/**
	 * Tries to load a work. The call that needs it tells whether that has succeeded.
	 * @param missed whether such a call has failed, so that this node may be behind
	 */
	public CompletableFuture<Boolean> load(String id, boolean missed) {
		return load(id, missed, true);
	}

	/** Tries to load a work also if the heap has no room. */
	public CompletableFuture<Boolean> loadToCancel(String id) {
		return isInUse() ? load(id, false, false) : CompletableFuture.completedFuture(true);
	}

	private CompletableFuture<Boolean> load(String id, boolean missed, boolean needsRoom) {
		Function<WorkTable, Optional<Long>> evictions = (works) -> {
			observe(works);
			return Optional.ofNullable(works.archive).filter((any) -> works.isInDatabase(id)).map(Archive::evictions);
		};
		return (missed ? this.table.read(evictions) : this.table.readLocal(evictions))
			.thenCompose((seen) -> seen.isEmpty() ? CompletableFuture.completedFuture(true)
					: (needsRoom ? this.brake.pass() : CompletableFuture.allOf()).thenCompose((passed) -> row(id))
						.thenCompose((row) -> row.isPresent() ? submit(seen.get(), row.get(), needsRoom)
								: bring(seen.get(), List.of(), List.of(id))));
	}

	private CompletableFuture<Boolean> submit(long seen, WorkflowRow row, boolean needsRoom) {
		if (needsRoom && !row.head().line().equals(WorkflowRow.ENDED)) {
			this.admission
				.checkReturn("The workflow '%s' stays in the database".formatted(ForeignText.of(row.head().id())));
		}
		return bring(seen, List.of(row), List.of());
	}

	/** Tries to load works with one query. Their rows have to fit into the heap. */
	public CompletableFuture<Boolean> loadAll(List<String> ids) {
		this.admission.checkReturn("Further workflows stay in the database");
		return this.table.readLocal((works) -> (works.archive != null) ? works.archive.evictions() : 0)
			.thenCompose((seen) -> ask((rows) -> rows.rows(ids)).thenCompose((rows) -> bring(seen, rows, List.of())));
	}

	/**
	 * Loads rows after those of their ancestors, and returns whether all are in the heap.
	 * @param seen the count of evictions before the query for the rows
	 * @param absent ids that have no row
	 */
	CompletableFuture<Boolean> bring(long seen, List<WorkflowRow> rows, List<String> absent) {
		CompletableFuture<Boolean> loaded = bringParents(seen, rows);
		if (!absent.isEmpty()) {
			loaded = andThen(loaded, () -> this.table.submit(new Load(seen, List.of(), absent)));
		}
		for (List<Columns> part : Portions.of(rows.stream().map(StoredWork::toLoad).toList(), Columns::bytes,
				Math.min(Portions.BYTES, this.setup.roomOfEntry()))) {
			loaded = andThen(loaded, () -> this.admission.count(part.stream().mapToLong(Columns::bytes).sum(),
					this.table.submit(new Load(seen, part, List.of()))));
		}
		return loaded;
	}

	private CompletableFuture<Boolean> bringParents(long seen, List<WorkflowRow> rows) {
		List<String> parents = rows.stream()
			.filter((row) -> !row.head().line().equals(WorkflowRow.ENDED))
			.flatMap((row) -> Stream.ofNullable(StoredWork.read(row).work.parent))
			.map(Work.Parent::id)
			.distinct()
			.toList();
		if (parents.isEmpty()) {
			return CompletableFuture.completedFuture(true);
		}
		return this.table.readLocal((works) -> parents.stream().filter(works::isInDatabase).toList())
			.thenCompose((ids) -> ids.isEmpty() ? CompletableFuture.completedFuture(true)
					: ask((table) -> table.rows(ids)).thenCompose((found) -> {
						Set<String> absent = new TreeSet<>(ids);
						found.forEach((row) -> absent.remove(row.head().id()));
						return bring(seen, found, List.copyOf(absent));
					}));
	}

	private static CompletableFuture<Boolean> andThen(CompletableFuture<Boolean> first,
			Supplier<CompletableFuture<Boolean>> next) {
		return first.thenCompose((done) -> done ? next.get() : first);
	}

	/** Whether the state has an {@link Archive}. */
	private enum Use {

		UNKNOWN, NO, YES

	}

}
