package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.node.ReplicaStoppedException;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.lock.internal.LockLoop;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.ArchiveCommand.UseTable;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread with which a worker looks after the {@link WorkflowTable}. Only the oldest
 * worker writes and loads, but nothing is lost if two take themselves for it.
 * <p>
 * It writes and loads in turns, because an eviction undoes the preparation of a load. But
 * a lock can block writes for minutes, so another thread makes them, and loads continue.
 */
public final class Archiver {

	private static final Logger logger = LoggerFactory.getLogger(Archiver.class);

	private static final Duration IDLE_PAUSE = Duration.ofSeconds(1);

	private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration FAREWELL = Duration.ofSeconds(3);

	/** Loads wait so long for the writes of their turn. */
	private static final Duration WRITES_FIRST = Duration.ofSeconds(1);

	/** Health reports a table that has taken no turn of writes for so long. */
	private static final Duration BLOCKED = Duration.ofSeconds(10);

	/** Other tasks must not wait until a flood of ends or expired rows is over. */
	private static final int BATCHES_AT_ONCE = 4;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Lookups lookups;

	private final long worker;

	private final RowWriter writer;

	private final Evictor evictor;

	private final Refiller refiller;

	private final Supplier<Shares> shares;

	private final Admission admission;

	private final RareWarning warning = new RareWarning();

	private final CompletableFuture<Void> stopping = new CompletableFuture<>();

	private final CompletableFuture<Void> stopped = new CompletableFuture<>();

	private final long begun = System.nanoTime();

	private long prepareAt = this.begun;

	private long evictAt = this.begun;

	private long expireAt = this.begun;

	/** The latest turn of writes, and whether there may soon be more to write. */
	private CompletableFuture<Boolean> writing = CompletableFuture.completedFuture(false);

	/** When the last turn of writes has ended without a failure. */
	private volatile long writtenAt = this.begun;

	private volatile @Nullable String objection;

	/** The finished works that may lack a row. */
	private List<String> unchecked = List.of();

	private Archiver(Replicated<WorkTable> table, Setup setup, Lookups lookups, Admission admission,
			Supplier<Shares> shares, long worker) {
		this.lookups = lookups;
		this.admission = admission;
		this.shares = shares;
		this.table = table;
		this.setup = setup;
		this.worker = worker;
		this.writer = new RowWriter(table, setup, lookups);
		this.refiller = new Refiller(table, setup, lookups);
		this.evictor = new Evictor(table, setup, lookups, this.refiller);
	}

	/** Starts one if the logs are in a database, and returns what stops it. */
	public static Runnable start(Replicated<WorkTable> table, Setup setup, Lookups lookups, Admission admission,
			Supplier<Shares> shares, long worker) {
		if (Participants.of(table.log()).workflows().isEmpty()) {
			return () -> {
			};
		}
		Archiver archiver = new Archiver(table, setup, lookups, admission, shares, worker);
		setup.threads.startUrgent(archiver::run);
		return archiver::stop;
	}

	private void stop() {
		this.stopping.complete(null);
		LockLoop.await(this.stopped, FAREWELL);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void run() {
		boolean oldest = false;
		while (!this.stopping.isDone()) {
			boolean busy = false;
			try {
				View view = this.table.readLocal(this::view).join();
				oldest = view.oldest();
				busy = round(view);
			}
			catch (RuntimeException | OutOfMemoryError ex) {
				report(ex);
			}
			if (!busy || !this.writing.isDone() || !this.evictor.isBehind()) {
				LockLoop.await(this.stopping, busy ? BUSY_PAUSE : IDLE_PAUSE);
			}
		}
		Participants.of(this.table.log()).tableBlocked(false);
		try {
			this.writing.join();
			while (oldest && this.lookups.hasTable && this.writer.writeEnds()) {
				logger.debug("More ends wait for their rows");
			}
		}
		catch (RuntimeException ex) {
			logger.debug("The next writer adds the rows of the latest ends", ex);
		}
		CompletableFuture.allOf(this.lookups.quick.release(), this.lookups.slow.release())
			.whenComplete((released, failure) -> this.stopped.complete(null));
	}

	/** The log reports its own end, and an outage. */
	private void report(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		if (!this.stopping.isDone() && !(cause instanceof ReplicaStoppedException)
				&& this.table.status().condition().isUsable() && Participants.of(this.table.log()).problem() == null
				&& this.warning.isDue()) {
			logger.warn("Workflows can't move between the heap and the table {} at the moment, and this instance keeps"
					+ " trying: {}", WorkflowTable.NAME, cause.toString());
		}
		logger.debug("The table of workflows can't be used", cause);
	}

	private View view(WorkTable works) {
		boolean oldest = works.workers().keySet().stream().findFirst().filter((one) -> one == this.worker).isPresent();
		// After a crash of all, the oldest worker may be a dead one for a while.
		if (this.objection != null || (!oldest && System.nanoTime() - this.begun > MINUTE.toNanos())) {
			works.history().ends.dropBefore(this.setup.clock.millis() - MINUTE.toMillis());
		}
		Room room = Room.of(this.table.log());
		works.history().ends.spare((oldest && this.lookups.hasTable) ? Math.max(0, room.limit() - room.used()) / 4 : 0);
		return new View(oldest, works.archive != null, works.archive != null && works.archive.evictions() > 0,
				oldest && works.archive == null && isNeeded(works), works.finished.time());
	}

	/** An archive costs each start a query, so it waits until it matters. */
	private boolean isNeeded(WorkTable works) {
		return works.retention != null || works.heapBytes() > 3 * this.shares.get().bytes()
				|| works.finished.areHalfOfLimits() || works.percentOfLimits() >= Levels.HALF
				|| (works.heapBytes() > this.shares.get().bytes() && !this.admission.isBelow(Levels.HALF));
	}

	/** An empty table must not replace one that had works. */
	private boolean isPrepared(View view) {
		if (!this.lookups.hasTable && System.nanoTime() - this.prepareAt >= 0) {
			String found = this.lookups.slow.call((rows) -> Optional.ofNullable(rows.prepare(!view.evicted())))
				.join()
				.orElse(null);
			if (found != null && this.objection == null) {
				complain(found, view);
			}
			this.objection = found;
			this.lookups.hasTable = found == null;
			this.prepareAt = System.nanoTime() + MINUTE.toNanos();
		}
		return this.lookups.hasTable;
	}

	private static void complain(String objection, View view) {
		if (view.evicted()) {
			logger.error("No workflow can start, and those that have left the heap can't continue. {}", objection);
		}
		else {
			logger.warn("Finished workflows get no history in SQL, and all workflows have to fit into the heap. {}",
					objection);
		}
	}

	/** Returns whether there may soon be more to do. */
	private boolean round(View view) {
		if (view.archived()) {
			this.lookups.quick.keep();
		}
		if (this.writing.isDone()) {
			this.writing = CompletableFuture.supplyAsync(() -> attempt(() -> write(view)),
					this.setup.threads.callbacks());
			LockLoop.await(this.writing, WRITES_FIRST);
		}
		Participants.of(this.table.log()).tableBlocked(System.nanoTime() - this.writtenAt > BLOCKED.toNanos());
		boolean busy = view.oldest() && view.archived() && this.objection == null
				&& attempt(() -> this.refiller.run(this.shares.get()));
		return this.writing.getNow(false) || busy;
	}

	private boolean write(View view) {
		boolean writes = isPrepared(view) && view.oldest();
		boolean busy = attempt(() -> {
			boolean more = writes && writeRows(view);
			this.writtenAt = System.nanoTime();
			return more;
		});
		// Last, or an end that a new writer checks would get its expired row back.
		return (writes && attempt(() -> expire(view.retention()))) || busy;
	}

	private boolean writeRows(View view) {
		boolean busy = writeEnds();
		if (view.needed()) {
			this.table.submit(new UseTable()).join();
			logger.info("From now on, workflows that have ended or wait for long leave the heap for the table {}",
					WorkflowTable.NAME);
			// Other nodes notice it meanwhile, and so keep their starts in order.
			this.evictAt = System.nanoTime() + this.shares.get().lookahead().toNanos() / 20;
			return true;
		}
		if (view.archived()) {
			busy |= System.nanoTime() - this.evictAt < 0 || this.evictor.run(this.shares.get());
		}
		else {
			busy |= completeHistory();
		}
		return busy;
	}

	private boolean attempt(BooleanSupplier task) {
		try {
			return task.getAsBoolean();
		}
		catch (CompletionException ex) {
			report(ex);
			return false;
		}
	}

	private boolean writeEnds() {
		int batches = 0;
		while (batches < BATCHES_AT_ONCE && this.writer.writeEnds()) {
			batches++;
		}
		return batches > 0;
	}

	/** With an archive, the eviction of a work adds its row. */
	private boolean completeHistory() {
		if (this.unchecked.isEmpty()) {
			long now = this.setup.clock.millis();
			this.unchecked = this.table.readLocal((works) -> works.history().ends.takeIncomplete()
					? works.finished.kept(now).toList() : List.<String>of())
				.join();
		}
		int part = Math.min(this.unchecked.size(), BATCHES_AT_ONCE * WorkflowTable.IDS_AT_ONCE);
		this.writer.complete(this.unchecked.subList(0, part));
		this.unchecked = (part < this.unchecked.size()) ? this.unchecked.subList(part, this.unchecked.size())
				: List.of();
		return part > 0;
	}

	private boolean expire(Duration retention) {
		if (System.nanoTime() - this.expireAt < 0) {
			return false;
		}
		for (int i = 0; i < BATCHES_AT_ONCE; i++) {
			if (!this.lookups.slow.call((rows) -> rows.deleteEnded(retention, this.setup.clock.millis())).join()) {
				this.expireAt = System.nanoTime() + MINUTE.toNanos();
				this.evictor.forgetUnwritable();
				return false;
			}
		}
		return true;
	}

	/**
	 * What the state says.
	 *
	 * @param oldest whether this worker is the oldest
	 * @param evicted whether a work has ever left the heap
	 * @param needed whether this worker has to add an archive now
	 */
	private record View(boolean oldest, boolean archived, boolean evicted, boolean needed, Duration retention) {
	}

}
