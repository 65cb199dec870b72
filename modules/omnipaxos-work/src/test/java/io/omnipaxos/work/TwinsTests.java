package io.omnipaxos.work;

import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

/** Seeded histories of {@link Twins}. */
@Tag("full")
@Tag("seeded")
class TwinsTests {

	private static final int SEEDS = Effort.times(20);

	@Test
	void aWorkflowBehavesTheSameInTheHeapAndInTheTable() {
		Map<String, Integer> evicted = new TreeMap<>();
		for (long seed = 0; seed < SEEDS; seed++) {
			assertThatCode(new Twins(seed, evicted)::live).as("seed %s", seed).doesNotThrowAnyException();
		}
		assertThat(evicted).containsKeys("WAITING", "QUEUED", "STUCK", "FAILED", "cancelled", "child", "parent", "key",
				"room");
	}

}
