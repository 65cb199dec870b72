package io.omnipaxos.spring.internal.work;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Commits that don't wait for the cluster, on a pool of one connection. */
class UnawaitedStartsTests {

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTransactionManager manager = new JdbcTransactionManager(this.pool);

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), Timings.server(new NodeId(1))))
		.storage(new MemoryStorageFactory())
		.tickInterval(Timings.TICK)
		.log(WorkRunner.log())
		.log(ClusterLocks.log())
		.build();

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private SpringTransactions transactions;

	@BeforeEach
	void start() {
		this.pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
		this.pool.setMaximumPoolSize(1);
		this.transactions = new SpringTransactions(new StaticListableBeanFactory(Map.of("manager", this.manager)),
				this.runner, false);
		this.runner.add(new Mails());
		this.runner.transactions(this.transactions);
		this.node.start();
		this.runner.start();
		this.transactions.start();
		await().untilAsserted(() -> assertThat(this.transactions).extracting("tables.starts.relayPlace").isNotNull());
	}

	@AfterEach
	void stop() {
		this.transactions.stop();
		assertThat(this.runner.stop()).succeedsWithin(Patience.LIMIT);
		this.node.close();
		this.pool.close();
	}

	@Test
	void aCallerThatHoldsTheLastConnectionFindsWhatItHasCommitted() {
		DurableWork work = this.runner.work();
		CompletableFuture<Boolean> found = new CompletableFuture<>();

		new TransactionTemplate(this.manager).executeWithoutResult((status) -> {
			work.start("mail-1", "send", "Ann").join();
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void afterCommit() {
					found.complete(work.status("mail-1").join().isPresent());
				}
			});
		});

		assertThat(found).isCompletedWithValue(true);
	}

	@Test
	void aCommitDoesNotWaitUntilItsStartIsApplied() {
		DurableWork work = this.runner.work();
		CompletableFuture<Boolean> released = new CompletableFuture<>();
		try {
			new TransactionTemplate(this.manager).executeWithoutResult((status) -> {
				work.start("mail-1", "send", "Ann").join();
				stallCommandsUntil(released);
				// A commit that waits gives up later than this.
				released.completeOnTimeout(true, TransactionStarts.PATIENCE.toMillis() / 2, TimeUnit.MILLISECONDS);
			});
			assertThat(released).isNotDone();
		}
		finally {
			released.complete(true);
		}
		assertThat(work.result("mail-1", String.class)).succeedsWithin(Patience.LIMIT).isEqualTo("Dear Ann");
	}

	/** No command is applied during a query. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void stallCommandsUntil(CompletableFuture<Boolean> released) {
		CompletableFuture<Boolean> stalled = new CompletableFuture<>();
		Replicated.allOn(this.node)
			.stream()
			.filter((state) -> state.log().name().equals(this.node.log(WorkRunner.log()).name()))
			.forEach((state) -> state.readLocal((works) -> stalled.complete(true) && released.join()));
		assertThat(stalled).succeedsWithin(Patience.LIMIT);
	}

	static class Mails {

		@Durable(name = "send")
		String send(String customer) {
			return "Dear " + customer;
		}

	}

}
