package io.omnipaxos.autoconfigure.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import io.omnipaxos.autoconfigure.cluster.KeyValueApplication.Store;
import io.omnipaxos.core.LogEntry;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three applications in one process, with real web servers and databases, agree on their
 * logs, and any one of them may be missing.
 */
@Tag("full")
class ClusterTests {

	private static TestCluster cluster;

	@BeforeAll
	static void createCluster(@TempDir Path directory) {
		cluster = new TestCluster(directory, "--logging.level.org.springframework.context.support=info");
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@BeforeEach
	void startNodesThatAreMissing() {
		cluster.startAll();
	}

	@Test
	void whatIsAppendedOnAnyNodeIsReadOnEveryNode() {
		long from = cluster.append(1, "k1");
		cluster.append(2, "k2");
		cluster.append(3, "k3");
		for (int pid = 1; pid <= 3; pid++) {
			assertThat(keys(pid, from, 3)).containsExactly("k1", "k2", "k3");
		}
	}

	@Test
	void thereAreTwoLogsAndBothTellWhoLeads() {
		assertThat(cluster.store(1).notes.append(new Note("a"))).succeedsWithin(TestCluster.PATIENCE);
		for (int pid = 1; pid <= 3; pid++) {
			Store store = cluster.store(pid);
			patiently().untilAsserted(() -> assertThat(store.leaders).extracting("log").contains("keyValue", "notes"));
		}
	}

	@Test
	void aNodeThatWasAwayHasEverythingWhenItIsBack() {
		long from = cluster.append(1, "before");

		cluster.stop(3);
		cluster.append(1, "while away");
		cluster.append(2, "while away too");

		cluster.start(3);
		assertThat(keys(3, from, 3)).containsExactly("before", "while away", "while away too");
		cluster.append(3, "back");
		assertThat(keys(1, from, 4)).endsWith("back");
	}

	@Test
	void aLeaderThatStopsHandsOverFirst() {
		long from = cluster.append(1, "before");
		int leader = cluster.log(1).leader().map((known) -> (int) known.value()).orElseThrow();
		int follower = (leader == 1) ? 2 : 1;

		cluster.stop(leader);

		// Only the successor is certain to know of it already.
		assertThat(
				Stream.of(1, 2, 3).filter((pid) -> pid != leader).flatMap((pid) -> cluster.log(pid).leader().stream()))
			.anyMatch((next) -> next.value() != leader);
		cluster.append(follower, "after");
		assertThat(keys(follower, from, 2)).containsExactly("before", "after");
	}

	/**
	 * A stopped application is not closed: tests do this, and an application may do it to
	 * itself.
	 */
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void anApplicationThatWasOnlyStoppedGoesOnWhenItIsStartedAgain(CapturedOutput output) {
		long from = cluster.append(1, "before");
		ConfigurableApplicationContext application = cluster.context(1);

		application.stop();
		assertThat(output).as("the web server waits for no stream, as it does for a request")
			.doesNotContain("still running after timeout");
		cluster.append(2, "meanwhile");
		application.start();

		assertThat(keys(1, from, 2)).containsExactly("before", "meanwhile");
		cluster.append(1, "after");
		assertThat(keys(3, from, 3)).endsWith("after");
		patiently().untilAsserted(() -> assertThat(cluster.get(1, "/actuator/health").statusCode()).isEqualTo(200));
	}

	@Test
	void everythingIsThereWhenAllHaveBeenAway() {
		long from = cluster.append(1, "before");

		Stream.of(1, 2, 3).forEach(cluster::stop);
		cluster.startAll();

		assertThat(keys(2, from, 1)).containsExactly("before");
		cluster.append(2, "after");
		assertThat(keys(3, from, 2)).containsExactly("before", "after");
	}

	@Test
	void operatorsSeeWhetherTheClusterCanDecide() {
		cluster.append(1, "a");
		patiently().untilAsserted(() -> assertThat(cluster.get(1, "/actuator/health").statusCode()).isEqualTo(200));
		patiently()
			.untilAsserted(() -> assertThat(cluster.get(1, "/actuator/omnipaxos").body()).contains("\"cluster\":\"kv\"",
					"\"keyValue\":{", "\"notes\":{", "\"decidedIndex\":", "\"connected\":true", "\"heard\":true"));
		assertThat(cluster.get(1, "/actuator/metrics/omnipaxos.decided?tag=log:keyValue").body()).contains("\"COUNT\"");

		cluster.stop(2, 3);

		patiently().untilAsserted(() -> assertThat(cluster.get(1, "/actuator/health").statusCode()).isEqualTo(503));
		assertThat(cluster.get(1, "/actuator/omnipaxos").body()).contains("\"quorumConnected\":false");
	}

	/** Nodes report their progress to each other only from time to time. */
	@Test
	void noNodeSaysThatAnotherLacksWhatItHas() {
		for (int i = 0; i < 5; i++) {
			long end = cluster.append(1, "k" + i) + 1;
			for (int pid = 1; pid <= 3; pid++) {
				assertThat(cluster.log(pid).awaitDecided(end)).succeedsWithin(TestCluster.PATIENCE);
			}
			for (int pid = 1; pid <= 3; pid++) {
				String json = cluster.get(pid, "/actuator/omnipaxos/keyValue").body();
				if (!JsonPath.<String>read(json, "$.role").equals("leader")) {
					assertThat(JsonPath.<List<Integer>>read(json, "$.peers[*].lag")).allMatch((lag) -> lag == 0);
					// A node's information about itself may also be up to a tick old.
					int own = JsonPath.read(json, "$.decidedIndex");
					assertThat(JsonPath.<List<Integer>>read(json, "$.peers[*].decidedIndex"))
						.allMatch((decided) -> decided >= own);
				}
			}
		}
		for (int pid = 1; pid <= 3; pid++) {
			int asked = pid;
			patiently().untilAsserted(() -> assertThat(JsonPath
				.<List<Integer>>read(cluster.get(asked, "/actuator/omnipaxos/keyValue").body(), "$.peers[*].lag"))
				.containsExactly(0, 0));
		}
	}

	private List<String> keys(int pid, long from, int count) {
		assertThat(cluster.log(pid).awaitDecided(from + count)).succeedsWithin(TestCluster.PATIENCE);
		return cluster.log(pid)
			.read(from, from + count)
			.orElseThrow()
			.stream()
			.map((entry) -> ((LogEntry.Decided<KeyValue>) entry).value().key())
			.toList();
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().atMost(TestCluster.PATIENCE);
	}

}
