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
 * @param snapshotSteps what happens to a snapshot
 * @param showsSnapshot whether those were completed after the last step for values.
 * Otherwise, a snapshot would show what that step hides
 * @param jsonView view of Jackson in which the values are written, or {@code null}
 */
record View(ChangeSource source, List<Step> steps, List<Step> snapshotSteps, boolean showsSnapshot,
		@Nullable Class<?> jsonView) {

	View(ChangeSource source) {
		this(source, List.of(), List.of(), true, null);
	}

	@SuppressWarnings("unchecked")
	View filter(Predicate<?> test) {
		return then(new Filter((Predicate<Object>) test));
	}

	View map(Function<?, ?> function) {
		return then(Mapping.of(Object.class, function));
	}

	View mapSnapshot(Class<?> type, Function<?, ?> function) {
		return new View(this.source, this.steps, with(this.snapshotSteps, Mapping.of(type, function)), true,
				this.jsonView);
	}

	View inJsonView(Class<?> type) {
		return new View(this.source, this.steps, this.snapshotSteps, this.showsSnapshot, type);
	}

	private View then(Step step) {
		return new View(this.source, with(this.steps, step), this.snapshotSteps, false, this.jsonView);
	}

	private static List<Step> with(List<Step> steps, Step last) {
		return Stream.concat(steps.stream(), Stream.of(last)).toList();
	}

	/** Returns the event for an element of the log, which is empty if it is hidden. */
	byte[] eventOf(LogEntry<Object> entry, String position, EventFormat format) {
		return switch (entry) {
			case LogEntry.Decided<Object> decided -> {
				Object value = shown(decided.value(), this.steps);
				yield (value != null) ? format.event("change", value, this.jsonView, position) : EventFormat.NOTHING;
			}
			case LogEntry.Snapshotted<Object> snapshotted -> {
				Object shown = this.showsSnapshot ? shown(snapshotted.snapshot(), this.snapshotSteps) : null;
				yield (shown != null) ? format.event("snapshot", shown, this.jsonView, position)
						: EventFormat.gap(snapshotted.index(), position);
			}
			case LogEntry.Trimmed<Object> trimmed -> EventFormat.gap(trimmed.index(), position);
			case LogEntry.Undecided<Object> undecided -> EventFormat.NOTHING;
			case LogEntry.StopSign<Object> stopSign -> EventFormat.NOTHING;
		};
	}

	private static @Nullable Object shown(Object whole, List<Step> steps) {
		Object value = whole;
		for (Step step : steps) {
			value = (value != null) ? step.apply(value) : null;
		}
		return value;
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
