package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EventPlanTests {

	@Test
	void isReadAsItIsPrinted() {
		for (long seed = 1; seed <= 20; seed++) {
			EventPlan plan = EventPlan.draw(seed);
			assertThat(EventPlan.parse("# A comment\n" + plan)).isEqualTo(plan);
		}
	}

	/** So all pairs are simulated within a few minutes. */
	@Test
	void someThreeHundredLivesHaveAllPairsWithWorkOfOperators() {
		Set<List<Deed>> planned = new TreeSet<>((one, other) -> one.toString().compareTo(other.toString()));
		for (long seed = 1000; seed < 1288; seed++) {
			for (List<Event> act : EventPlan.draw(seed).acts()) {
				act.forEach((first) -> act.forEach((second) -> planned.add(List.of(first.deed(), second.deed()))));
			}
		}

		List<Deed> deeds = planned.stream().map((pair) -> pair.get(0)).distinct().toList();
		List<List<Deed>> missing = new ArrayList<>();
		deeds.stream()
			.filter(Deed::isWork)
			.forEach((work) -> deeds.forEach((other) -> missing.add(List.of(work, other))));
		missing.removeAll(planned);
		assertThat(missing).isEmpty();
	}

}
