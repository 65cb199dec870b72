package io.omnipaxos.autoconfigure.cluster;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogSealedException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A cluster gets other nodes, as described in docs/inside/ending-a-configuration.md: its
 * configuration is ended, and its logs continue in the next.
 */
@Tag("long")
class NextConfigurationTests {

	@TempDir
	private Path directory;

	private TestCluster cluster;

	@BeforeEach
	void startCluster() {
		this.cluster = new TestCluster(this.directory);
		this.cluster.startAll();
		this.cluster.append(1, "by 1");
		this.cluster.append(3, "by 3");
		assertThat(this.cluster.store(2).notes.append(new Note("noted"))).succeedsWithin(TestCluster.PATIENCE);
	}

	@AfterEach
	void stopCluster() {
		this.cluster.close();
	}

	@Test
	void aDeadNodeIsReplacedByANewOne() throws Exception {
		this.cluster.stop(3);

		endConfiguration(1, "1,2,4");
		awaitStopped(1, 2);
		assertThat(this.cluster.log(2).append(new KeyValue("between", 2))).failsWithin(TestCluster.PATIENCE)
			.withThrowableThat()
			.havingCause()
			.isInstanceOf(LogSealedException.class);
		endConfiguration(2, "1,2,4");
		restartIn(2, 1, 2, 4);
		endConfiguration(1, "1,2,4");

		this.cluster.append(4, "by 4");
		this.cluster.append(1, "by 1 again");
		assertHolds(4, "by 1", "by 3", "by 4", "by 1 again");
		assertHolds(2, "by 1", "by 3", "by 4", "by 1 again");
		assertThat(this.cluster.store(4).notes.awaitDecided(2)).succeedsWithin(TestCluster.PATIENCE);
	}

	@Test
	void aMistakeIsToldAndEndsNothing() throws Exception {
		assertRefused(askToEndConfiguration(1, 2, "4,5,6"),
				"None of the current nodes would be in configuration 2 of {4, 5, 6}");
		assertRefused(askToEndConfiguration(1, 2, "1,1"), "A pid is listed twice");
		assertRefused(askToEndConfiguration(1, 2, "1,2 3"), "and not \\\"1,2 3\\\"");
		assertRefused(askToEndConfiguration(1, 1, "1,2"),
				"in configuration 1 of {1, 2, 3}, and the next configuration is number 2");
		assertRefused(askToEndConfiguration(1, 3, "1,2"),
				"in configuration 1 of {1, 2, 3}, and the next configuration is number 2");
		this.cluster.append(1, "goes on");

		endConfiguration(1, "1,2,4");
		HttpResponse<String> other = askToEndConfiguration(2, 2, "1,2,5");
		assertThat(other.statusCode()).isEqualTo(409);
		assertThat(other.body()).contains("has already ended, and continues in configuration 2 of {1, 2, 4}");
	}

	@Test
	void aCallerIsAnsweredWhereNoNodeCanDecideAndNothingEndsLater() {
		this.cluster.stop(2, 3);
		long asked = System.nanoTime();

		assertThat(askToEndConfiguration(1, 2, "1,2,3").statusCode()).isIn(400, 503);
		assertThat(Duration.ofNanos(System.nanoTime() - asked)).isLessThan(Duration.ofSeconds(15));

		this.cluster.start(2);
		this.cluster.append(2, "goes on");
		assertThat(this.cluster.log(1).status().isStopped()).isFalse();
	}

	/** If it was not ended, it can only continue in its previous configuration. */
	@Test
	void aConfigurationThatWasOnlyTypedDecidesNothing() {
		restartIn(2, 1, 2, 3);
		awaitHealth(1, "\"code\":\"configuration-unknown\"");
		HttpResponse<String> asked = askToEndConfiguration(1, 2, "1,2,3");
		assertThat(asked.statusCode()).isEqualTo(409);
		assertThat(asked.body()).contains("no reachable node knows how the previous configuration ended");

		restartIn(1, 1, 2, 3);

		this.cluster.append(2, "by 2");
		assertHolds(1, "by 1", "by 3", "by 2");
	}

	private void restartIn(int configurationId, int... pids) {
		this.cluster.stopAll();
		this.cluster.configure(configurationId, pids);
		this.cluster.startAll();
	}

	private void assertHolds(int pid, String... keys) {
		Awaitility.await()
			.atMost(TestCluster.PATIENCE)
			.untilAsserted(() -> assertThat(
					this.cluster.log(pid).readDecidedSuffix(0).orElseThrow().stream().flatMap((entry) -> {
						boolean isValue = entry instanceof LogEntry.Decided<KeyValue>;
						return isValue ? List.of(((LogEntry.Decided<KeyValue>) entry).value().key()).stream()
								: List.<String>of().stream();
					}))
				.containsExactly(keys));
	}

	private void awaitStopped(int... pids) {
		IntStream.of(pids).forEach((pid) -> awaitHealth(pid, "\"stopped\":true"));
	}

	private void awaitHealth(int pid, String part) {
		Awaitility.await()
			.atMost(TestCluster.PATIENCE)
			.untilAsserted(() -> assertThat(this.cluster.get(pid, "/actuator/health/omniPaxos").body()).contains(part));
	}

	private static void assertRefused(HttpResponse<String> answer, String reason) {
		assertThat(answer.statusCode()).isEqualTo(400);
		assertThat(answer.body()).startsWith("{\"reason\":\"").contains(reason);
	}

	private void endConfiguration(int pid, String nodes) {
		assertThat(askToEndConfiguration(pid, 2, nodes).body())
			.isEqualTo("{\"configurationId\":2,\"nodes\":[%s]}".formatted(nodes));
	}

	private HttpResponse<String> askToEndConfiguration(int pid, int next, String nodes) {
		return this.cluster.post(pid, "/actuator/omnipaxos",
				"{\"configurationId\": %d, \"nodes\": \"%s\"}".formatted(next, nodes));
	}

}
