package io.omnipaxos.autoconfigure.operations;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.storage.tool.StorageTool;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkStatus.State;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.Resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Workflows that have left the heap survive each way to copy an application's data. */
@Tag("full")
@Timeout(5 * Patience.SECONDS)
class RestingWorkflowsTests {

	private static final String LARGE = "\"ä\\😀\n" + "x".repeat(10_000);

	/** So many large workflows exceed their share of the heap. */
	private static final int MANY = 40;

	private static final int FEW = 3;

	private static final List<String> queued = new ArrayList<>();

	private static WebEndpointResponse<?> answerToLocal;

	@TempDir
	private static Path directory;

	/** Takes a backup without a snapshot, and then a dump with one. */
	@BeforeAll
	@Timeout(5 * Patience.SECONDS)
	static void runProduction() throws IOException {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		Database production = Database.create();
		try (ConfigurableApplicationContext instance = start(production.settings(), "4MB")) {
			fill(instance.getBean(DurableWork.class), production);
			OmniPaxosNode node = instance.getBean(OmniPaxosNode.class);
			download(node, "true", "endpoint.backup");
			download(node, "partial", "partial.backup");
			answerToLocal = backup(node, "local");
			patiently().untilAsserted(() -> assertThat(snapshot(node, production)).contains("\"queued-0\":{")
				.doesNotContain("\"done-0\":{", "\"asks-0\":{", "\"sleeps-%s\":{".formatted(MANY - 1),
						"\"%s\":{".formatted(queued.get(queued.size() - 1))));
		}
		production.run("pg_dump", "--format=custom", "--file=" + file("dump"));
	}

	private static WebEndpointResponse<?> backup(OmniPaxosNode node, String kind) {
		return new OmniPaxosEndpoint(node, Duration.ofSeconds(1)).change(SecurityContext.NONE, null, null, null, null,
				null, null, null, kind, null);
	}

	private static void download(OmniPaxosNode node, String kind, String name) throws IOException {
		Object answer = backup(node, kind).getBody();
		assertThat(answer).isInstanceOf(Resource.class);
		try (InputStream backup = ((Resource) answer).getInputStream()) {
			Files.copy(backup, Path.of(file(name)));
		}
	}

	private static void fill(DurableWork work, Database production) {
		work.pause("ship").join();
		ids("done", MANY).forEach((id) -> work.start(id, Orders::echo, LARGE).join());
		ids("asks", MANY).forEach((id) -> work.start(id, Orders::ask, LARGE).join());
		ids("sleeps", MANY).forEach((id) -> work.start(id, Orders::sleep, LARGE).join());
		patiently().until(() -> {
			do {
				queued.add("queued-" + queued.size());
				work.start(queued.get(queued.size() - 1), Orders::ship, LARGE).join();
			}
			while (queued.size() < MANY);
			return rows(production, "line like 'backlog%'") >= FEW;
		});
		patiently().until(() -> rows(production, "line like 'resting%' and id like 'asks-%'") >= FEW
				&& rows(production, "line like 'resting%' and id like 'sleeps-%'") >= FEW);
	}

	private static String snapshot(OmniPaxosNode node, Database database) {
		node.logs().forEach((log) -> {
			if (log.name().equals("omnipaxos.work")) {
				log.snapshot(false).join();
			}
		});
		return String.join("", database.jdbc()
			.query("select data from omnipaxos_shared_snapshot join omnipaxos_shared_log using (log_id, snapshot_id)"
					+ " order by byte_offset", (row, n) -> new String(row.getBytes(1), StandardCharsets.ISO_8859_1)));
	}

	@Test
	void theQueriesOfTheManualRun() throws IOException {
		String page = Files.readString(Path.of("../docs/workflows/history.md"))
			.replace("order-17", "done-0")
			.replace("shop", "theatre");
		List<String> statements = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL)
			.matcher(page)
			.results()
			.map((block) -> block.group(1))
			.toList();
		Database copy = restoreDump();

		statements.forEach(copy.jdbc()::execute);

		assertThat(copy.jdbc().queryForMap(statements.get(0))).containsEntry("state", "DONE");
		assertThat(copy.jdbc().queryForMap(statements.get(1))).containsEntry("name", "echo");
		assertThat(copy.jdbc().queryForList("select id from workflow_history", String.class)).contains("done-0");
	}

	@Test
	void aDumpHasThem() throws IOException {
		assertAllFinishOnce(restoreDump().settings());
	}

	@Test
	void aBackupOfTheEndpointBringsThemBackToTheHeap() throws Exception {
		assertThat(tool("restore", file("endpoint.backup"), "file:" + file("restored")))
			.contains("%s finished ones return to the heap".formatted(MANY), "None is left out");

		assertAllFinishOnce(onDisk("restored"));
	}

	@Test
	void aBackupWithoutThemIsOnlyTakenOnRequest() throws Exception {
		assertThat(answerToLocal.getStatus()).isEqualTo(503);
		assertThat(answerToLocal.getBody()).asString().contains("Workflows have left the heap", "partial");
		assertThat(tool("check", file("partial.backup"), "--partial")).contains("is a partial backup");
	}

	@Test
	void aBackupOfTheToolReplacesTheRowsOfADatabase() throws Exception {
		Database copy = restoreDump();
		int rows = rows(copy, "true");
		tool("backup", "database:" + copy.url(), file("tool.backup"));

		tool("restore", file("tool.backup"), "database:" + copy.url(), "--replace");

		assertThat(rows(copy, "true")).isEqualTo(rows);
		assertAllFinishOnce(copy.settings());
	}

	@Test
	void theyMoveToADiskAndBackToTheDatabase() throws Exception {
		Database copy = restoreDump();
		tool("move", "database:" + copy.url(), "file:" + file("moved"));

		tool("move", "file:" + file("moved"), "database:" + copy.url(), "--replace");

		assertThat(rows(copy, "true")).isZero();
		assertAllFinishOnce(copy.settings());
	}

	@Test
	void aCopyForStagingHasNone() throws Exception {
		Database copy = restoreDump();

		tool("staging", "database:" + copy.url(), "--confirm=" + copy.address());

		assertThat(rows(copy, "true")).isZero();
	}

	private static void assertAllFinishOnce(List<String> settings) {
		try (ConfigurableApplicationContext instance = start(settings, "32MB")) {
			DurableWork work = instance.getBean(DurableWork.class);
			assertThat(ids("done", MANY)).allSatisfy((id) -> {
				assertThat(work.start(id, Orders::echo, LARGE).join()).isFalse();
				assertThat(work.result(id, String.class).join()).isEqualTo(LARGE);
			});
			assertThat(ids("sleeps", MANY))
				.allSatisfy((id) -> assertThat(work.status(id).join().orElseThrow().step()).isEqualTo("nap"));

			ids("asks", MANY).forEach((id) -> work.answer(id, "approval", "Ann").join());
			ids("sleeps", MANY).forEach((id) -> work.cancel(id).join());
			work.resume("ship").join();

			Stream.concat(ids("asks", MANY).stream(), queued.stream())
				.forEach((id) -> assertThat(work.result(id, String.class).join()).isEqualTo(LARGE));
			patiently().untilAsserted(() -> assertThat(work.list(State.CANCELLED, MANY).join()).hasSize(MANY));
			assertThat(instance.getBean(Orders.class).calls()).containsSubsequence(queued)
				.containsExactlyInAnyOrderElementsOf(
						Stream.of(queued, ids("asks", MANY), ids("sleeps", MANY)).flatMap(List::stream).toList());
		}
	}

	private static List<String> ids(String kind, int count) {
		return IntStream.range(0, count).mapToObj((n) -> kind + "-" + n).toList();
	}

	private static int rows(Database database, String condition) {
		return database.jdbc()
			.queryForObject("select count(*) from omnipaxos_workflow where " + condition, Integer.class);
	}

	private static Database restoreDump() throws IOException {
		Database copy = Database.create();
		copy.run("pg_restore", "--single-transaction", file("dump"));
		return copy;
	}

	private static List<String> onDisk(String name) {
		return List.of("--spring.main.web-application-type=none", "--omnipaxos.server.pid=1",
				"--omnipaxos.cluster.nodes=1", "--omnipaxos.cluster.name=theatre", "--omnipaxos.storage.type=file",
				"--omnipaxos.storage.file.path=" + file(name));
	}

	private static String file(String name) {
		return directory.resolve(name).toString();
	}

	/** On another thread, because an application in a test ignores its discovery. */
	private static ConfigurableApplicationContext start(List<String> settings, String room) {
		return CompletableFuture
			.supplyAsync(() -> new SpringApplicationBuilder(Shop.class)
				.properties("omnipaxos.state.max-size=" + room, "omnipaxos.work.retention=30d")
				.run(settings.toArray(String[]::new)), (task) -> new Thread(task).start())
			.join();
	}

	/** Runs a command that succeeds, and returns its output. */
	private static String tool(String... arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of(
				Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC",
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), StorageTool.class.getName()));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
		return output;
	}

	/** Other tests run in this JVM, and their threads may throw. */
	private static ConditionFactory patiently() {
		return Awaitility.await().dontCatchUncaughtExceptions().atMost(Patience.LIMIT);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Orders.class)
	static class Shop {

	}

	/** Notes the ID of the workflow at each step that it runs. */
	static class Orders {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		@Durable
		String echo(String text, Steps steps) {
			note("echo", steps);
			return text;
		}

		@Durable
		String ask(String text, Steps steps) {
			note("ask", steps);
			steps.await("approval", String.class);
			note("thank", steps);
			return text;
		}

		@Durable
		String sleep(String text, Steps steps) {
			String id = steps.id();
			note("reserve", steps);
			steps.onCancel("release", (key) -> this.calls.add(id));
			steps.sleep("nap", Duration.ofDays(1));
			return text;
		}

		@Durable(name = "ship", atOnce = 1)
		String ship(String text, Steps steps) {
			note("ship", steps);
			return text;
		}

		private void note(String step, Steps steps) {
			String id = steps.id();
			steps.run(step, (key) -> this.calls.add(id));
		}

		List<String> calls() {
			return this.calls;
		}

	}

}
