package io.omnipaxos.work.internal.state;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.work.internal.data.Outcome;

/**
 * The jobs that a cancellation has ended without a run, until a worker has counted them
 * in its meter. All nodes choose the same worker, and a node that replays the log gets a
 * new number, so no end counts twice. They are no part of the state.
 */
public final class UncountedEnds {

	private final Map<Long, Map<End, Long>> byWorker = new HashMap<>();

	/** During an upgrade, the youngest worker has the newest release. */
	void add(WorkTable table, Work job) {
		Set<Long> all = table.workers().keySet();
		List<Long> able = table.workersWith(job.method);
		this.byWorker.keySet().retainAll(all);
		if (!all.isEmpty()) {
			this.byWorker.computeIfAbsent(Collections.max(able.isEmpty() ? all : able), (first) -> new HashMap<>())
				.merge(new End(job.method, Outcome.of(job.state, job.outcome)), 1L, Long::sum);
		}
	}

	/** Removes and returns what a worker has to count. */
	public Map<End, Long> take(long worker) {
		return Objects.requireNonNullElse(this.byWorker.remove(worker), Map.of());
	}

	/** The tags of the meter. */
	public record End(String method, Outcome outcome) {
	}

}
