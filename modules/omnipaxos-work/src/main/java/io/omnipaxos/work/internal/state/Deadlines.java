package io.omnipaxos.work.internal.state;

import java.time.Duration;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;

import static io.omnipaxos.node.internal.release.Release.V0_0_8;

/**
 * Keeps deadlines from cancelling works that only wait for their turn, from format level
 * 8 on. The timer of a {@linkplain Work#queuedSince queued} work has no effect, so it is
 * set again when that wait is over.
 */
public final class Deadlines {

	/** A run gets the time that was left when its work was queued, but at most this. */
	private static final long MAX_EXTRA_MILLIS = 60_000;

	/** A worker reports a running step at most so long after it has begun. */
	private static final long REPORT_MILLIS = 1500;

	private Deadlines() {
	}

	/**
	 * A work that keeps retrying is queued again and again, and gets only one more run.
	 */
	static boolean spare(WorkTable table, Work work) {
		if (table.level() < V0_0_8) {
			return false;
		}
		return work.deadline == null || (work.queuedSince != 0 && !hasRunLate(work, work.deadline));
	}

	private static boolean hasRunLate(Work work, long deadline) {
		return work.steps.values().stream().anyMatch((step) -> step.kind() == Kind.RUN && step.time() > deadline);
	}

	/** A run reports a step, which ends the wait of its work if it is the first one. */
	static void begun(WorkTable table, String id, Work work, Step step, Applied at) {
		if (work.deadline != null && work.queuedSince != 0 && isNear(table, work, at)) {
			long ran = step.isRunning() ? REPORT_MILLIS
					: (step.kind() == Kind.RUN && step.hasEnded()) ? step.millis() : 0;
			long left = (work.deadline > work.queuedSince) ? work.deadline - work.queuedSince : MAX_EXTRA_MILLIS;
			long extra = Math.min(Math.min(left, work.lengthOfDeadline()), MAX_EXTRA_MILLIS);
			set(id, work, Math.max(work.deadline, at.time().toEpochMilli() - ran + extra), at);
		}
	}

	/**
	 * After a crash, a step is counted when it begins, and is not reported as running.
	 */
	static void begunAgain(WorkTable table, String id, Work work, String name, Applied at) {
		if (table.level() >= V0_0_8 && work.deadline != null && !name.equals(Work.METHOD)) {
			begun(table, id, work, Step.decision(), at);
			work.queuedSince = 0;
		}
	}

	/** A work waits for something else than its turn, or has failed. */
	static void rests(WorkTable table, String id, Work work, Applied at) {
		if (work.deadline != null && isNear(table, work, at)) {
			set(id, work, work.deadline, at);
		}
	}

	/** Otherwise, its timer has neither fired nor been moved. */
	private static boolean isNear(WorkTable table, Work work, Applied at) {
		return table.level() >= V0_0_8 && !work.cancelling && work.deadline != null
				&& work.deadline - at.time().toEpochMilli() < MAX_EXTRA_MILLIS;
	}

	static void set(String id, Work work, long time, Applied at) {
		at.later(Names.ofDeadline(work.key), Duration.ofMillis(time - at.time().toEpochMilli()),
				new TimerCommand.TimeOut(id, work.lengthOfDeadline()));
	}

}
