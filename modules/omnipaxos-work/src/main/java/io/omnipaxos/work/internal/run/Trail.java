package io.omnipaxos.work.internal.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.run.StepNames.Compensation;

/**
 * What a branch of a {@link Race} has come to in this run, to take that back if it loses.
 */
final class Trail {

	private final List<Mark> marks = new ArrayList<>();

	void add(Mark mark) {
		this.marks.add(mark);
	}

	/**
	 * Returns its marks of one type in their order, with those of the branches that it
	 * has started.
	 */
	<M extends Mark> Stream<M> all(Class<M> type) {
		return this.marks.stream()
			.flatMap(
					(mark) -> (mark instanceof Forked fork) ? fork.trails().stream().flatMap((trail) -> trail.all(type))
							: Stream.of(mark).filter(type::isInstance).map(type::cast));
	}

	/**
	 * Returns the steps that have taken a message after which their branch has stored no
	 * step and added no compensation.
	 */
	Stream<Visited> unusedMessages(Map<String, Step> stored) {
		for (int i = this.marks.size() - 1; i >= 0; i--) {
			Mark mark = this.marks.get(i);
			if (mark instanceof Compensation) {
				break;
			}
			if (mark instanceof Visited visited && visited.isIn(stored)) {
				return Stream.of(visited).filter((last) -> last.find(stored).filter(Step::hasMessage).isPresent());
			}
			if (mark instanceof Forked fork && fork.trails().stream().anyMatch((trail) -> trail.hasActed(stored))) {
				return fork.windowed() ? Stream.empty()
						: fork.trails().stream().flatMap((trail) -> trail.unusedMessages(stored));
			}
		}
		return Stream.empty();
	}

	private boolean hasActed(Map<String, Step> stored) {
		return all(Compensation.class).findAny().isPresent()
				|| all(Visited.class).anyMatch((visited) -> visited.isIn(stored));
	}

	/**
	 * Returns when its last step has ended, in microseconds. A message counts from its
	 * arrival, however late it was taken.
	 * @param arrivals returns the arrival of the message that a step has taken
	 */
	long end(Map<String, Step> stored, ToLongFunction<String> arrivals) {
		return all(Visited.class)
			.mapToLong((visited) -> visited.find(stored)
				.filter(Step::hasEnded)
				.map((step) -> step.hasMessage() ? arrivals.applyAsLong(visited.name()) : end(step))
				.orElse(0L))
			.max()
			.orElse(0);
	}

	/**
	 * A step comes after the messages of its millisecond. One that has run in this run
	 * has no time yet, and comes last.
	 */
	private static long end(Step step) {
		return (step.time() != 0) ? TimeUnit.MILLISECONDS.toMicros(step.time() + 1) - 1 : Step.NEVER;
	}

	sealed interface Mark permits Visited, Forked, Compensation {

	}

	/** A step, which may not have begun. */
	record Visited(String name, Kind kind) implements Mark {

		Optional<Step> find(Map<String, Step> stored) {
			return Optional.ofNullable(stored.get(this.name));
		}

		private boolean isIn(Map<String, Step> stored) {
			return find(stored).filter((step) -> !step.isRunning()).isPresent();
		}

	}

	/**
	 * The branches of a {@link Fork}.
	 *
	 * @param windowed whether the end of one lets another begin, so that its last message
	 * was used
	 */
	record Forked(List<Trail> trails, boolean windowed) implements Mark {
	}

}
