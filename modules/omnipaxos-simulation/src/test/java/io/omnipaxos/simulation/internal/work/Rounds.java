package io.omnipaxos.simulation.internal.work;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkSchedule;

/**
 * Durable methods that all releases share, with races, deadlines, progress, a key,
 * restarts and a schedule.
 */
final class Rounds {

	private static final int TURN_SECONDS = 20;

	private static final Duration AMPLE = Duration.ofDays(3650);

	private final Consumer<String> wrong;

	/** What must be the same in every run. */
	private final Map<String, Object> decided = new HashMap<>();

	Rounds(Consumer<String> wrong) {
		this.wrong = wrong;
	}

	void addTo(WorkRunner runner) {
		runner.add(this);
		Method turn = Stream.of(Rounds.class.getDeclaredMethods())
			.filter((method) -> method.getName().equals("turn"))
			.findFirst()
			.orElseThrow();
		runner.schedule(Rounds.class, turn,
				new WorkSchedule("often",
						(after) -> Optional
							.of(Instant.ofEpochSecond((after.getEpochSecond() / TURN_SECONDS + 1) * TURN_SECONDS)),
						Duration.ofMinutes(1)));
	}

	/** Ends once it has both messages of its job, one in each round. */
	@Durable(name = "rounds", perKey = 1, key = "job")
	void collect(Round round, Steps steps) {
		steps.deadline(AMPLE);
		String message = steps.within("limit", AMPLE, () -> steps.first("either",
				() -> steps.next("left", String.class), () -> steps.next("right", String.class)));
		decide("The winner of " + round, message);
		steps.publish("last", message);
		if (round.previous().isEmpty()) {
			steps.restart(new Round(round.job(), message));
		}
		if (message.equals(round.previous())) {
			this.wrong.accept("A message has come twice: " + round);
		}
	}

	@Durable(name = "turn")
	void turn(Instant turn, Steps steps) {
		decide("The key of the turn " + turn, steps.run("key", String.class, (key) -> key));
	}

	private void decide(String what, Object value) {
		Object before = this.decided.putIfAbsent(what, value);
		if (before != null && !before.equals(value)) {
			this.wrong.accept("%s was %s, and then %s".formatted(what, before, value));
		}
	}

	record Round(int job, String previous) {
	}

}
