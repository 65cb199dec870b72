package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.internal.inspect.LogHold;
import io.omnipaxos.node.state.StateCopy;
import io.omnipaxos.spring.event.Build.Phase;
import io.omnipaxos.spring.internal.tables.Digests;
import io.omnipaxos.spring.internal.tables.RowsAside;
import io.omnipaxos.spring.internal.tables.TableSchema;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionException;

/**
 * Knows the {@link Build} of a projection's named tables, and leads them to the next one.
 * <p>
 * A rebuild holds the log, reads all of it once, marks the position as starting over,
 * stores the new build, and only then lets the projection empty its tables. So a crash at
 * any step either leaves the rows untouched, or makes the next start continue.
 * Thread-safe.
 */
final class Builds {

	private static final Logger logger = LoggerFactory.getLogger(Builds.class);

	private static final Duration POLL = Duration.ofMillis(10);

	private final Projection settings;

	private final Positions positions;

	private final String key;

	/** Whether no other process can use the database. */
	private final boolean embedded;

	private volatile boolean takenOver;

	private volatile Build current;

	/** Why a rebuild is due that has not touched the tables yet. */
	private volatile @Nullable String cause;

	private boolean repairing;

	/** Why the rows had to stay at the last attempt. */
	private volatile @Nullable String refusal;

	/** Counts how often the tables were emptied, or were about to be. */
	private final AtomicInteger generation = new AtomicInteger();

	private @Nullable LogHold hold;

	Builds(Projection settings, Positions positions, String owner) {
		this.settings = settings;
		this.positions = positions;
		this.key = positions.own("build").key();
		this.embedded = schema().isEmbedded();
		boolean empty = positions.read(owner).isNew();
		Position row = positions.row(this.key);
		if (row.isNew() || empty) {
			this.current = Build.serving(settings.version(), empty ? 0 : Digests.UNKNOWN);
			positions.put(row, this.current.toRow(this.key));
			if (!empty) {
				logger.atLevel((settings.version() > 1) ? Level.WARN : Level.INFO)
					.log("The projection {} names its tables for the first time, so their rows stay, and count as"
							+ " version {}. To build them again, raise the version", settings.name(),
							settings.version());
			}
			return;
		}
		this.current = Build.of(row);
		if (this.current.version() != settings.version()) {
			this.cause = "its tables have version %s, and this release has version %s".formatted(this.current.version(),
					settings.version());
		}
	}

	Build current() {
		return this.current;
	}

	TableSchema schema() {
		return new TableSchema(new JdbcTemplate(this.positions.dataSource()), List.of(this.settings.tables()));
	}

	/**
	 * Looks whether another process builds the same tables, or has given them its
	 * version.
	 */
	synchronized void lookForOthers() {
		Position row = this.embedded ? null : this.positions.row(this.key);
		if (row != null && !row.isNew()) {
			this.takenOver = isOfOtherRelease(row) || (Build.of(row).phase() == Phase.REBUILDING && !isRebuilding());
		}
	}

	private boolean isOfOtherRelease(Position row) {
		return !row.isNew() && row.index() != this.current.version() && row.index() != this.settings.version();
	}

	/** Returns what the last look has found, if anything. */
	@Nullable HealthReason takeOver() {
		return this.takenOver ? new HealthReason(HealthCode.TABLES_SHARED,
				("Another process has emptied the tables of the projection %s for a rebuild."
						+ " Give each node its own database, or remove 'tables' from @Projection")
					.formatted(this.settings.name()))
				: null;
	}

	void refuseIfTakenOver() {
		HealthReason reason = takeOver();
		if (reason != null) {
			throw new PositionUnavailableException(reason.text(), null);
		}
	}

	int generation() {
		return this.generation.get();
	}

	@Nullable String cause() {
		return this.cause;
	}

	/**
	 * Returns whether a rebuild is due, or has not been {@linkplain #finish finished}.
	 */
	boolean isRebuilding() {
		return this.cause != null || this.current.phase() == Phase.REBUILDING;
	}

	/** Returns whether the tables are whole if the projection has reached an index. */
	boolean isBuiltAt(long index) {
		return this.cause == null && (this.current.phase() != Phase.REBUILDING || index >= this.current.end());
	}

	/** Makes a rebuild due. */
	synchronized void demand(String reason, boolean repair) {
		this.cause = reason;
		this.repairing = repair;
		this.generation.incrementAndGet();
	}

	/**
	 * Keeps all entries until the rebuild has ended. A state has its own copy instead.
	 */
	synchronized void hold(Source source) {
		if (this.hold == null && source instanceof LogEvents<?>) {
			this.hold = new LogHold(source.log());
		}
	}

	synchronized void release() {
		if (this.hold != null) {
			this.hold.release();
			this.hold = null;
		}
	}

	private synchronized boolean isHeld() {
		return this.hold == null || this.hold.isInEffect();
	}

	/**
	 * Returns the copy from which a rebuild begins, once everything after it is held and
	 * has been read.
	 * @throws PositionUnavailableException with the reason, if the rows have to stay
	 */
	StateCopy<?> checkedCopy(Source source) {
		hold(source);
		long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(Source.PATIENCE_SECONDS);
		while (!isHeld()) {
			source.projector().progress().checkRunning();
			if (System.nanoTime() - deadline > 0) {
				throw refuse("The rows stay, because the storage is too full to keep the entries", null);
			}
			LockSupport.parkNanos(POLL.toNanos());
		}
		// A node that lags could get a snapshot instead of the entries that it holds.
		long length = source.catchUp();
		try {
			return source.checkedCopy(length);
		}
		catch (IllegalArgumentException | IllegalStateException | CompletionException | StorageException ex) {
			source.projector().progress().checkRunning();
			String way = (this.current.version() == this.settings.version()) ? "See docs/log/equal-tables.md"
					: "To continue with them, deploy version " + this.current.version();
			throw refuse("The rows stay. %s. A rebuild has no complete source".formatted(way), ex);
		}
	}

	/**
	 * Copies rows that differ from those of another node, before they are deleted. No
	 * vote can tell whether they are wrong, or the last ones that are right.
	 * @throws PositionUnavailableException if that fails, so that they have to stay
	 */
	void keepDisputedRows() {
		if (this.current.disputed()) {
			keepRows("differ between nodes");
			change(generation(), (build) -> build.withDispute(false));
		}
	}

	/**
	 * Copies the rows that a start over from this position must not lose. Those that a
	 * new projection finds may have been disputed under its previous name.
	 * @throws PositionUnavailableException if that fails, so that they have to stay
	 */
	void keepRowsAt(Position position) {
		if (position.isNew()) {
			keepRows("were there before its first start");
		}
		else {
			keepDisputedRows();
		}
	}

	private void keepRows(String why) {
		try {
			List<String> copies = new RowsAside(this.positions.dataSource(), List.of(this.settings.tables())).copy();
			if (!copies.isEmpty()) {
				logger.warn("The rows of the projection {} {}, so those of this node are kept in {}."
						+ " Drop these tables when you no longer need them", this.settings.name(), why, copies);
			}
		}
		catch (DataAccessException | TransactionException ex) {
			logger.warn("The rows of the projection {} can't be copied", this.settings.name(), LogLines.escape(ex));
			throw refuse("The rows stay, because they " + why + ", and can't be"
					+ " copied to a new table first. The log of this node has the error. Let its user create tables, or"
					+ " save and delete the rows yourself", null);
		}
	}

	/**
	 * The position is marked as starting over, and the tables are filled next. A repair
	 * is complete where the projection was before, because the next entry may fail on all
	 * nodes.
	 * @param previous index of the position before that mark
	 * @param length length of the log
	 */
	synchronized void filling(long snapshot, long previous, long length) {
		this.generation.incrementAndGet();
		boolean begins = this.cause != null;
		boolean repaired = begins ? this.repairing : this.current.repaired();
		long end = repaired ? Math.min(begins ? previous : this.current.end(), length) : length;
		save(new Build(this.settings.version(), snapshot, isRebuilding() ? Phase.REBUILDING : this.current.phase(),
				Math.max(end, 1), repaired, false));
		this.cause = null;
		this.refusal = null;
	}

	private PositionUnavailableException refuse(String reason, @Nullable Exception cause) {
		PositionUnavailableException refused = new PositionUnavailableException(reason, cause);
		this.refusal = refused.getMessage();
		return refused;
	}

	/** Returns why the last rebuild has not begun, or {@code null}. */
	@Nullable String refusal() {
		return this.refusal;
	}

	/** The projection continues at a position that it has checked or written. */
	void continuing(Source source) {
		if (this.current.snapshot() == Digests.UNKNOWN && source.isComplete()) {
			change(generation(), (build) -> build.from(0));
		}
	}

	/** Ends a rebuild that has caught up, and returns whether it did. */
	synchronized boolean finish(LongSupplier index) {
		if (!isRebuilding() || !isBuiltAt(index.getAsLong())) {
			return false;
		}
		save(this.current.in(Phase.SERVING));
		release();
		logger.info("The projection {} has built its tables again", this.settings.name());
		return true;
	}

	/** Changes the build, unless the tables are of another generation by now. */
	synchronized void change(int expected, UnaryOperator<Build> change) {
		if (expected == generation()) {
			save(change.apply(this.current));
		}
	}

	private void save(Build next) {
		if (!next.equals(this.current)) {
			Position row = this.positions.row(this.key);
			if (!isOfOtherRelease(row)) {
				this.positions.put(row, next.toRow(this.key));
			}
			this.current = next;
		}
	}

}
