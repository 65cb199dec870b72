package io.omnipaxos.spring.event;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StandbyTests {

	/** The log is so far ahead that no wait takes time. */
	private final AtomicLong length = new AtomicLong(1000);

	private final Standby standby = new Standby(this.length::get);

	@Test
	void anOvertakenInstanceWaitsOnceForAllEventsThatItKnows() {
		this.standby.setOvertaken(true);

		assertThat(this.standby.waitsFor(5)).isTrue();
		assertThat(this.standby.waitsFor(5)).isFalse();
		assertThat(this.standby.waitsFor(999)).isFalse();
		this.length.set(2000);
		assertThat(this.standby.waitsFor(1000)).isTrue();
	}

	@Test
	void theInstanceThatHasMovedThePositionDoesNotWait() {
		assertThat(this.standby.waitsFor(5)).isFalse();
		this.standby.setOvertaken(true);
		this.standby.setOvertaken(false);
		assertThat(this.standby.waitsFor(6)).isFalse();
	}

}
