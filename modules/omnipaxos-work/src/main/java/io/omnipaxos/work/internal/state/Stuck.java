package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.omnipaxos.work.internal.data.Step;

/**
 * When users are told that a work is stuck. The table only counts attempts, and must keep
 * doing so to agree with older nodes. But polls are no failures, and ten pauses that a
 * step has chosen may pass in a moment.
 */
public final class Stuck {

	/** A step without a timeout is stuck after this time. */
	public static final Duration OVERDUE = Duration.ofMinutes(10);

	/** As long as ten attempts take with the usual pauses. */
	private static final Duration PATIENCE = Duration.ofMinutes(4);

	private Stuck() {
	}

	/** Returns the {@link Work#stuckSince} of a work that the table takes for stuck. */
	static long since(Work work) {
		List<Step> repeated = repeated(work);
		if (!repeated.isEmpty() && repeated.stream().allMatch(Step::polls)) {
			return Step.NEVER;
		}
		boolean patient = !repeated.isEmpty() && repeated.stream().noneMatch((step) -> step.millis() == Step.NEVER)
				&& (work.stuckSince != null || repeated.stream().allMatch(Step::hasChosenPause));
		long latest = work.since + (patient ? PATIENCE.toMillis() : 0);
		return (work.stuckSince != null) ? Math.min(work.stuckSince, latest) : latest;
	}

	/** Returns whether a work that the table takes for stuck counts as such by now. */
	public static boolean isReached(Work work, long now) {
		return isDue(work, now) && !repeated(work).stream().allMatch(Step::polls);
	}

	/** The clock of this node may be behind that of the table. */
	public static boolean isDue(Work work, long now) {
		return work.stuckSince == null || work.stuckSince <= Math.max(now, work.since);
	}

	private static List<Step> repeated(Work work) {
		return work.waiting().map(Map.Entry::getValue).filter(Step::keepsFailing).toList();
	}

}
