package io.omnipaxos.work;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** How many places the jobs of a method need. */
class JobPlacesTests {

	private long seconds;

	private final JobPlaces places = new JobPlaces(1, () -> TimeUnit.SECONDS.toNanos(this.seconds));

	@Test
	void aMethodBelowItsRateNeedsEveryPlace() {
		runForTwoSeconds(1, 0);

		assertThat(fill()).isEqualTo(8);
	}

	@Test
	void aMethodAtItsRateNeedsALittleMoreThanItKeptBusy() {
		runForTwoSeconds(3, 5);

		assertThat(fill()).isEqualTo(4);
	}

	@Test
	void aMethodThatOnlyWaitedNeedsOnePlace() {
		runForTwoSeconds(0, 8);

		assertThat(fill()).isOne();
	}

	@Test
	void aMethodWhoseJobsHaveBecomeSlowNeedsItsPlacesAgain() {
		runForTwoSeconds(0, 8);
		runForTwoSeconds(1, 0);

		assertThat(fill()).isEqualTo(8);
	}

	@Test
	void aMethodThatWasIdleIsNoLongerAtItsRate() {
		runForTwoSeconds(0, 8);
		this.seconds += 60;

		assertThat(fill()).isEqualTo(8);
	}

	@Test
	void aMethodClaimsWhatItHasLatelyUsedUpToAnEqualShare() {
		runForTwoSeconds(3, 0);
		assertThat(this.places.claimed(5)).isEqualTo(3);
		assertThat(this.places.claimed(2)).isEqualTo(2);

		this.seconds += 2;

		assertThat(this.places.claimed(5)).isZero();
	}

	private void runForTwoSeconds(int busy, int waiting) {
		for (int job = 0; job < busy + waiting; job++) {
			this.places.setWaiting(take(), job < waiting);
		}
		this.seconds += 2;
		for (int job = 0; job < waiting; job++) {
			this.places.setWaiting(String.valueOf(job), false);
		}
		this.places.release((run) -> true);
	}

	private int fill() {
		while (this.places.taken() < 8 && this.places.needsAnother()) {
			take();
		}
		return this.places.taken();
	}

	private String take() {
		String id = String.valueOf(this.places.taken());
		this.places.take(new Ticket(id, 1, "invoice", 0));
		return id;
	}

}
