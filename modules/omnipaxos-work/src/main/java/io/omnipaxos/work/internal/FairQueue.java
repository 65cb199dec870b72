package io.omnipaxos.work.internal;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Shares places, such as threads or connections, among durable methods. The next place
 * goes to the method that has the fewest, so slow work gets no more of them than quick
 * work. Equal methods take turns, and each keeps its own order. Not thread-safe.
 *
 * @param <T> what waits for a place
 */
public final class FairQueue<T> {

	/** Has no empty queues. The method that was served last comes last. */
	private final Map<String, Set<T>> queues = new LinkedHashMap<>();

	private final Map<String, Integer> taken = new HashMap<>();

	private int total;

	/** Adds an element behind the others of its method. */
	public void add(String method, T element) {
		this.queues.computeIfAbsent(method, (first) -> new LinkedHashSet<>()).add(element);
	}

	/** Removes an element, and returns whether it was still waiting. */
	public boolean remove(String method, T element) {
		Set<T> queue = this.queues.get(method);
		if (queue == null || !queue.remove(element)) {
			return false;
		}
		if (queue.isEmpty()) {
			this.queues.remove(method);
		}
		return true;
	}

	/**
	 * Gives a place to the next element, or returns {@code null} if none gets one.
	 * @param allowed tells which methods may have another place
	 */
	public @Nullable T poll(Predicate<String> allowed) {
		return poll(allowed, this::taken);
	}

	/**
	 * Like {@link #poll(Predicate)}, but prefers the method with the lowest load.
	 */
	public @Nullable T poll(Predicate<String> allowed, ToDoubleFunction<String> load) {
		String method = lightest(allowed, load);
		if (method == null) {
			return null;
		}
		Set<T> queue = Objects.requireNonNull(this.queues.remove(method));
		T first = queue.iterator().next();
		queue.remove(first);
		if (!queue.isEmpty()) {
			this.queues.put(method, queue);
		}
		this.taken.merge(method, 1, Integer::sum);
		this.total++;
		return first;
	}

	/** A stream would show in profiles, because each step comes here several times. */
	private @Nullable String lightest(Predicate<String> allowed, ToDoubleFunction<String> load) {
		String best = null;
		for (String method : this.queues.keySet()) {
			if (allowed.test(method) && (best == null || load.applyAsDouble(method) < load.applyAsDouble(best))) {
				best = method;
			}
		}
		return best;
	}

	/** Frees a place of a method. */
	public void release(String method) {
		this.taken.computeIfPresent(method, (same, places) -> (places > 1) ? places - 1 : null);
		this.total--;
	}

	/** Returns how many places all methods have together. */
	public int total() {
		return this.total;
	}

	/** Returns how many places a method has. */
	public int taken(String method) {
		return this.taken.getOrDefault(method, 0);
	}

	/** Returns the methods that have places. */
	public Stream<String> holders() {
		return this.taken.keySet().stream();
	}

	/** Returns whether no element waits. */
	public boolean isEmpty() {
		return this.queues.isEmpty();
	}

	/** Returns how many elements of a method wait. */
	public int waiting(String method) {
		return this.queues.getOrDefault(method, Set.of()).size();
	}

	/** Returns the first elements that wait, up to a number for each method. */
	public Stream<T> first(int most) {
		return this.queues.values().stream().flatMap((queue) -> queue.stream().limit(most));
	}

}
