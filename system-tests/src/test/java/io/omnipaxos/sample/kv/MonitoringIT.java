package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * The dashboard and the alert rules work with a real cluster and a real Prometheus: every
 * expression has a result, and a killed node is detected.
 */
@Tag("long")
class MonitoringIT {

	private static final Path MONITORING = Path.of("../deploy/monitoring").toAbsolutePath().normalize();

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private static final int HALF_AN_HOUR = 30 * 60;

	private static final JsonMapper JSON = new JsonMapper();

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	@TempDir
	private static Path directory;

	private static SampleCluster cluster;

	private static Process prometheus;

	private static int port;

	@BeforeAll
	static void start() throws IOException {
		assumeThat(installed("prometheus")).as("Prometheus is not installed (Debian: apt install prometheus)").isTrue();
		cluster = SampleCluster.started("monitoring");
		port = FreePorts.take();
		String targets = cluster.nodes()
			.stream()
			.map((node) -> "'127.0.0.1:%d'".formatted(node.port()))
			.collect(Collectors.joining(", "));
		Files.copy(MONITORING.resolve("alerts.yml"), directory.resolve("alerts.yml"));
		String config = Files.readString(MONITORING.resolve("prometheus.yml"))
			.replaceAll("targets: \\[.*]", "targets: [" + targets + "]");
		prometheus = new ProcessBuilder("prometheus",
				"--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), config),
				"--storage.tsdb.path=" + directory.resolve("data"), "--web.listen-address=127.0.0.1:" + port)
			.redirectErrorStream(true)
			.redirectOutput(directory.resolve("prometheus.log").toFile())
			.start();
	}

	@AfterAll
	static void stop() {
		if (prometheus != null) {
			prometheus.destroyForcibly();
		}
		if (cluster != null) {
			cluster.close();
		}
	}

	private static boolean installed(String program) {
		return Stream.of(System.getenv("PATH").split(":"))
			.anyMatch((folder) -> Files.isExecutable(Path.of(folder, program)));
	}

	@Test
	void everyExpressionFindsSomethingAndKilledNodesAreNoticed() throws IOException {
		KvClient client = cluster.node(1).client();
		for (int i = 0; i < 50; i++) {
			client.put("key", i);
		}

		for (JsonNode target : targets().toList()) {
			await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
				client.put("key", 0);
				assertThat(query(target)).as(target.toString()).isNotEmpty();
			});
		}
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(rules())
				.hasSize(Files.readString(MONITORING.resolve("alerts.yml")).split("- alert: ", -1).length - 1)
				// The disk of this machine may really be almost full.
				.filteredOn((rule) -> !rule.get("name").asString().equals("OmniPaxosDiskFillsUp"))
				.allSatisfy((rule) -> {
					assertThat(rule.get("health").asString()).as(rule.toString()).isEqualTo("ok");
					assertThat(rule.get("state").asString()).as(rule.toString()).isEqualTo("inactive");
				}));

		cluster.node(3).kill();

		await().atMost(PATIENCE)
			.untilAsserted(
					() -> assertThat(rules()).filteredOn((rule) -> !rule.get("state").asString().equals("inactive"))
						.extracting((rule) -> rule.get("name").asString())
						.contains("OmniPaxosNodeDown", "OmniPaxosPeerUnreachable"));

		cluster.node(1).kill();
		cluster.node(2).kill();

		await().atMost(PATIENCE).until(() -> firing().contains("OmniPaxosDoesNotServe"));
		assertThat(query(targets().findFirst().orElseThrow())).as("what 'Serves' shows").isEmpty();
	}

	/** If a rule is evaluated less often, its alert comes later than documented. */
	@Test
	void rulesAreEvaluatedAsOftenAsTheyNeed() {
		await().atMost(PATIENCE)
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(get("rules").get("data").get("groups")).isNotEmpty()
				.allSatisfy((group) -> assertThat(group.get("interval").asDouble()).isLessThanOrEqualTo(5)));
	}

	private static List<String> firing() {
		return rules().stream()
			.filter((rule) -> rule.get("state").asString().equals("firing"))
			.map((rule) -> rule.get("name").asString())
			.toList();
	}

	private static Stream<JsonNode> targets() throws IOException {
		return JSON.readTree(Files.readString(MONITORING.resolve("dashboard.json")))
			.get("panels")
			.valueStream()
			.flatMap((panel) -> panel.get("targets").valueStream());
	}

	/** Queries the last half hour, like Grafana, unless a target is about the present. */
	private static List<JsonNode> query(JsonNode target) {
		String query = "query="
				+ URLEncoder.encode(target.get("expr").asString().replace("$log", ".*"), StandardCharsets.UTF_8);
		long now = Instant.now().getEpochSecond();
		JsonNode answer = target.path("instant").asBoolean(false) ? get("query?" + query)
				: get("query_range?step=5&start=%s&end=%s&%s".formatted(now - HALF_AN_HOUR, now, query));
		return answer.get("data").get("result").valueStream().toList();
	}

	private static List<JsonNode> rules() {
		return get("rules").get("data")
			.get("groups")
			.valueStream()
			.flatMap((group) -> group.get("rules").valueStream())
			.toList();
	}

	private static JsonNode get(String path) {
		URI uri = URI.create("http://127.0.0.1:%d/api/v1/%s".formatted(port, path));
		return HTTP.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
			.thenApply((response) -> JSON.readTree(response.body()))
			.join();
	}

}
