package io.omnipaxos.work.internal.previous;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.state.Children;
import io.omnipaxos.work.internal.state.Deadlines;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * What may leave the heap at format level 7: only a work that waits idly or in a backlog,
 * and to which nothing in the heap refers.
 */
public final class IdleEviction {

	private static final int MAX_GENERATIONS = 10;

	private IdleEviction() {
	}

	public static boolean allows(WorkTable table, String id, Work work) {
		return work.state == State.WAITING && !work.cancelling && work.parent == null && work.children().isEmpty()
				&& !table.isQueued(id, work) && !table.awaitingRoom.contains(id)
				&& (work.position != null || (work.limitKey == null && work.waiting().findAny().isPresent()
						&& !work.waitsAfterFailure()));
	}

	public static void setTimers(WorkTable table, String id, Work work, Applied at) {
		table.schedule(id, work, at);
		if (work.deadline != null) {
			table.history().activity.hasDeadlines = true;
			Deadlines.set(id, work, work.deadline, at);
		}
	}

	/** Children stay in the heap, so they hold back the backlog of this ancestor. */
	public static Work rootOf(WorkTable table, Work work) {
		Work root = work;
		Work parent = Children.parent(table, work);
		for (int generation = 0; parent != null && generation < MAX_GENERATIONS; generation++) {
			root = parent;
			parent = Children.parent(table, root);
		}
		return root;
	}

}
