package io.omnipaxos.test.internal.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.test.internal.simulation.SimulatedAppend.Outcome;

/** State of a node between two restarts. */
final class NodeState {

	final Map<ProposalId, SimulatedAppend> appends = new HashMap<>();

	final Deque<SimulatedBarrier> barriers = new ArrayDeque<>();

	final List<Notice> notices = new ArrayList<>();

	final List<Compaction> compactions = new ArrayList<>();

	boolean paused;

	boolean tickWaits;

	/**
	 * Completes the requests that a notice has answered, once the user has applied it.
	 */
	void noticed(SimulatedNode node, Notice notice, long now) {
		this.notices.add(notice);
		if (notice instanceof Notice.Decided decided) {
			decided(node, decided);
		}
		else if (notice instanceof Notice.SnapshotInstalled installed) {
			covered(installed.sessions());
		}
		else if (notice instanceof Notice.ProposalRefused refused) {
			settle(refused.id(), Outcome.REFUSED, -1);
		}
		else if (notice instanceof Notice.ProposalUnknown unknown) {
			settle(unknown.id(), Outcome.UNKNOWN, -1);
		}
		else if (notice instanceof Notice.BarrierReached reached) {
			reached(node, reached, now);
		}
		else if (notice instanceof Notice.Stopped) {
			loseBarriers();
		}
		else if (notice instanceof Notice.Compacted done) {
			this.compactions.removeIf((asked) -> asked.snapshot == done.snapshot() && asked.index <= done.index());
		}
		else if (notice instanceof Notice.CompactionFailed) {
			this.compactions.removeIf(Compaction::snapshot);
		}
	}

	private void decided(SimulatedNode node, Notice.Decided decided) {
		long index = decided.from();
		for (Entry entry : decided.entries()) {
			if (entry.id().pid().equals(node.pid())) {
				settle(entry.id(), Outcome.DECIDED, index);
			}
			index++;
		}
	}

	private void reached(SimulatedNode node, Notice.BarrierReached reached, long now) {
		List<String> seen = node.decided();
		while (!this.barriers.isEmpty() && this.barriers.peek().id() <= reached.upTo()) {
			this.barriers.poll().reached(reached.index(), now, seen);
		}
	}

	private void covered(SessionTable sessions) {
		Iterator<SimulatedAppend> all = this.appends.values().iterator();
		while (all.hasNext()) {
			SimulatedAppend append = all.next();
			ProposalId id = append.id();
			if (id != null && sessions.covers(id)) {
				append.settle(Outcome.DECIDED, -1);
				all.remove();
			}
		}
	}

	private void settle(ProposalId id, Outcome outcome, long index) {
		SimulatedAppend append = this.appends.remove(id);
		if (append != null) {
			append.settle(outcome, index);
		}
	}

	/** Whether all requests were answered. */
	boolean isSettled() {
		return this.appends.isEmpty() && this.barriers.isEmpty() && this.compactions.isEmpty();
	}

	/**
	 * Marks all pending requests as unknown, because the node that could answer them has
	 * stopped.
	 */
	void abandon() {
		this.appends.values().forEach((append) -> append.settle(Outcome.UNKNOWN, -1));
		loseBarriers();
	}

	private void loseBarriers() {
		this.barriers.forEach(SimulatedBarrier::lose);
		this.barriers.clear();
	}

	/** A trim or snapshot for which a caller waits. */
	record Compaction(long index, boolean snapshot) {
	}

}
