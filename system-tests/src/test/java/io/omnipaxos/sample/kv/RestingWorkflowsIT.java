package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.omnipaxos.sample.faults.RestingApplication;
import io.omnipaxos.test.FreePorts;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Processes and their PostgreSQL fail while workflows move between the heap and the
 * table. Orders wait for an answer, and mails wait in a backlog.
 */
@Tag("faults")
@EnabledIf("io.omnipaxos.test.internal.DatabaseServer#hasPostgreSql")
class RestingWorkflowsIT {

	private static final Path CLASSES = Path.of("target/test-classes").toAbsolutePath();

	/** So many orders are more than a quarter of the room, at which they would leave. */
	private static final int EARLY = 250;

	private static final String ROWS = "select from omnipaxos_workflow where ";

	private final Path directory = SampleCluster.emptyDirectory("resting-workflows");

	private final Path steps = this.directory.resolve("steps.txt");

	private final PostgreSql database = new PostgreSql(this.directory);

	private final List<SampleNode> instances = new ArrayList<>();

	private final AtomicInteger orders = new AtomicInteger(EARLY);

	private volatile KvClient client;

	private volatile boolean over;

	@AfterEach
	void close() {
		this.over = true;
		this.instances.forEach(SampleNode::close);
		this.database.close();
	}

	@Test
	void nothingIsLostOrStartedTwice() throws IOException {
		SampleNode previous = start(UnpackedSample.previous(CLASSES, RestingApplication.class.getName()));
		KvClient ofPrevious = this.client;
		IntStream.range(0, EARLY).forEach((number) -> start("order", number));
		SampleNode killed = start(today());
		SampleNode frozen = start(today());
		assertThat(ofPrevious.post("start?method=order&number=0").ok().body().booleanValue()).isFalse();
		previous.stop(Duration.ofMinutes(1));

		operate("pause");
		slowDownMoves();
		CompletableFuture<Void> customers = CompletableFuture.runAsync(this::order);
		patiently().until(() -> this.database.holds(ROWS + "line like 'backlog%'"));
		awaitMove();
		killed.kill();

		start(today());
		awaitMove();
		frozen.pause();
		awaitLaterRow();
		frozen.resume();

		this.database.addStandby(true);
		operate("resume");
		awaitMove();
		this.database.cutOffStandby();
		this.database.awaitUnconfirmedAppend();
		this.database.failOver();
		awaitLaterRow();

		this.over = true;
		customers.join();
		check();
	}

	private static List<String> today() {
		List<String> command = UnpackedSample.program(CLASSES, RestingApplication.class.getName());
		return command.subList(SampleNode.JAVA.size(), command.size());
	}

	/** The youngest instance gets the calls, and the oldest one moves the workflows. */
	private SampleNode start(List<String> program) {
		int port = FreePorts.take();
		SampleNode instance = new SampleNode(SampleNode.Site.here(port),
				this.directory.resolve("instance-%d.log".formatted(this.instances.size())), program,
				List.of("--spring.config.name=none", "--spring.application.name=shop", "--server.address=127.0.0.1",
						"--server.port=" + port, "--spring.datasource.url=" + this.database.url(),
						"--spring.datasource.username=postgres", "--omnipaxos.cluster.discovery=database",
						"--omnipaxos.storage.jdbc.initialize-schema=always", "--omnipaxos.state.max-size=16MB",
						"--management.endpoints.web.exposure.include=*",
						"--management.endpoint.omnipaxoswork.access=unrestricted", "--steps.file=" + this.steps));
		this.instances.add(instance);
		instance.start();
		instance.awaitHealthy();
		this.client = instance.client();
		return instance;
	}

	/** A fault then finds the writer between its copy of a workflow and the eviction. */
	private void slowDownMoves() {
		this.database.holds("""
				create function linger() returns trigger language plpgsql
				as 'begin perform pg_sleep(0.1); return null; end';
				create trigger linger after insert on omnipaxos_workflow execute function linger()""");
	}

	private void awaitMove() {
		patiently().until(() -> this.database.holds("select from pg_stat_activity where wait_event = 'PgSleep'"
				+ " and query like 'insert into omnipaxos_workflow%'"));
	}

	private void awaitLaterRow() {
		String later = ROWS + "split_part(id, '-', 2)::int > " + (this.orders.get() + 20);
		patiently().ignoreExceptions().until(() -> this.database.holds(later));
	}

	private void order() {
		while (!this.over) {
			int number = this.orders.getAndIncrement();
			start("order", number);
			start("mail", number);
			answer(number - EARLY);
			assertThat(start("order", number / 2)).as("a second start of order %s", number / 2).isFalse();
			Pause.of(Duration.ofMillis(50));
		}
	}

	private void check() throws IOException {
		int all = this.orders.get();
		this.database.holds("drop trigger linger on omnipaxos_workflow");
		IntStream.range(all - EARLY, all).forEach(this::answer);
		patiently().until(() -> this.database
			.holds(ROWS + "state = 'DONE' and (method = 'mail' or id = 'order-' || outcome) having count(*) = "
					+ (2 * all - EARLY)));
		List<String> started = Files.readAllLines(this.steps)
			.stream()
			.distinct()
			.map((line) -> line.substring(0, line.indexOf(' ')))
			.toList();
		assertThat(started).doesNotHaveDuplicates().hasSize(2 * all - EARLY);
		assertThat(started).filteredOn((id) -> id.startsWith("mail"))
			.isEqualTo(IntStream.range(EARLY, all).mapToObj("mail-%s"::formatted).toList());
	}

	private void operate(String operation) {
		patiently().ignoreExceptions()
			.until(() -> this.client.operate("actuator/omnipaxoswork",
					Map.of("operation", operation, "method", "mail")), KvClient.Answer::isOk);
	}

	private boolean start(String method, int number) {
		return call("start?method=%s&number=%s".formatted(method, number));
	}

	private void answer(int number) {
		assertThat(call("answer?number=" + number)).as("the answer to order %s", number).isTrue();
	}

	private boolean call(String path) {
		return patiently().ignoreExceptions()
			.until(() -> this.client.post(path), KvClient.Answer::isOk)
			.body()
			.booleanValue();
	}

	private static ConditionFactory patiently() {
		return Awaitility.await()
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(50))
			.atMost(Duration.ofMinutes(2));
	}

}
