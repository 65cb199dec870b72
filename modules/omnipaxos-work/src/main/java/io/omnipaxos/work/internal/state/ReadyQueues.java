package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import org.jspecify.annotations.Nullable;

/**
 * Decides where works run, by one rule: while the limits of a method allow it, the first
 * work of its queue goes to the least loaded worker that has room for it. It makes no
 * estimate, because the effect of a released command can never change.
 */
public final class ReadyQueues {

	/** For so long after its call, a step counts against the rate of its method. */
	public static final Duration RATE_WINDOW = Duration.ofSeconds(1);

	private final Map<String, MethodQueue> methods = new TreeMap<>();

	/** The number of the latest {@link Report} of each worker. */
	private final Map<Long, Long> reports = new TreeMap<>();

	private long nextPlace;

	Set<String> methods() {
		return this.methods.keySet();
	}

	/** For commands only, because it adds the queue if that is missing. */
	public MethodQueue of(String method) {
		return this.methods.computeIfAbsent(method, (first) -> new MethodQueue());
	}

	/** Returns the queues of some methods. */
	Stream<MethodQueue> where(Predicate<String> methods) {
		return this.methods.entrySet().stream().filter((one) -> methods.test(one.getKey())).map(Map.Entry::getValue);
	}

	boolean contains(String id, Work work) {
		MethodQueue queue = this.methods.get(work.method);
		return work.place != null && queue != null && queue.contains(id, work.place);
	}

	/** Queues a work at the place that it has, or else behind all others. */
	void add(String id, Work work) {
		of(work.method).add(id, work, placeOf(work));
	}

	private long placeOf(Work work) {
		if (work.place == null) {
			work.place = this.nextPlace++;
		}
		return work.place;
	}

	void remove(String id, Work work) {
		if (work.place != null) {
			of(work.method).remove(id, work.place);
		}
	}

	/** Counts a work that a worker has got. */
	void hold(Work work) {
		placeOf(work);
		of(work.method).held.merge(work.worker, 1, Integer::sum);
	}

	/** A work leaves its worker, which may have called its step just now. */
	void release(WorkTable table, String id, Work work, Applied at) {
		MethodQueue queue = of(work.method);
		queue.held.computeIfPresent(work.worker, (worker, held) -> (held > 1) ? held - 1 : null);
		Gate gate = table.gates().get(work.method);
		if (queue.expected.remove(id) && gate != null) {
			gate.count(work.method, 1, RATE_WINDOW, at);
		}
	}

	/** Returns whether a worker has not sent a later report, and has not gone. */
	boolean accepts(WorkTable table, long worker, long report) {
		return table.workers().containsKey(worker) && this.reports.merge(worker, report, Math::max) == report;
	}

	void forget(long worker) {
		this.reports.remove(worker);
		this.methods.values().forEach((queue) -> queue.rooms.remove(worker));
	}

	/** Applies the rule to a method, and returns the works that workers have got. */
	List<String> dispatch(WorkTable table, String method, Applied at) {
		MethodQueue queue = of(method);
		List<String> ids = new ArrayList<>();
		for (Choice next = choose(table, queue); next != null; next = choose(table, queue)) {
			Work work = table.work(next.id());
			remove(next.id(), work);
			// The limit for its key may have been set while it was queued.
			if (table.passesKey(next.id(), work, at)) {
				table.handOut(next.id(), work, next.worker(), at);
				hold(work);
				enterGate(table.gates().get(method), queue, next.id(), work);
				ids.add(next.id());
			}
		}
		return ids;
	}

	private static @Nullable Choice choose(WorkTable table, MethodQueue queue) {
		for (String id : queue.heads()) {
			Work work = table.work(id);
			Gate gate = table.gates().get(work.method);
			if (gate != null && !work.cancelling && !gate.hasVacancy(queue.expected.size())) {
				return null;
			}
			long worker = workerFor(table, queue, work);
			if (worker != Work.NONE) {
				return new Choice(id, worker);
			}
		}
		return null;
	}

	/**
	 * A work avoids the worker where it has failed even if the others are full. A worker
	 * that lacks what a step needs always has room, and would use up all attempts. A
	 * cancelled job needs no room, because it is not called.
	 */
	private static long workerFor(WorkTable table, MethodQueue queue, Work work) {
		List<Long> able = table.workersWith(work.method);
		long best = Work.NONE;
		long lowest = Long.MAX_VALUE;
		for (long worker : able) {
			// Workers with the same load take turns.
			long rank = 2L * table.loadOf(worker) + ((worker <= table.latest) ? 1 : 0);
			if (rank < lowest && (worker != work.failedAt || able.size() == 1)
					&& (queue.hasRoom(worker) || (work.cancelling && table.isJob(work.method)))) {
				best = worker;
				lowest = rank;
			}
		}
		return best;
	}

	private static void enterGate(@Nullable Gate gate, MethodQueue queue, String id, Work work) {
		if (gate != null && !work.cancelling) {
			gate.running.add(id);
			if (gate.perSecond > 0) {
				queue.expected.add(id);
			}
		}
	}

	private record Choice(String id, long worker) {
	}

}
