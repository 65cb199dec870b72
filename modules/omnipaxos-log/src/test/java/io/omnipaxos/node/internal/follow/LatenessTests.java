package io.omnipaxos.node.internal.follow;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LatenessTests {

	@Test
	void aListenerOfAnEmptyLogIsNotLate() {
		Lateness lateness = new Lateness(() -> 0);
		lateness.decided(0);
		assertThat(lateness.late()).isZero();
	}

	@Test
	void aListenerThatStartsAtTheEndOfTheLogIsNotLate() {
		Lateness lateness = new Lateness(() -> 7);
		lateness.decided(7);
		assertThat(lateness.late()).isZero();
	}

	@Test
	void aListenerIsLateUntilItHasTakenWhatIsDecided() {
		AtomicLong taken = new AtomicLong(7);
		Lateness lateness = new Lateness(taken::get);
		lateness.decided(9);
		taken.set(8);
		assertThat(lateness.late()).isGreaterThan(Duration.ZERO);
		taken.set(9);
		assertThat(lateness.late()).isZero();
	}

}
