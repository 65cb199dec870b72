package io.omnipaxos.spring.event;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import io.omnipaxos.node.AttemptsExhaustedException;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.StateCopy;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.tables.Digests;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;

/**
 * Passes events to a projection, and moves its position in the same transaction. If the
 * position is not the one that this object has written last, it is read again. The
 * projection then continues from there, or starts over if the position is not in this
 * log. For the thread of the subscription, which calls again after an exception.
 */
final class Projector {

	private static final Logger logger = LoggerFactory.getLogger(Projector.class);

	private static final String MISSED = "the next events are no longer kept";

	private static final String REPLACED = "it was restored from a backup, continued on one node alone, or started"
			+ " again with empty storage";

	/** The states of H2 for a row and an index that do not match. */
	private static final Set<String> DAMAGED_INDEX = Set.of("90112", "90143");

	private final Projection settings;

	private final EventMethods methods;

	private final Positions positions;

	private final Source source;

	private final @Nullable PositionCheck check;

	private final String owner;

	private final Standby standby;

	private final Gap gap;

	private final Progress progress = new Progress();

	private final Fence fence = new Fence();

	/** Present if the projection names its tables. */
	private final @Nullable Builds builds;

	/** Position in the table, or {@code null} while it is not known. */
	private @Nullable Position position;

	private volatile OptionalLong checkpoint = OptionalLong.empty();

	/**
	 * Whether this object has moved the position, which proves that it was in this log.
	 */
	private boolean moved;

	/**
	 * Up to this index, events are processed one command at a time, because one of them
	 * fails, or has ended a transaction early.
	 */
	private long apartUntil;

	/** Index of the last command with an event for which a method threw an exception. */
	private long failedAt = -1;

	private int attempts;

	private boolean warnedOfAdvice;

	private volatile boolean damagedIndex;

	Projector(Projection settings, EventMethods methods, Positions positions, Source source,
			@Nullable EmptyStartGuard guard, @Nullable Builds builds) {
		this.builds = builds;
		this.settings = settings;
		this.methods = methods;
		this.positions = positions;
		this.source = source;
		this.check = (guard != null)
				? new PositionCheck(settings.name(), positions, source, guard, methods.canStartOver()) : null;
		this.owner = source.owner();
		this.standby = new Standby(() -> source.log().indexes().decided());
		this.gap = new Gap(positions, this.owner);
	}

	/**
	 * Returns the index at which the projection last began or started over. For any
	 * thread.
	 */
	OptionalLong checkpoint() {
		return this.checkpoint;
	}

	/** Returns whether the projection can fill empty tables from a snapshot or state. */
	boolean takesCopy() {
		return this.methods.takesCopy();
	}

	/** Returns whether the last attempt to start over has failed for that reason. */
	boolean hasMetDamagedIndex() {
		return this.damagedIndex;
	}

	Gap gap() {
		return this.gap;
	}

	Fence fence() {
		return this.fence;
	}

	Progress progress() {
		return this.progress;
	}

	Standby standby() {
		return this.standby;
	}

	/**
	 * Returns where to continue.
	 * @param next index of the next event, negative at first
	 */
	long from(long next) {
		Position known = this.position;
		if (known != null) {
			return Math.max(next, known.index());
		}
		known = begin();
		if (this.builds != null) {
			this.builds.continuing(this.source);
		}
		this.position = known;
		this.checkpoint = OptionalLong.of(known.index());
		return known.index();
	}

	/**
	 * Events that were not processed are no longer kept.
	 * @param first first index from which all are kept
	 * @return index of the next event to process
	 */
	long missed(long first) {
		if (this.position != null && takesAllKept(this.position) && !needsAll(this.position)) {
			logger.warn("The projection {} begins at index {}, so its tables lack the earlier events. A method with"
					+ " @StartOver would fill them", this.settings.name(), first);
			if (this.builds != null) {
				this.builds.change(this.builds.generation(), (build) -> build.from(Digests.UNKNOWN));
			}
			if (this.position.isNew()) {
				this.gap.open(first);
			}
			return first;
		}
		this.position = null;
		return from(first);
	}

	private boolean takesAllKept(Position found) {
		return found.isNew() || (found.isReset() && (!this.methods.takesCopy() || this.source.hasRetention()));
	}

	/** Otherwise, a node that joins would silently have other tables than its peers. */
	private boolean needsAll(Position found) {
		return found.isNew() && this.source.hasRetention();
	}

	private Position begin() {
		if (this.builds != null) {
			this.builds.lookForOthers();
			this.builds.refuseIfTakenOver();
		}
		Position found = this.positions.read(this.owner);
		this.checkpoint = OptionalLong.of(found.index());
		String due = (this.builds != null) ? this.builds.cause() : null;
		if (due == null && takesAllKept(found)) {
			return this.source.isComplete() ? beginAtFirstEntry(found)
					: startOver(found, needsAll(found) ? MISSED : null);
		}
		if (this.check != null) {
			this.check.refuseIfForeign(found);
		}
		refuseIfShared(found);
		// This is checked first, because any log could continue at a position before its
		// first entry.
		if (isOfOtherApplication(found)) {
			return takeOwn(found);
		}
		String obstacle = (due != null) ? due : obstacleTo(found);
		return (obstacle == null) ? found : startOver(found, obstacle);
	}

	/** The method that empties the tables may add first rows, as it does in a rebuild. */
	private Position beginAtFirstEntry(Position found) {
		if (this.builds == null || !this.methods.canEmpty() || this.builds.schema().hasRows()) {
			return found;
		}
		return startOver(found, new StateCopy<>(0, EventMethods.NOTHING), null);
	}

	/**
	 * A move may have changed the name of the cluster, and keeps the identity of the log.
	 */
	private boolean isOfOtherApplication(Position found) {
		if (found.owner().isEmpty() || found.owner().equals(this.owner) || isProven(found)) {
			return false;
		}
		return !Continuation.of(this.source).isOfThisLog(found) || obstacleTo(found) != null;
	}

	private Position takeOwn(Position found) {
		if (!this.methods.canStartOver()) {
			Position own = this.positions.own(this.owner);
			refuseIfRenamed(found, own);
			return own;
		}
		throw new PositionUnavailableException(
				("The projection %s of %s already has the position with this name, and may use the same tables."
						+ " This one is of %s. If that is the same log, give it its previous name with"
						+ " @ReplicatedState(name), @ReplicatedEntry(name) or 'omnipaxos.cluster.name'. If it has other"
						+ " tables, rename this projection. Or, if it should empty and fill the tables, run: %s")
					.formatted(this.settings.name(), found.owner(), this.owner, Continuation.startingOver(found)),
				null);
	}

	/** A new position would repeat what was processed under the previous name. */
	private void refuseIfRenamed(Position found, Position own) {
		Continuation continuation = Continuation.of(this.source);
		StringBuilder advice = new StringBuilder();
		for (Position previous : continuation.previous(this.positions.namesakes())) {
			String obstacle = obstacleTo(previous);
			String key = previous.key().equals(found.key()) ? found.key() : own.key();
			advice.append(" If it was that of %s, %s.".formatted(previous.owner(),
					continuation.from(previous, obstacle == null || obstacle.equals(MISSED), key)));
		}
		if (!advice.isEmpty()) {
			throw new PositionUnavailableException(
					("The projection %s of %s may have processed its events already, under another cluster name.%s If"
							+ " only another application had that name, run: %s")
						.formatted(this.settings.name(), this.owner, advice, Continuation.asNew(own.key())),
					null);
		}
	}

	/**
	 * An application with the same names can't be distinguished from this one before its
	 * log started again. If both run, they would empty the tables in turns.
	 */
	private void refuseIfShared(Position found) {
		if (this.moved && found.owner().equals(this.owner) && found.isOfOtherLog(this.source.log().place(0).log())) {
			throw new PositionUnavailableException(
					("Another application has a projection %s of %s, and now uses the position and the tables."
							+ " Rename the projection there, and restart this application")
						.formatted(this.settings.name(), this.owner),
					null);
		}
	}

	/** Returns why a projection can't continue at a position, or {@code null}. */
	private @Nullable String obstacleTo(Position found) {
		if (found.isStartingOver()) {
			return "an operator has told it to start over, or a node stopped while it was filling the tables";
		}
		if (this.source.isBeyond(found.index())) {
			return "the log is shorter: " + REPLACED;
		}
		if (found.isRefutedBy(this.source.placeAfterEntry(found))) {
			return "the log has another entry there: " + REPLACED;
		}
		return this.source.place(found.index()).complete() ? null : MISSED;
	}

	private boolean isProven(Position found) {
		return !found.isStartingOver() && !this.source.isBeyond(found.index())
				&& found.isProvenBy(this.source.placeAfterEntry(found));
	}

	private Position startOver(Position found, @Nullable String obstacle) {
		if (this.check != null) {
			this.check.refuseIfRowsMustStay();
		}
		StateCopy<?> copy = copy(obstacle);
		if (copy == null && obstacle == null) {
			return found;
		}
		if (copy == null) {
			throw new PositionUnavailableException("The projection %s can't continue from index %s: %s. %s".formatted(
					this.settings.name(), found.isNew() ? Long.valueOf(0) : found.next(), obstacle,
					adviceWithoutCopy(found, obstacle)), null);
		}
		return startOver(found, copy, obstacle);
	}

	private Position startOver(Position found, StateCopy<?> copy, @Nullable String obstacle) {
		if (this.builds != null) {
			this.builds.keepRowsAt(found);
		}
		logger.info("The projection {} starts over at index {}: {}", this.settings.name(), copy.next(),
				(obstacle != null) ? obstacle : "it is new");
		// Without retention, the storage may have no room for the entries of a slow fill.
		if (this.source.hasRetention()) {
			this.checkpoint = OptionalLong.of(copy.next());
		}
		Position wanted = found.movedToCopy(copy.next(), this.source.place(copy.next()), this.owner);
		try {
			boolean done = this.progress.fill(() -> fill(found, wanted, copy));
			this.damagedIndex = false;
			this.attempts = 0;
			this.moved |= done;
			return done ? wanted : begin();
		}
		catch (RuntimeException ex) {
			this.damagedIndex = NestedExceptionUtils.getMostSpecificCause(ex) instanceof SQLException sql
					&& DAMAGED_INDEX.contains(String.valueOf(sql.getSQLState()));
			throw (isLast(ex, Position.STARTING_OVER) && !this.settings.skip()) ? stopped(ex) : ex;
		}
	}

	/**
	 * Named tables are replayed if the log allows that. A snapshot that overtakes the
	 * projection is no such rebuild, because that may happen on all nodes at once.
	 */
	private @Nullable StateCopy<?> copy(@Nullable String obstacle) {
		if (this.builds != null) {
			if (!this.builds.isRebuilding() && obstacle != null && this.source.isComplete()
					&& this.methods.canStartOver()) {
				this.builds.demand(obstacle, false);
			}
			if (this.builds.isRebuilding()) {
				return this.builds.checkedCopy(this.source);
			}
		}
		return this.methods.takesCopy() ? this.source.copy() : null;
	}

	private boolean fill(Position found, Position wanted, StateCopy<?> copy) {
		Runnable marked = () -> {
			if (this.builds != null) {
				this.builds.filling(this.source.hasEventsBefore(copy.next()) ? copy.next() : 0, found.index(),
						this.source.log().indexes().decided());
				this.gap.close();
			}
		};
		return this.methods.startOver(copy.state(),
				(work) -> this.positions.startOver(found, wanted, this.source.log(), marked, work));
	}

	private String adviceWithoutCopy(Position found, @Nullable String obstacle) {
		if (MISSED.equals(obstacle) && this.source.hasRetention()) {
			String way = PlainLogs.expires(this.source.log()) ? "They have expired"
					: "A method with @StartOver would fill the tables from the snapshot";
			return "%s. To continue without them, stop the node if its database is embedded, and run: %s".formatted(way,
					Continuation.resetting(found));
		}
		String advice = MISSED.equals(obstacle)
				? "delete its row to continue with the events that are left: " + Continuation.forgettingOnce(found)
				: Continuation.of(this.source).from(found, false, found.key());
		if (!this.methods.takesCopy()) {
			return "Add a method with @StartOver%s, or %s"
				.formatted(this.methods.canEmpty() ? " that takes the snapshot" : "", advice);
		}
		return this.source.isComplete()
				? "@StartOver needs a snapshotter, which its log lacks. Empty its tables yourself, and run: "
						+ Continuation.forgettingOnce(found)
				: "@StartOver needs a snapshot, but its log was trimmed. Instead, " + advice;
	}

	/** Processes events, except for those that were processed before. */
	void take(List<? extends Event<?>> events) {
		if (this.builds != null) {
			this.builds.refuseIfTakenOver();
		}
		List<? extends Event<?>> rest = events;
		if (!events.isEmpty()) {
			this.progress.begin(events.get(0).index(), events.get(events.size() - 1).index());
		}
		while (this.position != null && !rest.isEmpty()) {
			Position from = this.position;
			List<? extends Event<?>> wanted = rest.stream().filter((event) -> event.index() >= from.index()).toList();
			if (wanted.isEmpty()) {
				return;
			}
			if (!this.progress.goesOn(wanted.get(0).index())) {
				this.progress.checkRunning();
			}
			this.progress.at(wanted.get(0).index());
			if (this.standby.waitsFor(wanted.get(0).index())) {
				this.position = null;
				return;
			}
			long limit = this.fence.admit(wanted.get(0).index());
			int single = countBefore(wanted.get(0).index() + 1, wanted);
			boolean apart = wanted.get(0).index() < this.apartUntil || this.methods.wouldEncloseAdvice(wanted);
			int size = apart ? single : countBefore(limit, wanted);
			rest = wanted.subList(take(from, wanted.subList(0, size), size == single), wanted.size());
		}
	}

	private static int countBefore(long index, List<? extends Event<?>> events) {
		return (int) events.stream().takeWhile((event) -> event.index() < index).count();
	}

	/** Returns how many of the events need no further call. */
	private int take(Position from, List<? extends Event<?>> events, boolean single) {
		Position to = after(from, events);
		long end = to.index();
		AtomicReference<@Nullable Position> cut = new AtomicReference<>();
		// Reset until it is known again: a commit may have succeeded although it threw an
		// exception.
		this.position = null;
		try {
			warnOfAdvice(events);
			boolean done = this.methods.take(events, (work) -> this.positions.move(from, to, work),
					this::explainSwallowed, this.progress, (next) -> {
						Position earlier = after(from, events.subList(0, countBefore(next, events)));
						this.positions.takeBack(to, earlier);
						cut.set(earlier);
						this.apartUntil = Math.max(this.apartUntil, end);
					});
			Position reached = Objects.requireNonNullElse(cut.get(), to);
			noteMove(reached, done);
			return countBefore(reached.index(), events);
		}
		catch (RuntimeException ex) {
			this.progress.checkRunning();
			if (!single && !isOutage(ex)) {
				this.apartUntil = Math.max(this.apartUntil, end);
				return events.size();
			}
			if (!isLast(ex, events.get(0).index())) {
				throw ex;
			}
			if (!this.settings.skip()) {
				throw stopped(ex);
			}
			skip(from, to, events, ex);
			return events.size();
		}
	}

	/**
	 * Only the last event is compared later. A log that loses the commands after it may
	 * get events in their place.
	 */
	private Position after(Position from, List<? extends Event<?>> events) {
		return from.movedTo(events.get(events.size() - 1).index() + 1, this.source.log().place(0).log(),
				this.source.entryAfter(events), this.owner);
	}

	/** The author of the advice expects the projection to continue. */
	private Exception explainSwallowed(Exception failure) {
		if (this.settings.skip() || Outage.isReasonOf(failure)) {
			return failure;
		}
		return new IllegalStateException(
				("The transaction was rolled back, so the event has to be repeated. To continue"
						+ " without such events, set attempts and skip = true in @Projection. Advice has swallowed %s")
					.formatted(failure),
				failure);
	}

	/** A position can't stand between the events of one command. */
	private void warnOfAdvice(List<? extends Event<?>> events) {
		if (!this.warnedOfAdvice && this.methods.wouldEncloseAdvice(events)) {
			this.warnedOfAdvice = true;
			logger.warn("The projection {} needs several calls for one command, which share a transaction. Their advice"
					+ " runs inside that transaction, so it can't select a tenant, or hold a lock until the commit. To"
					+ " avoid that, take all events in one method, as a List", this.settings.name());
		}
	}

	/** Returns whether a method has used its last attempt. */
	private boolean isLast(RuntimeException failure, long index) {
		if (isOutage(failure)) {
			return false;
		}
		this.attempts = (index == this.failedAt) ? this.attempts + 1 : 1;
		this.failedAt = index;
		return this.settings.attempts() > 0 && this.attempts >= this.settings.attempts();
	}

	/** A method that calls the cluster gets no answer without a leader. */
	private boolean isOutage(RuntimeException failure) {
		return Outage.isReasonOf(failure) || !this.source.log().status().connectivity().leader();
	}

	/** An operator may resume it, with the full number of attempts. */
	private AttemptsExhaustedException stopped(RuntimeException failure) {
		this.attempts = 0;
		return new AttemptsExhaustedException(failure);
	}

	private void skip(Position from, Position to, List<? extends Event<?>> events, RuntimeException reason) {
		logger.error("The projection {} skips {} after {} attempts: see omnipaxos_skipped_event", this.settings.name(),
				events.stream().map(Event::key).toList(), this.attempts, LogLines.escape(reason));
		try {
			move(from, to, () -> events.forEach((event) -> this.positions.skip(from.key(), event,
					StoredText.of(event.value()), StoredText.of(reason))));
		}
		catch (DataAccessException ex) {
			if (Outage.isReasonOf(ex)) {
				throw ex;
			}
			// The encoding of the database may lack a character.
			move(from, to, () -> events.forEach((event) -> this.positions.skip(from.key(), event,
					StoredText.plain(event.value()), StoredText.plain(reason))));
		}
	}

	private void move(Position from, Position to, Runnable work) {
		noteMove(to, this.positions.move(from, to, work));
	}

	/** If nothing was written, the position has changed, and is read again. */
	private void noteMove(Position to, boolean done) {
		this.position = done ? to : null;
		this.standby.setOvertaken(!done && this.positions.hasSharedLogs());
		this.moved |= done;
	}

}
