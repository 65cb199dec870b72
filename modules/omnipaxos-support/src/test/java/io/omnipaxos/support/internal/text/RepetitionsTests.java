package io.omnipaxos.support.internal.text;

import java.time.Duration;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RepetitionsTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private long seconds;

	private final Repetitions repetitions = new Repetitions(() -> Duration.ofSeconds(this.seconds).toNanos());

	@Test
	void aThingIsSaidOnceAMinuteForEachPeer() {
		assertThat(this.repetitions.isDue(ONE, "a")).isTrue();
		assertThat(this.repetitions.isDue(ONE, "b")).isTrue();
		assertThat(this.repetitions.isDue(TWO, "a")).isTrue();
		this.seconds = 59;
		assertThat(this.repetitions.isDue(ONE, "a")).isFalse();
		this.seconds = 60;
		assertThat(this.repetitions.isDue(ONE, "a")).isTrue();
		assertThat(this.repetitions.isDue(ONE, "a")).isFalse();
	}

	@Test
	void aPeerWithEverNewWordsFillsNoLog() {
		int said = 0;
		for (int word = 0; word < 1_000; word++) {
			said += this.repetitions.isDue(ONE, "word " + word) ? 1 : 0;
		}
		assertThat(said).isEqualTo(8);
		assertThat(this.repetitions.isDue(TWO, "word")).isTrue();
	}

}
