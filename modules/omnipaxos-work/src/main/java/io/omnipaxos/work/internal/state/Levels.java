package io.omnipaxos.work.internal.state;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.work.internal.Claimant;

/**
 * The percentages of the {@link Room} at which each kind of growth stops. What is closer
 * to its end may use more, so that it can finish, and make room for the rest. Nothing
 * stops a result, a compensation or a cancellation.
 */
public final class Levels {

	/** From here on, works leave for the database sooner. */
	public static final int HALF = 50;

	/** A start, or the turn of a schedule. */
	public static final int START = 100;

	/** A message or an answer for which no step waits yet. */
	public static final int EARLY_VALUE = 101;

	/** A start whose transaction has committed. Beyond this, it stays in its table. */
	public static final int COMMITTED_START = 102;

	/** The lowest level at which a work waits that was accepted. */
	public static final int FIRST_STEP = 102;

	/** A start or a value from a step, whose work could not finish otherwise. */
	private static final int FROM_STEP = 106;

	/** A long message or answer for which a step waits. */
	public static final int AWAITED_VALUE = 106;

	private static final int CHILD = 104;

	private static final int STEP = 107;

	private static final int HIGHEST = 112;

	private Levels() {
	}

	/** Returns the level for a call on this thread, which is higher within a step. */
	public static int ofCaller(int usual) {
		return Claimant.current().method().isEmpty() ? usual : FROM_STEP;
	}

	public static int ofNextStep(Work work) {
		return (work.parent == null && work.steps.isEmpty()) ? FIRST_STEP : Math.min(STEP + work.steps.size(), HIGHEST);
	}

	/** Children leave room for grandchildren, without which they could not end. */
	public static int ofNextChild(WorkTable table, Work work) {
		int level = CHILD;
		for (Work above = Children.parent(table, work); above != null
				&& level < STEP - 1; above = Children.parent(table, above)) {
			level++;
		}
		return level;
	}

}
