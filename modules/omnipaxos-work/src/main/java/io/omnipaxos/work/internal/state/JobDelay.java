package io.omnipaxos.work.internal.state;

import java.time.Duration;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.data.Step;

/**
 * The sleep of a job until the time in its id. If the start stores it, the job only comes
 * to the limits of its method when it is due.
 */
public final class JobDelay {

	/** The name is stored, so it must not change. */
	public static final String NAME = "wait for its time";

	private JobDelay() {
	}

	/** Gives a new work the step that its first run would store, if it has a time. */
	static void begin(String id, Work work, long code, Applied at) {
		JobIds.timeOf(id).ifPresent((time) -> {
			work.code = code;
			work.steps.put(NAME,
					Step.waiting(Step.Kind.SLEEP, "", Duration.between(at.time(), time)).at(at.time().toEpochMilli()));
		});
	}

	/** Has a work wait if it has never run, and is not due. Returns whether it does. */
	static boolean keeps(WorkTable table, String id, Work work, Applied at) {
		Step delay = work.steps.get(NAME);
		if (delay == null || !delay.isWaiting() || work.turn != 0 || work.cancelling) {
			return false;
		}
		table.schedule(id, work, at);
		table.pause(id, work, at);
		return true;
	}

}
