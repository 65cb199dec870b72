package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Store;

/**
 * What has gathered at a worker since its last report. Each item names its turn, so a
 * report may be repeated. It answers what the run of each end does next. No item is large
 * enough to be refused. Needs format level 8.
 *
 * @param number rises with each report of the worker, so that a late one is recognized
 * @param rooms how many works it may hold, for the methods where that has changed
 * @param returned works that it will not begin
 * @param called steps that have used the rate of their method
 * @param steps the steps of jobs that have returned nothing
 */
public record Report(long worker, long number, Map<String, Integer> rooms, List<Returned> returned, List<Called> called,
		List<Store> steps, List<End> ends) implements WorkCommand<List<WorkCommand.Next>> {

	@Override
	public List<Next> applyTo(WorkTable table, Applied at) {
		ReadyQueues queues = table.queues();
		Set<String> methods = new TreeSet<>();
		if (queues.accepts(table, this.worker, this.number)) {
			this.rooms.forEach((method, room) -> queues.of(method).rooms.put(this.worker, room));
			methods.addAll(this.rooms.keySet());
			takeBack(table, methods, at);
		}
		countCalls(table, methods, at);
		this.steps.forEach((step) -> step.applyTo(table, at));
		List<Next> answers = this.ends.stream().map((end) -> end.applyTo(table, at)).toList();
		methods.forEach((method) -> table.admit(method, at));
		return answers;
	}

	private void takeBack(WorkTable table, Set<String> methods, Applied at) {
		for (Returned one : this.returned) {
			Work work = table.work(one.id(), one.turn());
			if (work != null) {
				table.assign(one.id(), work, at);
				methods.add(work.method);
			}
		}
	}

	/** Calls with the same rest share a timer. */
	private void countCalls(WorkTable table, Set<String> methods, Applied at) {
		Map<String, Map<Long, Integer>> calls = new TreeMap<>();
		for (Called one : this.called) {
			Work work = table.work(one.id(), one.turn());
			if (work != null && table.queues().of(work.method).expected.remove(one.id())) {
				calls.computeIfAbsent(work.method, (first) -> new TreeMap<>()).merge(one.rest(), 1, Integer::sum);
			}
		}
		methods.addAll(calls.keySet());
		calls.forEach((method, rests) -> rests.forEach((rest, count) -> {
			Gate gate = table.gates().get(method);
			if (gate != null && rest > 0) {
				gate.count(method, count, Duration.ofMillis(rest), at);
			}
		}));
	}

	/** A work that keeps its place in the queue, and its counts. */
	public record Returned(String id, long turn) {
	}

	/**
	 * The first step of a run was called.
	 *
	 * @param rest for how many milliseconds it still counts against the rate
	 */
	public record Called(String id, long turn, long rest) {
	}

}
