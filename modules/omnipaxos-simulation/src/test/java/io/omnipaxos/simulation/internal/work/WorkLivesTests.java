package io.omnipaxos.simulation.internal.work;

import java.util.function.ObjLongConsumer;

import io.omnipaxos.simulation.Bookings;
import io.omnipaxos.simulation.Seeds;
import io.omnipaxos.simulation.internal.life.Application;
import io.omnipaxos.simulation.internal.life.Explanation;
import org.junit.jupiter.api.Test;

/** Durable methods end, and their steps count once, whatever happens to their nodes. */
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
