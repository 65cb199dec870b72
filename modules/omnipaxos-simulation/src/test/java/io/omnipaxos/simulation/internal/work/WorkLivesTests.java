package io.omnipaxos.simulation.internal.work;

import java.time.Duration;
import java.util.function.ObjLongConsumer;

import io.omnipaxos.simulation.Bookings;
import io.omnipaxos.simulation.internal.life.Application;
import io.omnipaxos.simulation.internal.life.Explanation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import static org.assertj.core.api.Assertions.assertThat;

/** Durable methods end, and their steps count once, whatever happens to their nodes. */
@EnabledForJreRange(min = JRE.JAVA_25, disabledReason = "Simulated worlds need a JDK 25 or later")
class WorkLivesTests {

	@Test
	void worksOutliveWhateverHappens() {
		live(Explanation::check, 5);
	}

	@Test
	void worksOutliveWhateverHappensOnADatabase() {
		live(Explanation::checkOnDatabase, 2);
	}

	/**
	 * Starts with the seed {@code omnipaxos.lives.seed}, and runs for
	 * {@code omnipaxos.lives.seconds}.
	 */
	private static void live(ObjLongConsumer<Application<Bookings>> life, long seconds) {
		Application<Bookings> shop = Bookings.application();
		Application<Bookings> working = new Application<>(shop.state(), shop.commands(), shop.rule(), true, null,
				Works::new);
		long end = System.nanoTime() + Duration.ofSeconds(Long.getLong("omnipaxos.lives.seconds", seconds)).toNanos();
		long first = Long.getLong("omnipaxos.lives.seed", 1);
		long seed = first;
		while (System.nanoTime() - end < 0) {
			life.accept(working, seed++);
		}
		assertThat(seed).isGreaterThan(first);
	}

}
