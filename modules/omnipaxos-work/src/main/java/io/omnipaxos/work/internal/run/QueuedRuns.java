package io.omnipaxos.work.internal.run;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the runs of each method that {@linkplain Journal#isQueued wait for a
 * connection}. A worker asks for the number whenever one of up to 10,000 runs ends, so it
 * can't afford to look at all of them. Thread-safe.
 */
public final class QueuedRuns {

	private final Map<String, Map<Journal, Boolean>> byMethod = new ConcurrentHashMap<>();

	/** Returns how many runs of a method are queued. */
	public int count(String method) {
		return of(method).size();
	}

	/** Call this after a step of a run has begun, ended, begun to wait, or waited. */
	void update(Journal run) {
		// The map orders the calls of a run's branches, so the last one sees all changes.
		of(run.work.method()).compute(run, (same, before) -> (!run.uncounted && run.isQueued()) ? true : null);
	}

	/**
	 * Forgets a run that has ended or was given up. That is final, although the thread of
	 * one of its steps may live on, and wait again.
	 */
	public void remove(Journal run) {
		run.uncounted = true;
		of(run.work.method()).remove(run);
	}

	private Map<Journal, Boolean> of(String method) {
		return this.byMethod.computeIfAbsent(method, (first) -> new ConcurrentHashMap<>());
	}

}
