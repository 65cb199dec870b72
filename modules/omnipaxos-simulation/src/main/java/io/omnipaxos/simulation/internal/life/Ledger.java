package io.omnipaxos.simulation.internal.life;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.omnipaxos.node.Appended;

/** All answers to clients, which must remain true. */
final class Ledger {

	/** Entries whose index was returned. */
	private final TreeMap<Long, String> appended = new TreeMap<>();

	/** All appended entries. */
	private final Set<String> answered = new HashSet<>();

	private final Set<String> refused = new HashSet<>();

	private final Map<String, Long> counts = new HashMap<>();

	void appended(String entry, Appended where) {
		this.answered.add(entry);
		if (where.isIndexKnown()) {
			String before = this.appended.put(where.index(), entry);
			check(before == null,
					() -> "Two entries were appended at %s: %s and %s".formatted(where.index(), before, entry));
		}
	}

	/** Returns the minimum length of the log, according to the answers. */
	long length() {
		return this.appended.isEmpty() ? 0 : this.appended.lastKey() + 1;
	}

	/** Returns the highest answered number of each counter. */
	Map<String, Long> counts() {
		return Map.copyOf(this.counts);
	}

	/**
	 * Checks an answer of the timepiece.
	 * @param before numbers that had been answered before the request
	 */
	void counted(Timepiece.Reading reading, Map<String, Long> before) {
		long least = before.getOrDefault(reading.counted(), 0L);
		check(reading.count() > least,
				() -> "The timepiece has counted %s, after %s had been answered".formatted(reading, least));
		this.counts.merge(reading.counted(), reading.count(), Math::max);
	}

	void refused(String entry) {
		this.refused.add(entry);
	}

	/** Checks all entries of a node in their order. */
	void checkLog(Object node, List<String> log) {
		Set<String> seen = new HashSet<>();
		log.forEach((entry) -> {
			check(seen.add(entry), () -> "Entry %s is twice in the log of %s".formatted(entry, node));
			check(!this.refused.contains(entry),
					() -> "Entry %s was refused, and is in the log of %s".formatted(entry, node));
		});
		this.answered.forEach((entry) -> check(seen.contains(entry),
				() -> "Entry %s was appended, and is not in the log of %s".formatted(entry, node)));
		List<String> inOrder = log.stream().filter(this.appended::containsValue).toList();
		check(inOrder.equals(List.copyOf(this.appended.values())),
				() -> "Entries were appended as %s, and %s has %s".formatted(this.appended, node, inOrder));
	}

	void check(boolean holds, Supplier<String> otherwise) {
		if (!holds) {
			throw new BrokenPromise(otherwise.get());
		}
	}

	/** An invariant was violated. */
	static final class BrokenPromise extends RuntimeException {

		private static final long serialVersionUID = 1L;

		BrokenPromise(String message) {
			super(message);
		}

	}

}
