package io.omnipaxos.work.internal.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * Counts the works of a method that have left the heap and are in no backlog, so that
 * metrics and alerts need no query. No command depends on these numbers.
 */
public final class RowCounts {

	/** A reason may contain values, which make each failure look different. */
	private static final int MAX_CAUSES = 100;

	/** What stays in the heap of a work with a key: its id, and usually a gate. */
	private static final int KEY_BYTES = 600;

	/** By the names of the traits, and by the states of the rows. */
	private final Map<String, Integer> counts = new TreeMap<>();

	/** By their keys. */
	public final Map<String, Cause> causes = new TreeMap<>();

	/**
	 * Counts a work that leaves or returns.
	 * @param change one or minus one
	 */
	void add(String id, Work work, @Nullable Fault fault, int change) {
		String state = StoredWork.stateOf(work);
		add(this.counts, state, change);
		Trait.of(work).forEach((trait) -> add(this.counts, trait.name(), change));
		if (fault != null && (this.causes.containsKey(fault.cause()) || this.causes.size() < MAX_CAUSES)) {
			Cause cause = this.causes.computeIfAbsent(fault.cause(), (first) -> new Cause());
			cause.offer(id, fault, change > 0);
			add(cause.states, state, change);
			this.causes.values().removeIf((one) -> one.states.isEmpty());
		}
	}

	private static void add(Map<String, Integer> counts, String name, int change) {
		counts.compute(name, (same, before) -> {
			int after = change + ((before != null) ? before : 0);
			return (after > 0) ? after : null;
		});
	}

	public int of(Trait trait) {
		return of(trait.name());
	}

	/** Returns how many rows have a {@linkplain StoredWork#stateOf state}. */
	public int of(String state) {
		return this.counts.getOrDefault(state, 0);
	}

	public long heapBytes() {
		return (long) KEY_BYTES * of(Trait.WITH_KEY);
	}

	public enum Trait {

		WITH_KEY, WAITS_FOR_KEY;

		static List<Trait> of(Work work) {
			List<Trait> traits = new ArrayList<>();
			if (work.limitKey != null) {
				traits.add(WITH_KEY);
			}
			if (work.waitsForKey()) {
				traits.add(WAITS_FOR_KEY);
			}
			return traits;
		}

	}

	/**
	 * Why a work fails, as its writer has found.
	 *
	 * @param cause is the same for works that fail in the same way
	 * @param line the line that threw, if that is known
	 * @param since when it began to fail, in milliseconds
	 */
	public record Fault(String cause, String reason, @Nullable String line, long since) {
	}

	/** The rows that fail in the same way. */
	public static final class Cause {

		/** Their numbers, by their states. */
		public final Map<String, Integer> states = new TreeMap<>();

		/** One that has been failing for long. */
		public String example = "";

		public Fault fault = new Fault("", "", null, Long.MAX_VALUE);

		/** The example is in the heap, where it may end, so the next one replaces it. */
		private boolean returned;

		private void offer(String id, Fault other, boolean leaves) {
			if (leaves && (this.returned || other.since() < this.fault.since())) {
				this.example = id;
				this.fault = other;
			}
			this.returned = id.equals(this.example) ? !leaves : this.returned;
		}

	}

}
