package io.omnipaxos.work.internal.state;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.work.internal.data.Step;

/**
 * The steps of the works that have ended last, without their results, and the messages
 * that they have not read. They are no part of the state, so a node only has those whose
 * end it has applied.
 */
public final class History {

	/** What a step takes without its failure. */
	private static final int STEP_BYTES = 200;

	private static final long MAX_BYTES = Math.min(50_000L * STEP_BYTES, Runtime.getRuntime().maxMemory() / 64);

	private static final int MAX_COMPENSATIONS = 10_000;

	private static final int MAX_WORKS_WITH_UNREAD = 10_000;

	/** By the keys of the works, the oldest first. */
	private final Map<String, Map<String, Step>> works = new LinkedHashMap<>();

	/** How many messages of each name were left, in the same order. */
	private final Map<String, Map<String, Long>> unread = new LinkedHashMap<>();

	private final EndedValues values = new EndedValues();

	/** The key of a work and the name of a step, for the latest compensations. */
	private final Set<List<String>> compensations = new LinkedHashSet<>();

	public final Activity activity = new Activity();

	public final UnwrittenEnds ends = new UnwrittenEnds();

	private long bytes;

	public EndedValues values() {
		return this.values;
	}

	/**
	 * When it is stored, only a compensation has no place in its method, or follows
	 * another one.
	 */
	void stored(Work work, String name, Step step) {
		if (step.kind() == Step.Kind.RUN && (step.after() == null || isCompensation(work, step.after()))) {
			addCompensation(work, name);
		}
	}

	private void addCompensation(Work work, String name) {
		this.compensations.add(List.of(work.roundKey(), name));
		if (this.compensations.size() > MAX_COMPENSATIONS) {
			this.compensations.remove(this.compensations.iterator().next());
		}
	}

	public boolean isCompensation(Work work, String name) {
		return this.compensations.contains(List.of(work.roundKey(), name));
	}

	/** Notes the end of a work, and the messages that it has left. */
	void ended(Work work) {
		this.activity.ended(work);
		addUnread(work, work.unread());
	}

	private void addUnread(Work work, Map<String, Long> left) {
		if (!left.isEmpty()) {
			this.unread.put(work.key, left);
		}
		if (this.unread.size() > MAX_WORKS_WITH_UNREAD) {
			this.unread.remove(this.unread.keySet().iterator().next());
		}
	}

	public Map<String, Long> unread(String key) {
		return this.unread.getOrDefault(key, Map.of());
	}

	/** Adds a finished work with the steps that its row has kept. */
	void add(Work work, Set<String> undoing, Map<String, Long> left) {
		forget(work);
		undoing.forEach((name) -> addCompensation(work, name));
		addUnread(work, left);
		add(work);
	}

	/** Returns whether it has the steps and the values of a finished work. */
	public boolean has(Work work) {
		return this.works.containsKey(work.key) && this.values.has(work);
	}

	public void forget(Work work) {
		this.values.forget(work);
		this.unread.remove(work.key);
		this.bytes -= bytesOf(Objects.requireNonNullElse(this.works.remove(work.key), Map.of()));
	}

	void add(Work work) {
		this.values.add(work);
		if (work.steps.isEmpty()) {
			return;
		}
		Map<String, Step> kept = new HashMap<>();
		work.steps.forEach((name, step) -> kept.put(name, step.withoutResult()));
		this.works.put(work.key, Map.copyOf(kept));
		this.bytes += bytesOf(kept);
		Iterator<Map<String, Step>> oldest = this.works.values().iterator();
		while (this.bytes > MAX_BYTES && oldest.hasNext()) {
			this.bytes -= bytesOf(oldest.next());
			oldest.remove();
		}
	}

	private static long bytesOf(Map<String, Step> steps) {
		return steps.values().stream().mapToLong((step) -> STEP_BYTES + step.length()).sum();
	}

	public Map<String, Step> of(Work work) {
		return work.hasEnded() ? this.works.getOrDefault(work.key, work.steps) : work.steps;
	}

}
