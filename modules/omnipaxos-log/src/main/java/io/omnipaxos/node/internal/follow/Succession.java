package io.omnipaxos.node.internal.follow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The failed subscriptions of one name, and the open ones that continue them. A
 * subscription continues another if it begins at the entry at which that one has failed.
 * <p>
 * Each health check computes it again, so no failure is ever deleted. A failure counts
 * again if its successor ends, and passes nothing on once it is closed.
 *
 * @param failures the failed subscriptions that are not closed
 * @param successors one for each failure that no other has continued, or none at all
 */
record Succession(List<ListenerReport> failures, List<LogSubscription<?>> successors) {

	/**
	 * Finds the successors of some failures.
	 * @param open all subscriptions that have not ended
	 */
	static Succession of(List<ListenerReport> failures, List<? extends LogSubscription<?>> open) {
		List<Long> looseEnds = new ArrayList<>();
		failures.stream()
			.sorted(Comparator.comparingLong(ListenerReport::from).thenComparingLong(ListenerReport::position))
			.forEach((failure) -> {
				continues(failure.from(), looseEnds);
				looseEnds.add(failure.position());
			});
		String name = failures.get(0).status().name();
		List<LogSubscription<?>> successors = new ArrayList<>();
		for (LogSubscription<?> next : open) {
			if (next.name().equals(name) && !next.isClosed() && continues(next.from(), looseEnds)) {
				successors.add(next);
			}
		}
		return new Succession(failures, looseEnds.isEmpty() ? successors : List.of());
	}

	/** Any listener may begin at index 0, so that is no sign of a successor. */
	private static boolean continues(long from, List<Long> looseEnds) {
		return from > 0 && looseEnds.remove(Long.valueOf(from));
	}

	/** Returns whether each of the listeners runs again. */
	boolean isComplete() {
		return !this.successors.isEmpty();
	}

	/**
	 * Returns the successors that have taken over the node's state.
	 * @param replayEnd length of the log at the start of the application
	 */
	List<LogSubscription<?>> ofState(long replayEnd) {
		if (this.failures.stream().noneMatch((failure) -> failure.isState(replayEnd))) {
			return List.of();
		}
		boolean declared = this.failures.stream().anyMatch(ListenerReport::declaredState);
		return this.successors.stream().filter((next) -> declared || !next.report().isWaiting()).toList();
	}

}
