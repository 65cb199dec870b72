package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes a failed run, and searches for a shorter one. */
public final class Explanation {

	/** Limit of the search in real time. */
	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private Explanation() {
	}

	/**
	 * Simulates the run of a seed.
	 * @throws AssertionError if it fails
	 */
	public static <S> void check(Application<S> application, long seed) {
		check(application, EventPlan.draw(seed));
	}

	/**
	 * Simulates the run of a seed, with instances that share a database.
	 * @throws AssertionError if it fails
	 */
	public static <S> void checkOnDatabase(Application<S> application, long seed) {
		check(application, EventPlan.drawOnDatabase(seed));
	}

	/**
	 * Repeats a run that was stored as text.
	 * @param plan events, as printed in the failure message
	 * @throws AssertionError if it fails
	 */
	public static <S> void check(Application<S> application, String plan) {
		check(application, EventPlan.parse(plan));
	}

	private static <S> void check(Application<S> application, EventPlan plan) {
		Life<S> life = new Life<>(application, plan);
		String problem = life.live();
		if (problem != null) {
			EventPlan shorter = shorten(application, plan);
			Life<S> again = new Life<>(application, shorter);
			String shorterProblem = again.live();
			throw new AssertionError("The life of seed %s goes wrong: %s%n%n%s%n%s".formatted(plan.seed(), problem,
					plan, lines(life.chronicle()))
					+ "%n%nWith %s of its %s events it goes wrong, too: %s%n%n%s%n%s".formatted(shorter.events().size(),
							plan.events().size(), shorterProblem, shorter, lines(again.chronicle())));
		}
	}

	private static String lines(List<?> elements) {
		return elements.stream().map((element) -> "    " + element).collect(Collectors.joining(System.lineSeparator()));
	}

	/**
	 * Removes events, many at once and then single ones, as long as the run fails.
	 */
	private static <S> EventPlan shorten(Application<S> application, EventPlan plan) {
		long end = System.nanoTime() + PATIENCE.toNanos();
		EventPlan shortest = plan;
		for (int part = plan.events().size() / 2; part > 0; part /= 2) {
			for (int from = 0; from < shortest.events().size() && System.nanoTime() - end < 0;) {
				List<Event> events = new ArrayList<>(shortest.events());
				events.subList(from, Math.min(from + part, events.size())).clear();
				EventPlan shorter = plan.with(events);
				if (new Life<>(application, shorter).live() != null) {
					shortest = shorter;
				}
				else {
					from += part;
				}
			}
		}
		return shortest;
	}

}
