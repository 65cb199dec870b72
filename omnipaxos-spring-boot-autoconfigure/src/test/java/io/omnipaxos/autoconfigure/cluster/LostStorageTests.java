package io.omnipaxos.autoconfigure.cluster;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node whose database is deleted while it is stopped returns as another node: the
 * others continue without it, and its operator is told the reason.
 */
@Tag("full")
class LostStorageTests {

	private static final String SECRET = "0123456789".repeat(4);

	@TempDir
	private static Path directory;

	private static TestCluster cluster;

	/** Number of entries that every node has. */
	private long known;

	@BeforeAll
	static void createCluster() {
		cluster = new TestCluster(directory, "--management.endpoint.omnipaxos.access=read-only",
				"--omnipaxos.transport.secret=" + SECRET);
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@BeforeEach
	void stopTheThirdNode() {
		cluster.startAll();
		cluster.append(1, "by 1");
		this.known = cluster.append(3, "by 3") + 1;
		// Every node has connected to the others.
		for (int pid = 1; pid <= 3; pid++) {
			assertThat(cluster.log(pid).awaitDecided(this.known)).succeedsWithin(TestCluster.PATIENCE);
		}
		cluster.stop(3);
	}

	@Test
	void aNodeWithoutItsDatabaseFollowsWithoutAVoteUntilItHasItAgain() throws Exception {
		Path database = directory.resolve("node-3.mv.db");
		Path kept = Files.move(database, directory.resolve("kept"));

		cluster.start(3);

		awaitHealth(3, 200, "\"role\":\"learner\"", "\"code\":\"vote-lost\"");
		cluster.append(1, "without 3");
		cluster.append(3, "by 3, through the leader");
		assertThat(cluster.log(3).awaitDecided(this.known + 2)).succeedsWithin(TestCluster.PATIENCE);

		cluster.stop(3);
		Files.move(kept, database, StandardCopyOption.REPLACE_EXISTING);
		cluster.start(3);
		assertThat(cluster.log(3).awaitDecided(this.known + 2)).succeedsWithin(TestCluster.PATIENCE);
		awaitHealth(3, 200, "\"status\":\"UP\"");
		assertThat(cluster.log(3).status().learner()).isFalse();
	}

	/** H2 opens it as if nothing were missing. */
	@Test
	void aNodeWithAnOlderCopyOfItsDatabaseFollowsWithoutAVoteUntilItIsAddedAgain() throws Exception {
		Path database = directory.resolve("node-3.mv.db");
		Path older = Files.copy(database, directory.resolve("older"));
		cluster.start(3);
		cluster.append(3, "forgotten by 3");
		cluster.stop(3);
		Files.copy(older, database, StandardCopyOption.REPLACE_EXISTING);

		cluster.start(3);

		awaitHealth(3, 200, "\"role\":\"learner\"", "\"code\":\"vote-lost\"");
		assertThat(cluster.log(3).awaitDecided(this.known + 1)).succeedsWithin(TestCluster.PATIENCE);

		assertThat(post(3, "{\"add\": \"3\"}")).isEqualTo(200);
		Awaitility.await().until(() -> !cluster.log(3).status().learner());
		awaitHealth(3, 200, "\"status\":\"UP\"");
	}

	@Test
	void aReadOnlyPeerRestoresTheVoteOfANodeWithoutItsDatabaseAndDoesNothingElse() throws Exception {
		String add = "{\"add\": \"3\"}";
		assertThat(post(1, add)).as("while the node is down").isEqualTo(405);
		Files.delete(directory.resolve("node-3.mv.db"));
		cluster.start(3);
		awaitHealth(3, 200, "\"code\":\"vote-lost\"");
		Awaitility.await().until(() -> !cluster.log(1).status().learners().isEmpty());

		for (String other : List.of("{\"add\": \"2\"}", "{\"add\": \"4\"}", "{\"add\": \"3,4\"}",
				"{\"add\": \"3=http://127.0.0.1:%s\"}".formatted(cluster.port(2)),
				"{\"add\": \"3\", \"remove\": \"2\"}")) {
			assertThat(post(1, other)).as(other).isEqualTo(405);
		}
		assertThat(cluster.post(1, "/actuator/omnipaxos", add).statusCode()).as("without the secret").isEqualTo(403);
		assertThat(post(1, add)).isEqualTo(200);

		Awaitility.await().until(() -> !cluster.log(3).status().learner());
		assertThat(post(1, add)).as("once the node votes").isEqualTo(405);
	}

	private int post(int pid, String json) {
		return cluster
			.send(pid, "/actuator/omnipaxos",
					HttpRequest.newBuilder()
						.headers("Content-Type", "application/json", "OmniPaxos-Secret", SECRET)
						.POST(BodyPublishers.ofString(json)))
			.statusCode();
	}

	private void awaitHealth(int pid, int status, String... parts) {
		Awaitility.await().atMost(TestCluster.PATIENCE).untilAsserted(() -> {
			HttpResponse<String> health = cluster.get(pid, "/actuator/health/omniPaxos");
			assertThat(health.statusCode()).isEqualTo(status);
			assertThat(health.body()).contains(parts);
		});
	}

}
