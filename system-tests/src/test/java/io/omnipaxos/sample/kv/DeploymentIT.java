package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

import io.omnipaxos.sample.network.NameServer;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Pods without numbers or volumes find each other by a DNS server, and come and go while
 * clients use them. Needs Linux and root.
 */
@Tag("long")
class DeploymentIT {

	private static final long SEED = 48;

	private static final int CLIENTS = 6;

	private static final int SOME_WRITES = 50;

	private static final int MANY = 12;

	private static final Duration BETWEEN_KILLS = Duration.ofSeconds(30);

	/** A change of the leader on a busy machine, and two seconds. */
	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

	@BeforeAll
	static void isPossible() {
		assumeThat(NameServer.obstacle()).isEmpty();
	}

	@Test
	void nothingIsLostWhilePodsComeAndGo() throws IOException {
		try (DeploymentPods pods = new DeploymentPods("deployment",
				Map.of("OMNIPAXOS_CLUSTER_FOUNDERS", Integer.toString(MANY)))) {
			pods.scale(MANY);
			KvWorkload workload = new KvWorkload(CLIENTS, pods.service(), SEED);
			try (workload) {
				workload.awaitWrites(SOME_WRITES);
				during("scale to 3", pods, workload, () -> pods.scale(3));
				during("scale to 9", pods, workload, () -> pods.scale(9));
				pods.names().set(NameServer.Mood.TERSE);
				during("scale to 1", pods, workload, () -> pods.scale(1));
				during("scale to 3", pods, workload, () -> pods.scale(3));
				during("rolling update", pods, workload, pods::update);
				for (int kill = 0; kill < Effort.times(2); kill++) {
					pods.names().set(NameServer.Mood.SILENT);
					Pause.of(BETWEEN_KILLS);
					pods.names().set(NameServer.Mood.GOOD);
					during("kill -9", pods, workload, pods::killAny);
				}
			}
			pods.chronicle().note("%s", workload.outcomes());
			LogCheck.check(pods.service().nodes(), workload.history(), 0);
		}
	}

	private static void during(String what, DeploymentPods pods, KvWorkload workload, Runnable change) {
		pods.chronicle().note("%s", what);
		change.run();
		workload.awaitWrites(SOME_WRITES);
		Duration pause = workload.longestPause();
		pods.chronicle().note("%s: clients waited %d ms for a write", what, pause.toMillis());
		assertThat(pause).as(what).isLessThan(LONGEST_PAUSE);
	}

}
