package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.Servers;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A backlog of queries outside transactions, which wait for a lock of PostgreSQL. */
@Tag("full")
class StepPoolTests {

	private static final int BACKLOG = 60;

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private final long lock = UUID.randomUUID().getLeastSignificantBits();

	private final SingleConnectionDataSource holder = new SingleConnectionDataSource(Servers.postgreSql(), true);

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Timings.TICK)
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final DurableWork work = this.runner.work();

	private final CountDownLatch together = new CountDownLatch(100);

	@BeforeEach
	void start() {
		this.pool.setJdbcUrl(Servers.postgreSql());
		this.jdbc.execute("SELECT 1");
		new JdbcTemplate(this.holder).execute("SELECT pg_advisory_lock(%s)".formatted(this.lock));
		this.runner.add(new Reports());
		this.runner.transactions(new SpringTransactions(
				new StaticListableBeanFactory(Map.of("manager", new JdbcTransactionManager(this.pool))), this.runner));
		this.node.start();
		this.runner.start();
	}

	@AfterEach
	void stop() {
		this.holder.destroy();
		get(this.runner.stop());
		this.node.stop(Duration.ZERO);
		this.pool.close();
	}

	@Test
	void aBacklogLeavesConnectionsToRequestsAndHoldsBackNoStepWithoutOne() {
		List<String> reports = start("report", BACKLOG);
		await().until(() -> connections() >= 7);

		start("gather", (int) this.together.getCount()).forEach(this::awaitResult);

		assertThat(connections()).as("in use, or awaited").isLessThan(BACKLOG / 3);
		this.holder.destroy();
		reports.forEach(this::awaitResult);
	}

	@Test
	void aWaitingStepKeepsItsTimeoutAndCanBeCancelled() {
		start("report", BACKLOG);
		await().until(() -> connections() >= 7);
		List<String> timed = start("timed", 2);
		get(this.work.start("cancelled", "report", 0));

		get(this.work.cancel("cancelled"));

		await().until(() -> get(this.work.status("cancelled")).orElseThrow().state() == State.CANCELLED);
		await().until(() -> get(this.work.count()).get(State.FAILED) == 1);
		this.holder.destroy();
		await().until(() -> get(this.work.count()).get(State.RUNNING) == 0);
		assertThat(timed).extracting((id) -> get(this.work.status(id)).orElseThrow().state())
			.containsExactlyInAnyOrder(State.FAILED, State.DONE);
	}

	private int connections() {
		return this.pool.getHikariPoolMXBean().getActiveConnections()
				+ this.pool.getHikariPoolMXBean().getThreadsAwaitingConnection();
	}

	private List<String> start(String method, int count) {
		List<String> ids = IntStream.range(0, count).mapToObj((number) -> method + number).toList();
		ids.forEach((id) -> get(this.work.start(id, method, 0)));
		return ids;
	}

	private void awaitResult(String id) {
		get(this.work.result(id, Void.class));
	}

	private static <T> T get(CompletableFuture<T> future) {
		assertThat(future).succeedsWithin(Patience.LIMIT);
		return future.join();
	}

	class Reports {

		@Durable(name = "report")
		void report(Integer number, Steps steps) {
			steps.run("query " + steps.id(), (key) -> query());
		}

		@Durable(name = "timed")
		void timed(Integer number, Steps steps) {
			steps.attempts(1).timeout(TIMEOUT).run("query", (key) -> query());
		}

		@Durable(name = "gather")
		void gather(Integer number, Steps steps) {
			steps.run("wait for all others", (key) -> {
				StepPoolTests.this.together.countDown();
				StepPoolTests.this.together.await();
			});
		}

		private void query() {
			StepPoolTests.this.jdbc
				.execute("SELECT pg_advisory_xact_lock_shared(%s)".formatted(StepPoolTests.this.lock));
		}

	}

}
