package io.omnipaxos.simulation.internal.life;

import io.omnipaxos.simulation.Holds;
import io.omnipaxos.simulation.Seeds;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Instances that share a database keep all guarantees, as long as it loses nothing. */
class DatabaseLivesTests {

	@Test
	void locksTimeAndEventsHoldWhateverHappens() {
		Seeds.live(2, (seed) -> Explanation.checkOnDatabase(Holds.application(), seed));
	}

	@Test
	void aPlanIsReadBackFromItsText() {
		EventPlan plan = EventPlan.drawOnDatabase(7);

		assertThat(EventPlan.parse(plan.toString())).isEqualTo(plan);
	}

}
