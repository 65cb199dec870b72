package io.omnipaxos.spring.internal.work;

import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.Servers;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static io.omnipaxos.spring.internal.work.SpringTransactionsTests.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
class VirtualThreadTimeoutTests {

	private static final String BLOCKED = "SELECT pg_advisory_xact_lock(4711)";

	private static final int POOL = 4;

	private static final int AT_ONCE = 4;

	private static final int ORPHANS = 8;

	private final Set<Integer> seen = ConcurrentHashMap.newKeySet();

	private final HikariDataSource pool = new HikariDataSource();

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1))))
		.storage(new MemoryStorageFactory("data", 0))
		.tickInterval(Duration.ofMillis(5))
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final DurableWork work = this.runner.work();

	@BeforeEach
	void start() {
		this.pool.setJdbcUrl(Servers.postgreSql());
		this.pool.setMaximumPoolSize(POOL);
		this.runner.add(new Stock(new JdbcTemplate(this.pool), this.seen));
		this.node.start();
		this.runner.start();
	}

	@AfterEach
	void stop() {
		get(this.runner.stop());
		this.node.stop(Duration.ZERO);
		this.pool.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "book", "bookAfterInterrupt" })
	void timeoutsLeaveFewStatementsBeyondThePool(String job) {
		try (SingleConnectionDataSource own = new SingleConnectionDataSource(Servers.postgreSql(), true)) {
			JdbcTemplate other = new JdbcTemplate(own);
			other.execute("SELECT pg_advisory_lock(4711)");

			failAll(job, 32);

			assertThat(other.queryForList("SELECT pid FROM pg_stat_activity WHERE query = ?", BLOCKED))
				.hasSizeBetween(1, POOL + ORPHANS + AT_ONCE);
		}
	}

	@Test
	void slowStatementsWhoseRetriesSucceedNeverReachTheLimit() {
		for (int round = 0; round < 3; round++) {
			this.seen.clear();
			get(this.work.enqueueAll("slowOnce", List.of(1, 2, 3, 4)))
				.forEach((id) -> assertThat(get(this.work.result(id, Boolean.class))).isTrue());
		}
	}

	@Test
	void aLoopOfStatementsSeesItsInterruptBeyondTheLimit() {
		failAll("importRows", ORPHANS);
		this.seen.clear();

		get(this.work.enqueueAll("importRows", List.of(1, 2)));

		await().until(() -> this.seen.size() == 2);
	}

	private void failAll(String job, int count) {
		get(this.work.enqueueAll(job, IntStream.range(0, count).boxed().toList()));
		await().atMost(Duration.ofMinutes(1)).until(() -> get(this.work.list(State.FAILED, count)).size() == count);
	}

	record Stock(JdbcTemplate jdbc, Set<Integer> seen) {

		@Durable(name = "book", timeout = "300ms", attempts = 1, atOnce = AT_ONCE)
		void book(Integer order) {
			this.jdbc.execute(BLOCKED);
		}

		@Durable(name = "bookAfterInterrupt", timeout = "300ms", attempts = 1, atOnce = AT_ONCE)
		void bookAfterInterrupt(Integer order) {
			this.jdbc.execute((Statement statement) -> {
				while (!Thread.currentThread().isInterrupted()) {
					LockSupport.park();
				}
				return statement.execute(BLOCKED);
			});
		}

		@Durable(name = "slowOnce", timeout = "1s", attempts = 2, pauses = { "10ms", "10ms" })
		boolean slowOnce(Integer order) {
			this.jdbc.execute(this.seen.add(order) ? "SELECT pg_sleep(5)" : "SELECT 1");
			return true;
		}

		@Durable(name = "importRows", timeout = "1s", attempts = 1, atOnce = AT_ONCE)
		void importRows(Integer file) {
			try {
				while (!Thread.currentThread().isInterrupted()) {
					this.jdbc.execute("SELECT pg_sleep(1.5)");
				}
			}
			finally {
				this.seen.add(file);
			}
		}

	}

}
