package io.omnipaxos.autoconfigure.cluster;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** One page on any node, about the whole cluster. */
@Tag("full")
class ConsoleTests {

	private static final String CONSOLE = "/actuator/omnipaxos/console";

	@TempDir
	private static Path directory;

	private static TestCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new TestCluster(directory);
		cluster.startAll();
		cluster.append(1, "first");
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void everyNodeShowsWhatEachOneKnowsOfItself() {
		for (int pid : new int[] { 1, 3 }) {
			await().untilAsserted(() -> {
				String json = get(pid, "/cluster").body();
				assertThat(JsonPath.<List<Integer>>read(json, "$.nodes[*].pid")).containsExactly(1, 2, 3);
				assertThat(JsonPath.<List<Integer>>read(json, "$.nodes[*].report.log.decided"))
					.allMatch((decided) -> decided >= 1)
					.hasSize(3);
				assertThat(JsonPath.<List<Boolean>>read(json,
						"$.nodes[?(@.report.log.role == 'leader')].report.log.quorum"))
					.containsExactly(true);
				assertThat(JsonPath.<List<String>>read(json, "$.nodes[*].report.log.changes[*].cause"))
					.contains("no node led in this configuration before");
			});
		}
	}

	@Test
	void thePageLoadsNothingFromElsewhereAndRunsNoForeignScript() {
		HttpResponse<String> page = get(2, "/");

		assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
			.startsWith("default-src 'none'; script-src 'self';")
			.contains("frame-ancestors 'none'");
		assertThat(page.body()).contains("console.js").doesNotContain("http:", "https:");
		assertThat(get(2, "/console.js").headers().firstValue("Content-Type"))
			.hasValue("text/javascript;charset=UTF-8");
		assertThat(get(2, "/../application.yml").statusCode()).isIn(400, 404);
		assertThat(get(2, "/ConsoleServlet.class").statusCode()).isEqualTo(404);
	}

	/** A proxy may use another path for the node. */
	@Test
	void anAddressWithoutTheLastSlashLeadsToThePage() {
		HttpResponse<String> answer = get(1, "");

		assertThat(answer.statusCode()).isEqualTo(302);
		assertThat(answer.headers().firstValue("Location")).hasValue("console/");
	}

	@Test
	void entriesAreFoundAndStayText() {
		cluster.append(2, "<script>needle</script>");

		await().untilAsserted(
				() -> assertThat(get(1, "/entries?log=keyValue&text=NEEDLE").body()).contains("<script>needle</script>")
					.doesNotContain("first"));
		assertThat(get(1, "/entries?log=keyValue&from=x").statusCode()).isEqualTo(400);
		assertThat(get(1, "/entries?log=none").statusCode()).isEqualTo(404);
	}

	@Test
	void whatIsAskedForOnThePageIsDoneWhereverItHasToBe() {
		for (int pid : new int[] { 2, 3, 1 }) {
			HttpResponse<String> answer = cluster.post(1, CONSOLE + "/operation",
					"{\"operation\":\"lead\",\"log\":\"keyValue\",\"node\":%d}".formatted(pid));
			assertThat(answer.body()).isEqualTo("{\"message\":\"Node %d leads keyValue.\"}".formatted(pid));
			assertThat(cluster.log(pid).isLeader()).isTrue();
			// The previous leader would not run for election while it thinks it leads.
			await().until(() -> IntStream.of(1, 2, 3).filter((node) -> cluster.log(node).isLeader()).count() == 1);
		}
	}

	@Test
	void theEndpointDoesTheSame() {
		assertThat(cluster.post(1, "/actuator/omnipaxos", "{\"drain\":2}").body()).contains("Node 2 leads no log");
		assertThat(cluster.post(1, "/actuator/omnipaxos/keyValue", "{\"operation\":\"lead\",\"node\":2}").body())
			.contains("is drained");
		assertThat(cluster.post(3, "/actuator/omnipaxos", "{\"takeBack\":2}").statusCode()).isEqualTo(200);
		assertThat(cluster.post(3, "/actuator/omnipaxos", "{}").statusCode()).isEqualTo(400);
		assertThat(cluster.post(3, "/actuator/omnipaxos/keyValue", "{\"operation\":\"dance\"}").body())
			.contains("The operation must be 'snapshot', 'trim', 'lead', 'renew', 'reset-time', 'pause', 'resume',"
					+ " 'forget', 'compare', 'rebuild' or 'scrub'");
	}

	@Test
	void theEndpointSaysWhatToSendInsteadOfAList() {
		HttpResponse<String> answer = cluster.post(1, "/actuator/omnipaxos", "{\"add\":[4]}");

		assertThat(answer.statusCode()).isEqualTo(400);
		assertThat(answer.body()).contains("without lists", "\\\"4,5\\\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { "null", "{}", "[]", "\"lead\"", "{\"operation\":null}", "{\"operation\":\"add\"}",
			"{\"operation\":\"remove\"}", "{\"operation\":\"drain\",\"node\":-1}",
			"{\"operation\":\"lead\",\"log\":\"keyValue\",\"node\":-1}" })
	void consoleRefusesInvalidInputWithAReason(String body) {
		HttpResponse<String> answer = cluster.post(1, CONSOLE + "/operation", body);

		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
		assertThat(answer.body()).startsWith("{\"message\":\"").doesNotContain("Exception", "null.");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''        | {"drain":-1}
			''        | {"takeBack":-1}
			''        | {"configurationId":2,"nodes":"0"}
			''        | null
			/keyValue | {"operation":"lead","node":-1}
			""")
	void endpointRefusesInvalidInputWithAReason(String path, String body) {
		HttpResponse<String> answer = cluster.post(1, "/actuator/omnipaxos" + path, body);

		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
		assertThat(answer.body()).contains("\"reason\":\"").doesNotContain("Exception");
	}

	private static HttpResponse<String> get(int pid, String path) {
		return cluster.get(pid, CONSOLE + path);
	}

}
