package io.omnipaxos.work.internal.state;

import java.util.Set;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Step.Phase;

/**
 * What a command of another work would have done to one that is not in the heap. That
 * happens when it returns, from format level 8 on.
 */
enum Comeback {

	/** Nothing, but it will soon be needed. */
	LOAD,

	/** It has got the place of its key, or room in the heap. */
	RESUME,

	/** Its parent has no more use for it. */
	CANCEL;

	/** Makes a work that has returned what it would be if it had never left. */
	static void complete(WorkTable table, String id, Work work, Set<Comeback> missed, Applied at) {
		table.touch(work, at);
		table.keyLimits.restore(id, work);
		if (work.place != null) {
			table.queues().add(id, work);
		}
		else if (work.state == State.FAILED || work.state == State.STUCK) {
			((work.state == State.FAILED) ? table.failed() : table.stuck()).add(id);
		}
		fireTimers(table, id, work, at);
		if (missed.contains(CANCEL)) {
			Children.cancel(table, id, at);
		}
		if (missed.contains(RESUME)) {
			table.resume(id, work, at);
		}
		table.admit(work.method, at);
	}

	/** A work whose sleep has ended before its deadline has been queued since then. */
	private static void fireTimers(WorkTable table, String id, Work work, Applied at) {
		long now = at.time().toEpochMilli();
		Long deadline = work.cancelling ? null : work.deadline;
		long until = (deadline != null) ? Math.min(now, deadline) : now;
		String next = work.next();
		if (next != null && work.step(next).end() <= until) {
			long due = work.step(next).end();
			work.steps.replaceAll((name, step) -> (step.phase() == Phase.WAITING && step.end() <= until)
					? step.due(step.end()) : step);
			if (work.queuedSince == 0 && work.state != State.FAILED) {
				work.queuedSince = due;
			}
			table.resume(id, work, at);
		}
		if (next != null) {
			table.schedule(id, work, at);
		}
		if (deadline != null && deadline > now) {
			Deadlines.set(id, work, deadline, at);
		}
		else if (deadline != null && work.queuedSince == 0) {
			new TimerCommand.TimeOut(id, work.lengthOfDeadline()).applyTo(table, at);
		}
	}

}
