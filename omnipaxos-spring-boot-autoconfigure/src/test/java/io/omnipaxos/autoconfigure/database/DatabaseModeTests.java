package io.omnipaxos.autoconfigure.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.database.Shop.Seats.Book;
import io.omnipaxos.autoconfigure.internal.ProgressWatch;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDatabaseAutoConfiguration;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus;

import static io.omnipaxos.autoconfigure.database.Instances.seats;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** Whole applications without a web server, on a real PostgreSQL. */
@Tag("full")
@Timeout(300)
class DatabaseModeTests {

	private static final Duration PATIENCE = Duration.ofSeconds(40);

	@RegisterExtension
	private final Instances instances = new Instances();

	@Test
	void instancesShareEverythingAndANewOneHasItAfterAllHaveStopped() {
		CompletableFuture<ConfigurableApplicationContext> starting = this.instances.begin();
		ConfigurableApplicationContext second = this.instances.start();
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

		ConfigurableApplicationContext third = this.instances.start();
		third.getBean(DurableWork.class).answer("order-1", "approval", "Ann").join();
		assertThat(third.getBean(DurableWork.class).result("order-1", String.class).join())
			.isEqualTo("tea approved by Ann");
		assertThat(third.getBean(ClusterLocks.class).lock("billing").join().token()).isGreaterThan(lock.token());
		assertThat(seats(third).submit(new Book("1a")).join()).isFalse();
		assertThat(calls()).containsExactlyInAnyOrder("audit 1a", "pay tea");
		assertThat(
				this.instances.jdbc().queryForObject("select count(*) from omnipaxos_shared_instance", Integer.class))
			.isOne();
	}

	@Test
	void eachInstanceTakesOverAProjectionThatTheOtherLeaves() {
		List<ConfigurableApplicationContext> both = List.of(this.instances.start(), this.instances.start());
		List<String> expected = new ArrayList<>();
		Runnable booking = () -> {
			String seat = "seat-" + expected.size();
			expected.add("audit " + seat);
			seats(both.get(0)).submit(new Book(seat)).join();
			await().atMost(PATIENCE).untilAsserted(() -> assertThat(calls()).hasSameSizeAs(expected));
		};
		for (ConfigurableApplicationContext paused : both) {
			booking.run();
			booking.run();
			assertThat(seats(paused).log().pause("audit")).isTrue();
			booking.run();
			seats(paused).log().resume("audit");
		}

		assertThat(calls()).containsExactlyInAnyOrderElementsOf(expected);
	}

	@Test
	void anInstanceOutlastsAnOutageAndStopsAtALostHistory() {
		ConfigurableApplicationContext instance = this.instances.start();
		NodeHealth health = instance.getBean(ProgressWatch.class).health();
		ReplicatedLog<?> log = seats(instance).log();
		await().atMost(PATIENCE).until(health::isUp);
		// A log that has lost all entries is another log, which the projection refuses.
		assertThat(seats(instance).submit(new Book("2b")).join()).isTrue();
		this.instances.jdbc()
			.execute("create table standby as select log_id, batch_position from omnipaxos_shared_batch");

		this.instances.jdbc().execute("alter table omnipaxos_shared_batch rename to away");
		this.instances.jdbc()
			.queryForList("select pg_terminate_backend(pid) from pg_stat_activity"
					+ " where datname = current_database() and pid <> pg_backend_pid()");
		CompletableFuture<Boolean> waiting = seats(instance).submit(new Book("1a"));
		awaitCode(health, log, HealthCode.DATABASE_UNAVAILABLE);
		this.instances.jdbc().execute("alter table away rename to omnipaxos_shared_batch");
		assertThat(waiting.join()).isTrue();
		awaitTicket(instance, "1a");

		// Without the lock, a batch that is being written would outlast those before it.
		this.instances.jdbc().execute("""
				begin;
				lock table omnipaxos_shared_batch in exclusive mode;
				delete from omnipaxos_shared_batch where (log_id, batch_position) not in (select * from standby);
				commit""");
		awaitCode(health, log, HealthCode.HISTORY_LOST);
		await().until(() -> instance.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
		instance.close();

		ConfigurableApplicationContext restarted = this.instances.start();
		awaitCode(restarted.getBean(ProgressWatch.class).health(), seats(restarted).log(), HealthCode.WRITES_LOST);
		assertThat(seats(restarted).submit(new Book("1a")).join()).isTrue();
	}

	@Test
	void aStartThatCannotWorkIsRefusedWithItsRemedy() {
		assertThatThrownBy(() -> this.instances.start("omnipaxos.storage.jdbc.initialize-schema=embedded"))
			.hasStackTraceContaining("initialize-schema=always")
			.hasStackTraceContaining("schema-shared-postgresql.sql");
		try (JdbcSharedStorage other = new JdbcSharedStorage(this.instances.jdbc().getDataSource(), "old-name")) {
			other.createTables();
			other.register(List.of(new SharedLog("seats", 1, null, null)));
		}
		assertThatThrownBy(this.instances::start)
			.hasStackTraceContaining("has the logs of [old-name], and none of 'shop'");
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
		return this.instances.jdbc().queryForList("select name from calls", String.class);
	}

}
