package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Step;

/**
 * Where works run at format level 7: a worker gets each one as soon as the {@link Gate}
 * of its method lets it pass, however many that worker has. Stored logs replay this.
 */
final class EagerAssignment {

	private EagerAssignment() {
	}

	/** Gives a work to a worker if it may run, and returns whether one has it now. */
	static boolean assign(WorkTable table, String id, Work work, Applied at) {
		Long least = table.workersWith(work.method)
			.stream()
			.min(Comparator.<Long, Boolean>comparing((worker) -> worker == work.failedAt)
				.thenComparingInt(table::loadOf)
				.thenComparing((worker) -> worker <= table.latest))
			.orElse(null);
		if (least == null) {
			table.leaveGate(id, work);
			work.change(State.STUCK, at);
			table.unassigned().add(id);
			return false;
		}
		Gate gate = table.gates().get(work.method);
		if (gate != null && !gate.passes(id, work.cancelling)) {
			work.change(State.WAITING, at);
			return false;
		}
		table.handOut(id, work, least, at);
		return true;
	}

	/** Assigns the works that the gate of a method lets pass now, and returns them. */
	static List<String> admit(WorkTable table, String method, Applied at) {
		Gate gate = table.gates().get(method);
		List<String> admitted = (gate != null) ? gate.admit(method, at) : List.of();
		admitted.forEach((id) -> table.assign(id, table.work(id), at));
		return admitted;
	}

	/**
	 * Hands over to the {@link ReadyQueues}. Workers keep what they have, and return
	 * their surplus to the front of the queues.
	 */
	static void end(WorkTable table, Applied at) {
		agreeOnWaits(table);
		List<String> ready = Stream
			.concat(table.unassigned().stream(), table.gates().values().stream().flatMap((gate) -> gate.queue.stream()))
			.toList();
		ReadyQueues queues = new ReadyQueues();
		table.workers()
			.values()
			.stream()
			.flatMap((worker) -> worker.works().stream().sorted())
			.map(table::work)
			.sorted(Comparator.comparingLong((work) -> work.turn))
			.forEach(queues::hold);
		table.gates().forEach((method, gate) -> reserveRate(method, gate, queues.of(method).held, at));
		table.queues = queues;
		table.reassign(ready, at);
	}

	/** The works that workers have may all still wait for the rate. */
	private static void reserveRate(String method, Gate gate, Map<Long, Integer> held, Applied at) {
		int works = held.values().stream().mapToInt(Integer::intValue).sum();
		if (gate.perSecond > 0 && works > 0) {
			gate.count(method, gate.perSecond, Duration.ofSeconds(works / gate.perSecond + 2L), at);
		}
	}

	/**
	 * From now on, {@link Deadlines} make commands depend on since when a work is queued.
	 * Nodes may differ in that, if some have applied the log with 0.0.6.
	 */
	private static void agreeOnWaits(WorkTable table) {
		table.works().forEach((id, work) -> {
			boolean waits = (work.worker != Work.NONE) ? work.steps.values().stream().noneMatch(Step::isRunning)
					: work.position != null || table.isQueued(id, work) || !table.keyLimits.holders(id, work).isEmpty();
			work.queuedSince = waits ? work.since : 0;
		});
	}

}
