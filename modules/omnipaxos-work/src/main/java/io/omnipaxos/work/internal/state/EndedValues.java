package io.omnipaxos.work.internal.state;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.work.internal.base.Texts;

/**
 * The beginnings of the arguments and the steps' results of the works that have ended
 * last. Like the rest of the {@link History}, they are no part of the state.
 */
public final class EndedValues {

	private static final int MAX_VALUE = 1000;

	private static final long MAX_LENGTH = Math.min(2 << 20, Runtime.getRuntime().maxMemory() / 128);

	/** About what an entry of a map takes. */
	private static final int OVERHEAD = 100;

	/** By the keys of the works, the oldest first. */
	private final Map<String, Map<String, String>> works = new LinkedHashMap<>();

	private int length;

	void add(Work work) {
		Map<String, String> values = values(work);
		values.replaceAll((name, value) -> Texts.abbreviate(value, MAX_VALUE));
		Map<String, String> replaced = this.works.put(work.key, Map.copyOf(values));
		this.length += length(values) - ((replaced != null) ? length(replaced) : 0);
		Iterator<Map<String, String>> oldest = this.works.values().iterator();
		while (this.length > MAX_LENGTH) {
			this.length -= length(oldest.next());
			oldest.remove();
		}
	}

	boolean has(Work work) {
		return this.works.containsKey(work.key);
	}

	void forget(Work work) {
		this.length -= length(Objects.requireNonNullElse(this.works.remove(work.key), Map.of()));
	}

	/**
	 * Returns the results of a work by the names of their steps, and its argument under
	 * {@link Work#METHOD}.
	 */
	public Map<String, String> of(Work work) {
		return work.argument.isEmpty() ? this.works.getOrDefault(work.key, Map.of()) : values(work);
	}

	private static Map<String, String> values(Work work) {
		Map<String, String> values = new HashMap<>();
		work.steps.forEach((name, step) -> {
			if (step.isDone() && step.text() != null) {
				values.put(name, step.text());
			}
		});
		values.put(Work.METHOD, work.argument);
		return values;
	}

	private static int length(Map<String, String> values) {
		return values.values().stream().mapToInt((value) -> OVERHEAD + value.length()).sum();
	}

}
