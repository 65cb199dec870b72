package io.omnipaxos.work;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.work.WorkStatus.State;

/**
 * What the works of a method take in the heap, which decides how many more of them may
 * come from the database.
 */
final class MethodLoad {

	/** From this percentage of the room on, no start adds to works that are blocked. */
	private static final int CROWDED = 60;

	/** From here on, none adds to any works that stay, so that others are not refused. */
	private static final int NEARLY_FULL = 90;

	/** So many works may always be active, so that accepted work finishes. */
	private static final int FEW = 10;

	private static final int MAX_GENERATIONS = 10;

	/** Works that run, wait for a thread or a limit, or have returned for their timer. */
	private int active;

	private long activeBytes;

	/** Those of them that have no step yet, and such descendants. */
	private int queued;

	private long queuedBytes;

	/** Works that wait for their key or for their next attempt. */
	private long blockedBytes;

	/** Works that wait for anything else, or have failed. */
	private long idleBytes;

	/** The names of its backlogs that have children, whose parents wait in the heap. */
	private final Set<String> awaited = new HashSet<>();

	/** Counts all works, by the names of their methods. For the thread of a query. */
	static Map<String, MethodLoad> of(WorkTable table, long now, Shares shares) {
		Map<String, MethodLoad> loads = new HashMap<>();
		table.works().forEach((id, work) -> {
			if (work.position != null && work.parent != null) {
				loads.computeIfAbsent(rootOf(table, work).method, (first) -> new MethodLoad()).addQueued(work);
				loads.computeIfAbsent(work.method, (first) -> new MethodLoad()).awaited.add(Backlog.nameOf(work));
			}
			if (work.hasEnded() || work.position != null) {
				return;
			}
			boolean runnable = isRunnable(table, id, work);
			loads.computeIfAbsent(work.method, (first) -> new MethodLoad()).add(work, runnable, now, shares);
			if (runnable && work.steps.isEmpty()) {
				loads.computeIfAbsent(rootOf(table, work).method, (first) -> new MethodLoad()).addQueued(work);
			}
		});
		return loads;
	}

	private static boolean isRunnable(WorkTable table, String id, Work work) {
		return work.state == State.RUNNING || table.isQueued(id, work) || table.awaitingRoom.contains(id);
	}

	/** Only the backlog of this ancestor can hold back further children. */
	private static Work rootOf(WorkTable table, Work work) {
		Work root = work;
		Work parent = Children.parent(table, work);
		for (int generation = 0; parent != null && generation < MAX_GENERATIONS; generation++) {
			root = parent;
			parent = Children.parent(table, root);
		}
		return root;
	}

	private void add(Work work, boolean runnable, long now, Shares shares) {
		long lookahead = shares.lookahead().toMillis();
		if (!runnable && work.state == State.FAILED) {
			this.idleBytes += work.bytes;
		}
		else if (!runnable && (work.steps.isEmpty() || work.waitsAfterFailure())) {
			this.blockedBytes += work.bytes;
		}
		else if (runnable || (now - work.since > 2 * lookahead && work.due() < now + lookahead)) {
			this.active++;
			this.activeBytes += work.bytes;
		}
		else {
			this.idleBytes += work.bytes;
		}
	}

	private void addQueued(Work work) {
		this.queued++;
		this.queuedBytes += work.bytes;
	}

	/**
	 * Returns whether works that make no progress keep the method's backlog from moving.
	 * @param level percentage of the room that is used
	 */
	boolean isHeldBack(Shares shares, int level) {
		return (level >= CROWDED && this.blockedBytes >= shares.bytes())
				|| (level >= NEARLY_FULL && this.blockedBytes + this.idleBytes > shares.bytes());
	}

	/** Returns how many works of the method's backlog may follow. */
	int roomForStarts(Shares shares, int level) {
		if (this.queuedBytes >= shares.bytes() || isHeldBack(shares, level)) {
			return 0;
		}
		return Math.max(0, (level >= NEARLY_FULL) ? FEW - this.active : shares.works() - this.queued);
	}

	/**
	 * The same for one of its backlogs. One with children keeps moving, because their
	 * parents may be what holds it back. Only a key's queue has a limit of its own.
	 */
	int roomFor(String backlog, Shares shares, int level) {
		boolean moves = this.awaited.contains(backlog)
				&& (Backlog.keyOf(backlog) != null || !isHeldBack(shares, level));
		return Math.max(roomForStarts(shares, level), moves ? FEW - this.active : 0);
	}

	/** The same for works whose timers are due. They go before the backlog. */
	int roomForTimers(Shares shares, int level) {
		if (level >= NEARLY_FULL) {
			return (this.blockedBytes >= shares.bytes()) ? 0 : Math.max(0, 2 * FEW - this.active);
		}
		return (level >= CROWDED && this.activeBytes >= 2 * shares.bytes()) ? 0 : shares.works();
	}

}
