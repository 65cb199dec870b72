package io.omnipaxos.cache;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Jobs and workflows that are started by a method which also evicts. */
@Tag("full")
@OmniPaxosTest(classes = JobTests.Application.class)
class JobTests {

	/** A hold that is not released lasts longer. */
	static final Duration SOON = Duration.ofSeconds(4);

	@ParameterizedTest
	@ValueSource(strings = { "titles.index", "titles.review" })
	void itExistsAfterTheCommitButOnlyRunsAfterTheEvictionsOfItsCaller(String method, TestCluster cluster) {
		DurableWork work = cluster.bean(2, DurableWork.class);
		cluster.running().forEach((node) -> cluster.bean(node, Titles.class).get(method, "old"));

		// Spring only evicts after this callback.
		cluster.bean(1, Titles.class)
			.change(method, method, () -> await().during(Duration.ofMillis(300))
				.until(() -> work.status(method).join().filter((status) -> status.state() != State.DONE).isPresent()));

		assertThat(work.result(method, String.class)).succeedsWithin(SOON).isEqualTo("new");
	}

	@Test
	void aCallbackOfTheCommitCanWaitForTheResult(TestCluster cluster) {
		DurableWork work = cluster.bean(1, DurableWork.class);

		cluster.bean(1, Titles.class)
			.change("book", "titles.review", () -> assertThat(work.result("book", String.class)).succeedsWithin(SOON));
	}

	static class Titles {

		private final ObjectProvider<DurableWork> work;

		private final ObjectProvider<Titles> self;

		Titles(ObjectProvider<DurableWork> work, ObjectProvider<Titles> self) {
			this.work = work;
			this.self = self;
		}

		@Cacheable(cacheNames = "titles", key = "#p0")
		public String get(String item, String stored) {
			return stored;
		}

		@Transactional
		@CacheEvict(cacheNames = "titles", key = "#p0")
		public void change(String item, String method, Runnable afterCommit) {
			this.work.getObject().start(item, method, item).join();
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					afterCommit.run();
				}

			});
		}

		@Durable(name = "titles.review")
		public String review(String item, Steps steps) {
			return steps.run("read", String.class, (key) -> index(item));
		}

		@Durable(name = "titles.index")
		public String index(String item) {
			return this.self.getObject().get(item, "new");
		}

	}

	@EnableTransactionManagement
	static class Application extends Beans {

	}

	@Import({ Shop.class, Titles.class })
	static class Beans {

		@Bean
		HikariDataSource pool() {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
			return pool;
		}

		@Bean
		JdbcTransactionManager jdbc(DataSource pool) {
			return new JdbcTransactionManager(pool);
		}

	}

}
