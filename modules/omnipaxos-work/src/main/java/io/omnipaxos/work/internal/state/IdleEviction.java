package io.omnipaxos.work.internal.state;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;

/**
 * What may leave the heap at format level 7: only a work that waits idly or in a backlog,
 * and to which nothing in the heap refers. Stored logs replay this.
 */
final class IdleEviction {

	private IdleEviction() {
	}

	static boolean allows(WorkTable table, String id, Work work) {
		return work.state == State.WAITING && !work.cancelling && work.parent == null && work.children().isEmpty()
				&& !table.isQueued(id, work) && !table.awaitingRoom.contains(id)
				&& (work.position != null || (work.limitKey == null && work.waiting().findAny().isPresent()
						&& !work.waitsAfterFailure()));
	}

	static void setTimers(WorkTable table, String id, Work work, Applied at) {
		table.schedule(id, work, at);
		if (work.deadline != null) {
			Deadlines.set(id, work, work.deadline, at);
		}
	}

}
