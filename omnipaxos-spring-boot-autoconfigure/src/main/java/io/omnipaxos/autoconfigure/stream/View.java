package io.omnipaxos.autoconfigure.stream;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * What a client sees. Each view decodes the entries for itself, because its functions may
 * change them. So only clients with equal views share anything.
 *
 * @param steps what happens to each value, in this order
 * @param snapshot what happens to a snapshot, if the application has said that
 */
record View(ChangeSource source, List<Step> steps, @Nullable Step snapshot) {

	View(ChangeSource source) {
		this(source, List.of(), null);
	}

	@SuppressWarnings("unchecked")
	View filter(Predicate<?> test) {
		return then(new Filter((Predicate<Object>) test));
	}

	View map(Function<?, ?> function) {
		return then(Mapping.of(Object.class, function));
	}

	View mapSnapshot(Class<?> type, Function<?, ?> function) {
		return new View(this.source, this.steps, Mapping.of(type, function));
	}

	private View then(Step step) {
		return new View(this.source, Stream.concat(this.steps.stream(), Stream.of(step)).toList(), this.snapshot);
	}

	/** Returns the event for an element of the log, which is empty if it is hidden. */
	byte[] eventOf(LogEntry<Object> entry, String position, EventFormat format) {
		if (entry instanceof LogEntry.Decided<Object> decided) {
			Object value = decided.value();
			for (Step step : this.steps) {
				value = (value != null) ? step.apply(value) : null;
			}
			return (value != null) ? format.event("change", value, position) : EventFormat.NOTHING;
		}
		if (entry instanceof LogEntry.Snapshotted<Object> snapshotted) {
			Object shown = shown(snapshotted.snapshot());
			return (shown != null) ? format.event("snapshot", shown, position)
					: EventFormat.gap(snapshotted.index(), position);
		}
		return (entry instanceof LogEntry.Trimmed<Object> trimmed) ? EventFormat.gap(trimmed.index(), position)
				: EventFormat.NOTHING;
	}

	/** An unchanged snapshot would show what the steps hide. */
	private @Nullable Object shown(Object whole) {
		if (this.snapshot != null) {
			return this.snapshot.apply(whole);
		}
		return this.steps.isEmpty() ? whole : null;
	}

	sealed interface Step {

		/** Returns what the client sees, or {@code null}. */
		@Nullable Object apply(Object value);

	}

	private record Filter(Predicate<Object> test) implements Step {

		@Override
		public @Nullable Object apply(Object value) {
			return this.test.test(value) ? value : null;
		}

	}

	private record Mapping(Class<?> type, Function<Object, ?> function) implements Step {

		@SuppressWarnings("unchecked")
		static Mapping of(Class<?> type, Function<?, ?> function) {
			return new Mapping(type, (Function<Object, ?>) function);
		}

		@Override
		public @Nullable Object apply(Object value) {
			return this.function.apply(this.type.cast(value));
		}

	}

}
