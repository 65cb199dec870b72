package io.omnipaxos.work.internal.state;

import java.util.Locale;

import io.omnipaxos.work.internal.base.Texts;
import io.omnipaxos.work.internal.data.Step;

import static io.omnipaxos.node.internal.release.Release.V0_0_8;

/**
 * Where a work waits while no worker holds it, in the heap or as a row. The works of a
 * line are needed in the order of their places, and no line waits for another one.
 *
 * @param owner the name of a method, or that of a {@link Backlog}
 */
public record Line(Kind kind, String owner) {

	/**
	 * A timer fires a little late. Its work must still be ahead of the rows for that
	 * time.
	 */
	private static final long TIMER_LAG_MILLIS = 5000;

	public static Line of(WorkTable table, String id, Work work) {
		if (work.position != null) {
			return new Line(Kind.BACKLOG, Backlog.nameOf(work));
		}
		boolean undo = work.cancelling || (work.deadline != null && work.deadline == placeOf(table, id, work));
		return new Line((undo && table.level() >= V0_0_8) ? Kind.UNDO : Kind.RESTING, work.method);
	}

	/** Returns the position of a work in a backlog, or else the time when it can run. */
	public static long placeOf(WorkTable table, String id, Work work) {
		if (work.position != null) {
			return work.position;
		}
		if (table.isQueued(id, work)) {
			return work.queuedSince - TIMER_LAG_MILLIS;
		}
		// The key calls the next one by its id.
		return work.waitsForKey() ? Step.NEVER : work.due();
	}

	/** Returns the value of the column {@code line}. */
	public String name() {
		return this.kind.name().toLowerCase(Locale.ROOT) + " " + Texts.digest(this.owner);
	}

	/** The names are stored, so they must not change. */
	public enum Kind {

		/** Cancelled works, and those whose deadline comes next. They pass all limits. */
		UNDO,

		/** All others, whether they are ready, sleep, retry, wait or have failed. */
		RESTING,

		BACKLOG

	}

}
