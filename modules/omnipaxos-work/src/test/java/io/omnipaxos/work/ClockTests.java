package io.omnipaxos.work;

import java.time.Duration;

import io.omnipaxos.work.WorkStatus.State;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;

/** Works that wait while the clocks of all nodes are set back. */
@Tag("full")
class ClockTests {

	/** The second wait of the method was scheduled by the wrong time. */
	@Test
	void worksContinueOnceTheTimeIsReset() {
		try (WorkCluster cluster = new WorkCluster(new Waits())) {
			cluster.pass(Duration.ofDays(1));
			DurableWork work = cluster.work(0);
			answer(work.start("nap", Waits::twice, "x"));
			Awaitility.await().until(() -> answer(work.status("nap")).orElseThrow().state() != State.RUNNING);
			cluster.pass(Duration.ofDays(-1));
			cluster.resetTime();
			assertThat(answer(work.result("nap", String.class))).isEqualTo("x");
		}
	}

	/** Waits for two times together. */
	static class Waits {

		@Durable
		String twice(String argument, Steps steps) {
			steps.all(() -> steps.sleep("short", Duration.ofSeconds(2)),
					() -> steps.sleep("long", Duration.ofSeconds(3)));
			return argument;
		}

	}

}
