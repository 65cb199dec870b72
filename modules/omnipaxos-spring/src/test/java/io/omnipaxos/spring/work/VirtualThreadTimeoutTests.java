package io.omnipaxos.spring.work;

import java.time.Duration;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static io.omnipaxos.spring.work.SpringTransactionsTests.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@EnabledForJreRange(min = JRE.JAVA_21, disabledReason = "Virtual threads need a JDK 21 or later")
class VirtualThreadTimeoutTests {

	private static final String BLOCKED = "SELECT pg_advisory_xact_lock(4711)";

	private static final int JOBS = 20;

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

	@AfterEach
	void stop() {
		get(this.runner.stop());
		this.node.stop(Duration.ZERO);
		this.pool.close();
	}

	@Test
	void timeoutsLeaveAtMostThreeStatementsBeyondThePool() {
		this.pool.setJdbcUrl(Servers.postgreSql());
		this.pool.setMaximumPoolSize(4);
		this.runner.add(new Stock(new JdbcTemplate(this.pool)));
		this.node.start();
		this.runner.start();
		try (SingleConnectionDataSource own = new SingleConnectionDataSource(Servers.postgreSql(), true)) {
			JdbcTemplate other = new JdbcTemplate(own);
			other.execute("SELECT pg_advisory_lock(4711)");

			get(this.work.enqueueAll(Stock::book, IntStream.range(0, JOBS).boxed().toList()));

			await().until(() -> get(this.work.list(State.FAILED, JOBS)).size() == JOBS);
			assertThat(other.queryForList("SELECT pid FROM pg_stat_activity WHERE query = ?", BLOCKED))
				.hasSizeBetween(1, 4 + 3);
		}
	}

	record Stock(JdbcTemplate jdbc) {

		@Durable(timeout = "500ms", attempts = 1, atOnce = 4)
		void book(Integer order) {
			this.jdbc.execute(BLOCKED);
		}

	}

}
