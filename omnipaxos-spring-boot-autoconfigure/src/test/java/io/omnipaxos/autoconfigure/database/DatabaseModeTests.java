package io.omnipaxos.autoconfigure.database;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.database.Shop.Seats;
import io.omnipaxos.autoconfigure.database.Shop.Seats.Book;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDatabaseAutoConfiguration;
import io.omnipaxos.core.internal.shared.SharedLog;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.storage.jdbc.JdbcSharedStorage;
import io.omnipaxos.test.internal.DatabaseServer;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Whole applications without a web server, on a real PostgreSQL. */
@Tag("full")
@Timeout(300)
class DatabaseModeTests {

	private static final Duration PATIENCE = Duration.ofSeconds(40);

	private static final AtomicInteger schemas = new AtomicInteger();

	private final List<ConfigurableApplicationContext> instances = new CopyOnWriteArrayList<>();

	private String url;

	private JdbcTemplate jdbc;

	@BeforeEach
	void createSchema() {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		String schema = "shop_" + schemas.incrementAndGet();
		this.url = "%s&currentSchema=%2$s&ApplicationName=%2$s".formatted(Server.URL, schema);
		this.jdbc = new JdbcTemplate(new DriverManagerDataSource(this.url));
		this.jdbc.execute("create schema %s; create table calls (name text)".formatted(schema));
	}

	@AfterEach
	void stop() {
		this.instances.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void instancesShareEverythingAndANewOneHasItAfterAllHaveStopped() {
		CompletableFuture<ConfigurableApplicationContext> starting = begin();
		ConfigurableApplicationContext second = start();
		ConfigurableApplicationContext first = starting.join();

		assertThat(seats(first).submit(new Book("1a")).join()).isTrue();
		assertThat(seats(second).submit(new Book("1a")).join()).isFalse();
		awaitTicket(second, "1a");
		ClusterLock lock = first.getBean(ClusterLocks.class).lock("billing").join();
		assertThat(second.getBean(ClusterLocks.class).tryLock("billing", Duration.ofMinutes(1)).join()).isEmpty();
		second.getBean(DurableWork.class).start("order-1", Shop.Orders::fulfil, "tea").join();
		await().atMost(PATIENCE).until(() -> calls().containsAll(List.of("audit 1a", "pay tea")));
		// A step whose result is not in the log yet would run again.
		await().atMost(PATIENCE)
			.until(() -> second.getBean(DurableWork.class)
				.status("order-1")
				.join()
				.orElseThrow()
				.state() == WorkStatus.State.WAITING);
		lock.close();
		first.close();
		second.close();

		ConfigurableApplicationContext third = start();
		third.getBean(DurableWork.class).answer("order-1", "approval", "Ann").join();
		assertThat(third.getBean(DurableWork.class).result("order-1", String.class).join())
			.isEqualTo("tea approved by Ann");
		assertThat(third.getBean(ClusterLocks.class).lock("billing").join().token()).isGreaterThan(lock.token());
		assertThat(seats(third).submit(new Book("1a")).join()).isFalse();
		assertThat(calls()).containsExactlyInAnyOrder("audit 1a", "pay tea");
		assertThat(this.jdbc.queryForObject("select count(*) from omnipaxos_shared_instance", Integer.class)).isOne();
	}

	@Test
	void anInstanceOutlastsAnOutageAndStopsAtALostHistory() {
		ConfigurableApplicationContext instance = start();
		NodeHealth health = instance.getBean(ProgressWatch.class).health();
		ReplicatedLog<?> log = seats(instance).log();
		await().atMost(PATIENCE).until(health::isUp);
		// A log that has lost all entries is another log, which the projection refuses.
		assertThat(seats(instance).submit(new Book("2b")).join()).isTrue();
		this.jdbc.execute("create table standby as select log_id, batch_position from omnipaxos_shared_batch");

		this.jdbc.execute("alter table omnipaxos_shared_batch rename to away");
		this.jdbc.queryForList("select pg_terminate_backend(pid) from pg_stat_activity"
				+ " where application_name = current_schema() and pid <> pg_backend_pid()");
		CompletableFuture<Boolean> waiting = seats(instance).submit(new Book("1a"));
		awaitCode(health, log, HealthCode.DATABASE_UNAVAILABLE);
		this.jdbc.execute("alter table away rename to omnipaxos_shared_batch");
		assertThat(waiting.join()).isTrue();
		awaitTicket(instance, "1a");

		// Without the lock, a batch that is being written would outlast those before it.
		this.jdbc.execute("""
				begin;
				lock table omnipaxos_shared_batch in exclusive mode;
				delete from omnipaxos_shared_batch where (log_id, batch_position) not in (select * from standby);
				commit""");
		awaitCode(health, log, HealthCode.HISTORY_LOST);
		await().until(() -> instance.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
		instance.close();

		ConfigurableApplicationContext restarted = start();
		awaitCode(restarted.getBean(ProgressWatch.class).health(), seats(restarted).log(), HealthCode.WRITES_LOST);
		assertThat(seats(restarted).submit(new Book("1a")).join()).isTrue();
	}

	@Test
	void aStartThatCannotWorkIsRefusedWithItsRemedy() {
		assertThatThrownBy(() -> start("omnipaxos.storage.jdbc.initialize-schema=embedded"))
			.hasStackTraceContaining("initialize-schema=always")
			.hasStackTraceContaining("schema-shared-postgresql.sql");
		assertThatThrownBy(() -> start("spring.datasource.hikari.maximum-pool-size=2"))
			.hasStackTraceContaining("at least 3 connections");
		try (JdbcSharedStorage other = new JdbcSharedStorage(this.jdbc.getDataSource(), "old-name")) {
			other.createTables();
			other.register(List.of(new SharedLog("seats", 1, null, null)));
		}
		assertThatThrownBy(this::start).hasStackTraceContaining("has the logs of [old-name], and none of 'shop'");
	}

	@Test
	void anApplicationWithoutADataSourceIsToldToAddOne() {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("omnipaxos.cluster.discovery=database").applyTo(context);
		context.register(OmniPaxosDatabaseAutoConfiguration.class, OmniPaxosAutoConfiguration.class);

		assertThatThrownBy(CompletableFuture.runAsync(context::refresh, (task) -> new Thread(task).start())::join)
			.hasStackTraceContaining("needs a single data source");
	}

	private static void awaitCode(NodeHealth health, ReplicatedLog<?> log, HealthCode code) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(health.reason(log)).isNotNull().extracting("code").isEqualTo(code));
	}

	private static void awaitTicket(ConfigurableApplicationContext instance, String seat) {
		await().atMost(PATIENCE)
			.until(() -> "ticketed".equals(seats(instance).read((state) -> state.seats.get(seat)).join()));
	}

	private List<String> calls() {
		return this.jdbc.queryForList("select name from calls", String.class);
	}

	@SuppressWarnings("unchecked")
	private static Replicated<Seats> seats(ConfigurableApplicationContext instance) {
		return (Replicated<Seats>) instance
			.getBeanProvider(ResolvableType.forClassWithGenerics(Replicated.class, Seats.class))
			.getObject();
	}

	private ConfigurableApplicationContext start(String... settings) {
		return begin(settings).join();
	}

	/**
	 * On another thread, because an application in a test ignores its discovery. Returns
	 * once its logging is set up, which all applications in a JVM share.
	 */
	private CompletableFuture<ConfigurableApplicationContext> begin(String... settings) {
		CompletableFuture<Void> logging = new CompletableFuture<>();
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.properties("spring.application.name=shop", "omnipaxos.cluster.discovery=database",
					"omnipaxos.storage.jdbc.initialize-schema=always", "spring.datasource.url=" + this.url,
					"spring.datasource.hikari.maximum-pool-size=5")
			.properties(settings)
			.initializers((context) -> logging.complete(null));
		CompletableFuture<ConfigurableApplicationContext> started = CompletableFuture.supplyAsync(() -> {
			ConfigurableApplicationContext instance = builder.run();
			this.instances.add(instance);
			return instance;
		}, (task) -> new Thread(task).start());
		CompletableFuture.anyOf(logging, started).join();
		return started;
	}

	private static final class Server {

		static final String URL = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();

	}

}
