package io.omnipaxos.test.internal.linearizability;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

import io.omnipaxos.test.internal.linearizability.LogModel.Action;

/**
 * A log to which clients append, and which they read. Each value is appended once.
 * <p>
 * A log only grows, so the longest answer in a history defines the order of all values
 * that any client has seen. The state is the length of the log. It is limited to one more
 * than that answer, because no read can follow a longer log.
 */
public final class LogModel implements Model<Integer, Action> {

	private final List<String> longest;

	private final Set<String> seen;

	/** Creates the model for a history. */
	public LogModel(List<Operation<Action>> history) {
		this.longest = history.stream()
			.map(Operation::action)
			.filter(Read.class::isInstance)
			.map((action) -> ((Read) action).values())
			.max(Comparator.comparingInt(List::size))
			.orElse(List.of());
		this.seen = Set.copyOf(this.longest);
	}

	@Override
	public Integer initial() {
		return 0;
	}

	@Override
	public boolean allows(Integer length, Action action) {
		if (action instanceof Read read) {
			return length <= this.longest.size() && read.values().equals(this.longest.subList(0, length));
		}
		return length >= this.longest.size() || this.longest.get(length).equals(((Append) action).value());
	}

	@Override
	public Integer after(Integer length, Action action) {
		return (action instanceof Append) ? Math.min(length, this.longest.size()) + 1 : length;
	}

	@Override
	public boolean maybeSeen(Action action) {
		return action instanceof Append append && this.seen.contains(append.value());
	}

	/** An operation on a log. */
	public sealed interface Action {

	}

	/** Appends a value, which no other client appends. */
	public record Append(String value) implements Action {
	}

	/** Reads the whole log. */
	public record Read(List<String> values) implements Action {

		public Read {
			values = List.copyOf(values);
		}

	}

}
