package io.omnipaxos.node.internal.follow;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WatchReadsTests {

	private final WatchReads reads = new WatchReads();

	private final List<Watch> woken = new ArrayList<>();

	private final Watch first = new Watch();

	private final Watch second = new Watch();

	@Test
	void eachReadWakesOneWaitingWatchInTheOrderOfTheirArrival() {
		waitBehindARead(this.first, this.second);
		assertThat(this.woken).containsExactly(this.first);

		assertThat(this.reads.tryRun(this.first, () -> "entries")).isEqualTo("entries");
		this.reads.turnEnded(this.first);
		assertThat(this.woken).containsExactly(this.first, this.second);
	}

	@Test
	void aWokenWatchThatDoesNotReadLeavesItsTurnToTheNext() {
		waitBehindARead(this.first, this.second);
		this.reads.turnEnded(this.first);
		assertThat(this.woken).containsExactly(this.first, this.second);
	}

	@Test
	void aWatchThatHasEndedIsPassedOver() {
		this.reads.tryRun(new Watch(), () -> {
			askInVain(this.first, this.second);
			this.reads.forget(this.first);
			return true;
		});
		assertThat(this.woken).containsExactly(this.second);
	}

	private void waitBehindARead(Watch... watches) {
		this.reads.tryRun(new Watch(), () -> {
			askInVain(watches);
			return true;
		});
	}

	private void askInVain(Watch... watches) {
		for (Watch watch : watches) {
			assertThat(this.reads.tryRun(watch, () -> "entries")).isNull();
		}
	}

	private final class Watch implements Carrier {

		@Override
		public void start() {
		}

		@Override
		public void wake() {
			WatchReadsTests.this.woken.add(this);
		}

		@Override
		public boolean isCaller() {
			return false;
		}

	}

}
