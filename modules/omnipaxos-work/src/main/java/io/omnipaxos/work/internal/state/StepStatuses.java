package io.omnipaxos.work.internal.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.work.StepStatus;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import org.jspecify.annotations.Nullable;

/** The steps of a work as users see them, in the heap and in its row. */
public final class StepStatuses {

	/** More steps of a sequence only have the same time if the clocks were set back. */
	private static final int IN_A_MILLISECOND = 100;

	private StepStatuses() {
	}

	/** Returns the step that the status of a work names while it waits. */
	static @Nullable String stepOf(Work work) {
		List<Map.Entry<String, Step>> current = current(work);
		return current.isEmpty() ? null : name(current.get(0));
	}

	/**
	 * Returns the steps that show where a work is: those that wait or run, or the last
	 * one. Answers come first, unless the present release may have removed them.
	 */
	public static List<Map.Entry<String, Step>> current(Work work) {
		List<Map.Entry<String, Step>> open = Stream.concat(work.waiting(), running(work))
			.filter((step) -> !Names.isInternal(step.getKey()))
			.sorted(Map.Entry.comparingByValue(
					Comparator.<Step, Boolean>comparing((step) -> step.after() == null && step.kind() != Kind.RUN)
						.thenComparing((step) -> step.kind() != Kind.ANSWER && step.kind() != Kind.MESSAGE)
						.thenComparingLong(Step::end)))
			.toList();
		if (!open.isEmpty()) {
			return open;
		}
		// The losers of a race are abandoned after the step at which its winner has
		// failed.
		List<Map.Entry<String, Step>> taken = named(work.steps).filter((step) -> !step.getValue().isAbandoned())
			.toList();
		long last = taken.stream().mapToLong((step) -> step.getValue().time()).max().orElse(0);
		return taken.stream().filter((step) -> step.getValue().time() == last).max(order(work.steps)).stream().toList();
	}

	/** After a crash, steps are counted when they begin, and not stored. */
	public static Stream<Map.Entry<String, Step>> running(Work work) {
		if (work.state != State.RUNNING) {
			return Stream.empty();
		}
		if (work.starts == null) {
			return work.steps.entrySet().stream().filter((step) -> step.getValue().isRunning());
		}
		return work.starts.keySet()
			.stream()
			.filter((name) -> !name.equals(Work.METHOD))
			.map((name) -> Map.entry(name, Step.running(null, work.steps.get(name)).at(work.since)));
	}

	/** Of a method that can't read an answer, users have to know that. */
	public static @Nullable String name(Map.Entry<String, Step> step) {
		Step stored = step.getValue();
		if (Work.METHOD.equals(step.getKey())) {
			return stored.unreadable();
		}
		return (stored.kind() == Kind.MESSAGE) ? Names.ofMessage(step.getKey()) : step.getKey();
	}

	public static List<StepStatus> steps(Work work, Map<String, Step> steps) {
		return named(steps).sorted(order(steps)).map((step) -> status(step.getKey(), step.getValue(), work)).toList();
	}

	private static StepStatus status(String name, Step step, Work work) {
		State state = switch (step.phase()) {
			case DONE -> State.DONE;
			case FAILED -> State.FAILED;
			case ABANDONED -> State.CANCELLED;
			case WAITING, DUE -> work.hasEnded() ? State.CANCELLED
					: (step.isRunning() && work.state == State.RUNNING) ? State.RUNNING : State.WAITING;
		};
		boolean ended = state == State.DONE || state == State.FAILED;
		boolean further = step.kind() == Kind.RUN && (step.isDone() || step.isRunning());
		boolean measured = ended && (step.kind() == Kind.RUN || step.millis() > 0);
		return new StepStatus(name, state, step.attempts() + (further ? 1 : 0), Instant.ofEpochMilli(step.time()),
				measured ? Duration.ofMillis(step.millis()) : null, (state != State.CANCELLED) ? step.reason() : null);
	}

	/** Returns the steps that the method has named. */
	private static Stream<Map.Entry<String, Step>> named(Map<String, Step> steps) {
		return steps.entrySet()
			.stream()
			.filter((step) -> !Names.isInternal(step.getKey()) && !Work.METHOD.equals(step.getKey()));
	}

	/** Several steps may end in one millisecond. */
	private static Comparator<Map.Entry<String, Step>> order(Map<String, Step> steps) {
		return Map.Entry
			.<String, Step>comparingByValue(
					Comparator.comparingLong(Step::time).thenComparingInt((step) -> predecessors(step, steps)))
			.thenComparing(Map.Entry::getKey);
	}

	private static int predecessors(Step step, Map<String, Step> steps) {
		int count = 0;
		for (Step one = step; one != null && one.time() == step.time() && count < IN_A_MILLISECOND; count++) {
			one = (one.after() != null) ? steps.get(one.after()) : null;
		}
		return count;
	}

}
