package io.omnipaxos.work.internal.data;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The latest exceptions of the works. They are part of the state, so that every node can
 * show them. When they take too much room, those of ended works are dropped first, then
 * earlier attempts, and at last those of the works that began to fail first.
 */
public final class Incidents {

	static final int OF_A_WORK = 10;

	/** Beyond so many characters, only what explains a present failure is kept. */
	static final int AMPLE = 2 << 20;

	static final int MAX_LENGTH = 8 << 20;

	/** The exception of a step, and the one with which its method has passed that on. */
	private static final int ESSENTIAL = 2;

	/** By the ids of the works. */
	private final Map<String, List<Dated>> works = new LinkedHashMap<>();

	/** Those of these ids whose works have ended, the oldest first. */
	private final Set<String> ended = new LinkedHashSet<>();

	private final Map<String, StackTrace> stacks = new HashMap<>();

	/** How many incidents have each stack. */
	private final Map<String, Integer> uses = new HashMap<>();

	private int length;

	/**
	 * Adds an incident, unless it is a repetition.
	 * @param stack its stack, or {@code null} if the sender has found that here
	 */
	public void add(String id, long turn, Incident incident, @Nullable StackTrace stack, long now) {
		if (of(id).stream().anyMatch((one) -> one.turn() == turn && one.incident().equals(incident))) {
			return;
		}
		long since = latest(id, (one) -> one.step().equals(incident.step()) && one.attempt() < incident.attempt())
			.map(Dated::since)
			.orElse(now - incident.millis());
		add(id, new Dated(incident, turn, now, since), stack);
	}

	private void add(String id, Dated dated, @Nullable StackTrace stack) {
		Incident incident = dated.incident();
		List<Dated> own = this.works.computeIfAbsent(id, (first) -> new ArrayList<>());
		own.add(dated);
		this.length += id.length() + incident.length();
		this.uses.merge(incident.stack(), 1, Integer::sum);
		if (stack != null && this.stacks.putIfAbsent(incident.stack(), stack) == null) {
			this.length += stack.length();
		}
		makeRoom(id, own);
	}

	private void makeRoom(String id, List<Dated> own) {
		while (this.length > AMPLE && !this.ended.isEmpty()) {
			forget(this.ended.iterator().next());
		}
		while (own.size() > ((this.length > AMPLE) ? ESSENTIAL : OF_A_WORK)) {
			release(id, own.remove(dispensable(own)));
		}
		while (this.length > MAX_LENGTH) {
			forget(this.works.keySet().iterator().next());
		}
	}

	/** Adds those of a work that was in the database. */
	public void restore(String id, List<Dated> incidents, Map<String, StackTrace> traces) {
		forget(id);
		incidents.forEach((one) -> add(id, one, traces.get(one.incident().stack())));
	}

	/** A step that keeps failing must not displace the only exception of another one. */
	private static int dispensable(List<Dated> own) {
		List<String> steps = own.stream().map((one) -> one.incident().step()).toList();
		return IntStream.range(0, steps.size())
			.filter((at) -> steps.lastIndexOf(steps.get(at)) > at)
			.findFirst()
			.orElse(0);
	}

	private void release(String id, Dated dropped) {
		String key = dropped.incident().stack();
		this.length -= id.length() + dropped.incident().length();
		if (this.uses.merge(key, -1, Integer::sum) == 0) {
			this.uses.remove(key);
			StackTrace stack = this.stacks.remove(key);
			this.length -= (stack != null) ? stack.length() : 0;
		}
	}

	public void ended(String id) {
		if (this.works.containsKey(id)) {
			this.ended.add(id);
		}
	}

	public void forget(String id) {
		of(id).forEach((one) -> release(id, one));
		this.works.remove(id);
		this.ended.remove(id);
	}

	/** Returns the incidents of a work, the latest last. */
	public List<Dated> of(String id) {
		return this.works.getOrDefault(id, List.of());
	}

	public Optional<Dated> latest(String id, Predicate<Incident> wanted) {
		return of(id).stream().filter((one) -> wanted.test(one.incident())).reduce((earlier, later) -> later);
	}

	/** Returns the ids of the works in progress that have any. */
	public Stream<String> ids() {
		return this.works.keySet().stream().filter((id) -> !this.ended.contains(id));
	}

	public @Nullable StackTrace stack(Incident incident) {
		return this.stacks.get(incident.stack());
	}

	public int length() {
		return this.length;
	}

	/**
	 * An incident with its times, in milliseconds.
	 *
	 * @param turn number of its run
	 * @param since when the first of the step's failed attempts began
	 */
	public record Dated(Incident incident, long turn, long time, long since) {
	}

}
