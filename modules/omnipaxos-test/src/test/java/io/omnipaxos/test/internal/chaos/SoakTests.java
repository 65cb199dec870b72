package io.omnipaxos.test.internal.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs new seeds for a minute, multiplied by the {@link Effort}.
 */
@Tag("long")
class SoakTests {

	@Test
	void everyFreshSeedHolds() {
		Duration time = Effort.seconds(60);
		Instant start = Instant.now();
		long first = System.currentTimeMillis();
		long seed = first;
		long steps = 0;
		while (Duration.between(start, Instant.now()).compareTo(time) < 0) {
			steps += new RandomRun(seed++, Profile.ALL, 0).runOrExplain().steps();
		}

		double seconds = time.toMillis() / 1000.0;
		System.out.printf(Locale.ROOT, "%d seeds from %d on, %.0f seeds and %.0f steps a second%n", seed - first, first,
				(seed - first) / seconds, steps / seconds);
		assertThat(steps).isPositive();
	}

}
