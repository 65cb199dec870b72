package io.omnipaxos.simulation.internal.work;

import java.util.function.ObjLongConsumer;

import io.omnipaxos.simulation.Bookings;
import io.omnipaxos.simulation.Seeds;
import io.omnipaxos.simulation.internal.life.Application;
import io.omnipaxos.simulation.internal.life.Explanation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/** Durable methods end, and their steps count once, whatever happens to their nodes. */
@EnabledForJreRange(min = JRE.JAVA_25, disabledReason = "Simulated worlds need a JDK 25 or later")
class WorkLivesTests {

	@Test
	void worksOutliveWhateverHappens() {
		live(Explanation::check, 2);
	}

	@Test
	void worksOutliveWhateverHappensOnADatabase() {
		live(Explanation::checkOnDatabase, 2);
	}

	private static void live(ObjLongConsumer<Application<Bookings>> life, int count) {
		Application<Bookings> shop = Bookings.application();
		Application<Bookings> working = new Application<>(shop.state(), shop.commands(), shop.rule(), true, null,
				Works::new);
		Seeds.live(count, (seed) -> life.accept(working, seed));
	}

}
