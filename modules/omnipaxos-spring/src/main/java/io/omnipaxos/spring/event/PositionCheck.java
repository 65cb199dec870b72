package io.omnipaxos.spring.event;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.internal.backup.RestoredLogs;
import io.omnipaxos.node.internal.place.ProjectedLog;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.EmptyStartGuard.Origin;
import io.omnipaxos.spring.internal.PositionWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the position of a projection is that of another cluster with the same
 * name, whose rows must not be deleted. A log that an operator has restored from a backup
 * replaces that cluster. Thread-safe.
 *
 * @param name name of the projection
 * @param positions its position
 * @param source what it follows
 * @param guard refuses the writes of the node
 * @param startsOver whether it has a method that deletes its rows
 */
record PositionCheck(String name, Positions positions, Source source, EmptyStartGuard guard,
		boolean startsOver) implements PositionWatch {

	private static final Logger logger = LoggerFactory.getLogger(PositionCheck.class);

	@Override
	public ProjectedLog<?> log() {
		return this.source.log();
	}

	@Override
	public Finding check(Finding before) {
		if (before == Sign.UNKNOWN && this.positions.wasFound() && !isComparable()) {
			return before;
		}
		Position found;
		try {
			found = this.positions.read(this.source.owner());
		}
		catch (PositionUnavailableException ex) {
			return (before == Sign.UNKNOWN) ? unreadable(ex) : before;
		}
		try {
			if (!namesLog(found) || isComparable()) {
				return judge(found);
			}
		}
		catch (PositionUnavailableException ex) {
			logger.debug("Can't compare the position of the projection {} with its log yet", this.name, ex);
		}
		return (before == Sign.NONE) ? Sign.UNKNOWN : before;
	}

	/** Logs on a disk don't start empty by accident, and need no database to work. */
	private Finding unreadable(PositionUnavailableException failure) {
		Origin origin = this.guard.origin();
		if (!origin.inMemory() || origin.acceptsEmptyStart()) {
			return Sign.NONE;
		}
		return new Objection(new HealthReason(HealthCode.EMPTY_START,
				("The logs are in memory, and this node needs the database of the projection %s to see whether an"
						+ " earlier cluster has left data. It keeps trying. %s")
					.formatted(this.name, failure.getMessage())));
	}

	/**
	 * Ends a call of the projection if its position is that of another cluster.
	 * @throws PositionUnavailableException if it is, or that is not known yet
	 */
	void refuseIfForeign(Position found) {
		if (judge(found) instanceof Objection objection) {
			this.guard.checkAgain();
			throw new PositionUnavailableException(objection.reason().text(), null);
		}
	}

	/**
	 * Ends a call that would empty the tables. Even if this projection has no position,
	 * that of another one may show that the rows are those of another cluster.
	 * @throws PositionUnavailableException if one does, or that is not known yet
	 */
	void refuseIfRowsMustStay() {
		if (this.startsOver && !this.guard.allowsWrites(log())) {
			throw new PositionUnavailableException(
					"The projection %s starts over once this node takes writes".formatted(this.name), null);
		}
	}

	@Override
	public boolean forget() {
		Position found = this.positions.read(this.source.owner());
		if (!(judge(found) instanceof Objection)) {
			return false;
		}
		// A log projection without a position would add its entries to the old rows.
		return this.startsOver ? this.positions.demandStartOver(found, this.source.owner())
				: this.positions.delete(found);
	}

	private Finding judge(Position found) {
		Origin origin = this.guard.origin();
		if (!origin.isChecked() || !namesLog(found)) {
			return Sign.NONE;
		}
		if (!isOfOtherLog(found)) {
			return Sign.OWN;
		}
		String place = this.positions.placeOf(found);
		if (place.equals(Origin.IN_TEST) || isRestored()) {
			return Sign.NONE;
		}
		if (origin.inMemory()) {
			return origin.acceptsEmptyStart() ? Sign.NONE : earlierCluster(found);
		}
		// Named tables may be the last copy, so only an operator gives them up.
		boolean deletedOnPurpose = !this.positions.namesTables() && !origin.isAmbiguous()
				&& place.equals(PositionTable.stored(origin.place().get()));
		return deletedOnPurpose ? Sign.NONE : otherCluster(found, place);
	}

	/**
	 * The projection itself refuses the position of an application with another name.
	 * Without an identity, a restored log can't be told from another one, but logs in
	 * memory are never restored.
	 */
	private boolean namesLog(Position found) {
		boolean sameName = found.owner().isEmpty() || found.owner().equals(this.source.owner());
		return sameName && (!found.log().isEmpty() || (this.guard.origin().inMemory() && found.index() > 0));
	}

	/**
	 * A restore only permits deleting rows until the next snapshot. A node that is
	 * catching up may have the restored snapshot, and no entry after it yet.
	 */
	private boolean isRestored() {
		LogIndexes indexes = log().indexes();
		if (indexes.compacted() > 0 && indexes.decided() == indexes.compacted()) {
			Source.answer(log().readBarrier());
		}
		return RestoredLogs.restoredLength(log()) > (this.startsOver ? indexes.compacted() : 0);
	}

	private boolean isComparable() {
		return log().indexes().decided() > 0 || log().status().connectivity().leader();
	}

	private boolean isOfOtherLog(Position found) {
		if (found.log().isEmpty()) {
			return this.source.isBeyond(found.index()) || found.isRefutedBy(this.source.placeAfterEntry(found));
		}
		// A log gets its identity from its first entry.
		if (log().place(0).log().isEmpty() && Source.answer(log().readBarrier()) == 0) {
			return true;
		}
		String identity = log().place(0).log();
		if (identity.isEmpty() && this.guard.origin().inMemory()) {
			throw new PositionUnavailableException("The identity of the log is not known yet", null);
		}
		return found.isOfOtherLog(identity);
	}

	private Objection earlierCluster(Position found) {
		return new Objection(new HealthReason(HealthCode.EMPTY_START,
				("The log %s has started empty, as it is in memory, but an earlier cluster or release had data in it:"
						+ " %s. If another cluster of this name still runs, keep it running, as it has the only copy."
						+ " Stop the nodes of this one instead, and correct their 'omnipaxos.cluster.discovery'."
						+ " Otherwise, don't restart them, as other logs may have data. To continue without what is"
						+ " lost, %s")
					.formatted(log().name(), describe(found), acceptance(found))));
	}

	private Objection otherCluster(Position found, String place) {
		return new Objection(new HealthReason(HealthCode.POSITION_TAKEN,
				("Another cluster of this name uses the database, or has used it%s: %s. To make one cluster of instances"
						+ " on several machines, set 'omnipaxos.cluster.discovery'. If the application has moved, or lacks"
						+ " its volume, bring its data. If that cluster has ended, and you continue without its"
						+ " data, %s")
					.formatted(place.isEmpty() ? "" : " (%s)".formatted(place), describe(found), acceptance(found))));
	}

	private String acceptance(Position found) {
		String result = this.startsOver ? "@StartOver then empties the tables"
				: "The projection then keeps its rows, and processes all events of this log";
		return ("POST {\"acceptEmptyStart\": true} to /actuator/omnipaxos, on this machine or with the header"
				+ " OmniPaxos-Secret. %s. Without a web server, run: %s")
			.formatted(result, this.startsOver ? Continuation.startingOver(found) : Continuation.forgetting(found));
	}

	private String describe(Position found) {
		return "the row '%s' of omnipaxos_projection belongs to another log %s".formatted(found.key(),
				this.source.owner());
	}

}
