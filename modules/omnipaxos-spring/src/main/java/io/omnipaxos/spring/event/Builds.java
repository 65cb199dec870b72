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
import io.omnipaxos.node.internal.inspect.LogHold;
import io.omnipaxos.node.state.StateCopy;
import io.omnipaxos.spring.event.Build.Phase;
import io.omnipaxos.spring.internal.tables.Digests;
import io.omnipaxos.spring.internal.tables.TableSchema;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.jdbc.core.JdbcTemplate;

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

	private static final long NOT_KNOWN = Long.MAX_VALUE;

	private static final Duration POLL = Duration.ofMillis(10);

	private final Projection settings;

	private final Positions positions;

	private final String key;

	private final Claim claim;

	private volatile Build current;

	/** Why a rebuild is due that has not touched the tables yet. */
	private volatile @Nullable String cause;

	private boolean repairing;

	/** The index at which a rebuild has caught up. */
	private volatile long end = NOT_KNOWN;

	/** Counts how often the tables were emptied, or were about to be. */
	private final AtomicInteger generation = new AtomicInteger();

	private @Nullable LogHold hold;

	Builds(Projection settings, Positions positions, String owner) {
		this.settings = settings;
		this.positions = positions;
		this.key = positions.own("build").key();
		this.claim = new Claim(settings.name(), positions);
		boolean empty = positions.read(owner).isNew();
		Position row = positions.row(this.key);
		if (row.isNew() || empty) {
			this.current = new Build(settings.version(), empty ? 0 : Digests.UNKNOWN, Phase.SERVING, false);
			positions.put(this.current.toRow(this.key));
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

	Claim claim() {
		return this.claim;
	}

	boolean hasRows() {
		return new TableSchema(new JdbcTemplate(this.positions.dataSource()), List.of(this.settings.tables()))
			.hasRows();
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
		return this.cause == null && (this.current.phase() != Phase.REBUILDING || index >= this.end);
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
				throw new PositionUnavailableException(
						"The rows stay, because the storage is too full to keep the entries", null);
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
			throw new PositionUnavailableException("The rows stay. %s. A rebuild has no complete source".formatted(way),
					ex);
		}
	}

	/** The position is marked as starting over, and the tables are filled next. */
	synchronized void filling(long snapshot) {
		this.generation.incrementAndGet();
		this.end = NOT_KNOWN;
		boolean repaired = (this.cause != null) ? this.repairing : this.current.repaired();
		save(new Build(this.settings.version(), snapshot, isRebuilding() ? Phase.REBUILDING : this.current.phase(),
				repaired));
		this.cause = null;
	}

	/** The projection continues at a position that it has checked or written. */
	void continuing(Source source) {
		if (isRebuilding() && this.end == NOT_KNOWN) {
			this.end = source.catchUp();
		}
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
			this.positions.put(next.toRow(this.key));
			this.current = next;
		}
	}

}
