package io.omnipaxos.work;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The steps of the works that have ended last, without their results. They are no part of
 * the state, so a node only has those whose end it has applied.
 */
final class History {

	private static final int MAX_STEPS = 50_000;

	/** By the keys of the works, the oldest first. */
	private final Map<String, Map<String, Step>> works = new LinkedHashMap<>();

	private int steps;

	void add(Work work) {
		if (work.steps.isEmpty()) {
			return;
		}
		Map<String, Step> kept = new HashMap<>();
		work.steps.forEach((name, step) -> kept.put(name, step.withoutResult()));
		this.works.put(work.key, kept);
		this.steps += kept.size();
		Iterator<Map<String, Step>> oldest = this.works.values().iterator();
		while (this.steps > MAX_STEPS && oldest.hasNext()) {
			this.steps -= oldest.next().size();
			oldest.remove();
		}
	}

	Map<String, Step> of(Work work) {
		return work.hasEnded() ? this.works.getOrDefault(work.key, work.steps) : work.steps;
	}

}
