package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances without numbers found one cluster, and keep it while they come and go. */
@EnabledForJreRange(min = JRE.JAVA_25, disabledReason = "Simulated worlds need a JDK 25 or later")
@Tag("full")
class PodLivesTests {

	private static final Logger logger = LoggerFactory.getLogger(PodLivesTests.class);

	@Test
	void nothingIsLostWhileInstancesComeAndGo() {
		live(false);
	}

	@Test
	void nothingIsLostOnDisks() {
		live(true);
	}

	/**
	 * Starts with the seed {@code omnipaxos.lives.seed}, and runs for
	 * {@code omnipaxos.lives.seconds}.
	 */
	private static void live(boolean onDisks) {
		long first = Long.getLong("omnipaxos.lives.seed", 1);
		long end = System.nanoTime() + Duration.ofSeconds(Long.getLong("omnipaxos.lives.seconds", 5)).toNanos();
		long seed = first;
		do {
			PodLife life = new PodLife(seed, onDisks);
			String problem = life.live();
			assertThat(problem).as("seed %d:\n%s", seed, String.join("\n", life.chronicle())).isNull();
			seed++;
		}
		while (System.nanoTime() < end);
		logger.warn("{} lives of pods {} from seed {} on", seed - first, onDisks ? "on disks" : "in memory", first);
	}

}
