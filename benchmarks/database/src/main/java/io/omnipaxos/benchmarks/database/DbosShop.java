package io.omnipaxos.benchmarks.database;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.ListWorkflowsInput;
import dev.dbos.transact.workflow.Queue;
import dev.dbos.transact.workflow.Workflow;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An instance of the benchmark {@code capacity table} on DBOS, which answers as the class
 * {@code Probes} does there. It is in this module, so that the ordinary build needs no
 * DBOS.
 */
@RestController
@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, TomcatServletWebServerAutoConfiguration.class,
		DispatcherServletAutoConfiguration.class, WebMvcAutoConfiguration.class })
class DbosShop {

	/** Each holds one of the threads of DBOS while it waits. */
	private static final int SAMPLES = 25;

	private static final Duration MONTH = Duration.ofDays(30);

	private static final Executor CALLERS = Executors.newFixedThreadPool(8);

	private final DBOS dbos;

	private final Orders orders;

	private final JdbcClient jdbc;

	DbosShop(DataSource pool) {
		this.jdbc = JdbcClient.create(pool);
		this.dbos = new DBOS(DBOSConfig.defaults("shop")
			.withDataSource(pool)
			.withAppVersion("1")
			.withExecutorId(UUID.randomUUID().toString()));
		this.orders = this.dbos.registerProxy(Orders.class, new DurableOrders(this.dbos));
		this.dbos.registerQueue(new Queue("backlog").withRateLimit(1, Duration.ofSeconds(1)));
		this.dbos.launch();
	}

	public static void main(String[] arguments) {
		SpringApplication.run(DbosShop.class, arguments);
	}

	@GetMapping("/actuator/health/*")
	String health() {
		return "UP";
	}

	@PostMapping("/start")
	void start(String kind, int from, int count) {
		IntStream.range(from, from + count)
			.mapToObj((number) -> CompletableFuture.runAsync(() -> startOne(kind, number), CALLERS))
			.toList()
			.forEach(CompletableFuture::join);
	}

	private void startOne(String kind, int number) {
		byte[] bytes = new byte[Integer.getInteger("characters") * 3 / 4];
		new Random(number).nextBytes(bytes);
		StartWorkflowOptions options = new StartWorkflowOptions(kind + "-" + number);
		this.dbos.startWorkflow(() -> this.orders.run(kind, Base64.getUrlEncoder().encodeToString(bytes)),
				kind.equals("BACKLOG") ? options.withQueue("backlog") : options);
	}

	@PostMapping("/settled")
	long settled() {
		return number("SELECT (count(*) < 10)::int FROM dbos.workflow_status WHERE status = 'PENDING'"
				+ " AND workflow_uuid NOT IN (SELECT workflow_uuid FROM dbos.operation_outputs)");
	}

	@PostMapping("/await")
	void await(int from) {
		start("APPROVAL", from, SAMPLES);
	}

	@PostMapping("/answer")
	long answer(int from) {
		return median((sample) -> {
			String id = "APPROVAL-" + (from + sample);
			Instant sent = Instant.now();
			this.dbos.send(id, true, "approval");
			// DBOS would poll for the result only once a second.
			String reached = this.dbos.<String>getEvent(id, "reached", MONTH).orElseThrow();
			return Duration.between(sent, Instant.parse(reached)).toNanos();
		});
	}

	@PostMapping("/page")
	long page() {
		return median((sample) -> {
			long begun = System.nanoTime();
			this.dbos.listWorkflows(new ListWorkflowsInput().withSortDesc(true).withLimit(50));
			return System.nanoTime() - begun;
		});
	}

	private static long median(IntToLongFunction time) {
		return IntStream.range(0, SAMPLES).mapToLong(time).sorted().toArray()[SAMPLES / 2];
	}

	@PostMapping("/known")
	int known(String id) {
		return this.dbos.getWorkflowStatus(id).isPresent() ? 1 : 0;
	}

	@PostMapping("/count")
	long count(String kind) {
		return number("SELECT count(*) FROM dbos.workflow_status WHERE workflow_uuid LIKE ? AND status <> 'ERROR'",
				kind + "-%");
	}

	@PostMapping("/stored")
	long stored() {
		return number("SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables");
	}

	private long number(String query, Object... parameters) {
		return this.jdbc.sql(query).params(parameters).query(Long.class).single();
	}

	@PostMapping("/heap")
	long heap() {
		ManagementFactory.getMemoryMXBean().gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	/** DBOS calls workflows through a public interface. */
	public interface Orders {

		String run(String kind, String value);

	}

	public record DurableOrders(DBOS dbos) implements Orders {

		@Override
		@Workflow(name = "run")
		public String run(String kind, String value) {
			if (kind.equals("APPROVAL")) {
				this.dbos.recv("approval", MONTH);
				this.dbos.setEvent("reached", this.dbos.runStep(() -> Instant.now().toString(), "ship"));
			}
			return value;
		}

	}

}
