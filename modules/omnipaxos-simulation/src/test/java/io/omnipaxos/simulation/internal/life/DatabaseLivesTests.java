package io.omnipaxos.simulation.internal.life;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import io.omnipaxos.simulation.Holds;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances that share a database keep all guarantees, as long as it loses nothing. */
@EnabledForJreRange(min = JRE.JAVA_25, disabledReason = "Simulated worlds need a JDK 25 or later")
class DatabaseLivesTests {

	/**
	 * Starts with the seed {@code omnipaxos.lives.seed}, and runs for
	 * {@code omnipaxos.lives.seconds}.
	 */
	@Test
	void locksTimeAndEventsHoldWhateverHappens() {
		long end = System.nanoTime() + Duration.ofSeconds(Long.getLong("omnipaxos.lives.seconds", 3)).toNanos();
		long first = Long.getLong("omnipaxos.lives.seed", 1);
		long seed = first;
		while (System.nanoTime() - end < 0) {
			Explanation.checkOnDatabase(Holds.application(), seed++);
		}

		assertThat(seed).isGreaterThan(first);
	}

	@Test
	void aPlanIsReadBackFromItsText() {
		EventPlan plan = EventPlan.drawOnDatabase(7);

		assertThat(EventPlan.parse(plan.toString())).isEqualTo(plan);
	}

}
