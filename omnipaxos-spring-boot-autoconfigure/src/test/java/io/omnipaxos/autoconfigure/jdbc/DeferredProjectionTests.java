package io.omnipaxos.autoconfigure.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.event.OmniPaxosProjectionAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import io.omnipaxos.test.internal.Patience;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
class DeferredProjectionTests {

	private static final int VISITS = 60;

	private static final String JOURNAL = "omnipaxos.storage.jdbc.journal=true";

	private static final String DEFERRING = "omnipaxos.storage.jdbc.defer-projections=true";

	private static final Visit PLAIN = new Visit(false);

	@TempDir
	private Path directory;

	@Test
	void byDefaultEachCommitOfAProjectionWritesTheFile() {
		assertThat(writesOfTheFile(PLAIN, JOURNAL)).isGreaterThanOrEqualTo(VISITS);
	}

	@Test
	void deferredCommitsShareTheWritesOfTheLogAndSurviveAStop() {
		assertThat(writesOfTheFile(PLAIN, JOURNAL, DEFERRING)).isLessThan(VISITS);

		application(JOURNAL, DEFERRING).run((context) -> {
			context.getBean(Projections.class).catchUp("visits", Patience.LIMIT);
			assertThat(rows(context.getBean(JdbcTemplate.class))).isEqualTo(VISITS);
			assertThat(context.getBean(Visits.class).calls).hasValue(0);
		});
	}

	@Test
	void aProjectionThatCatchesUpOnAnIdleLogStillWritesTheFile() {
		application(JOURNAL, DEFERRING).run((context) -> {
			ReplicatedLog<Visit> log = context.getBean(Client.class).log();
			DataSource pool = context.getBean(DataSource.class);
			log.pause("visits");
			assertThat(log.append(PLAIN)).succeedsWithin(Patience.LIMIT);
			await().during(Duration.ofSeconds(2)).until(() -> !store(pool).hasUnsavedChanges());

			log.resume("visits");

			await().until(() -> rows(context.getBean(JdbcTemplate.class)) == 1 && !store(pool).hasUnsavedChanges());
		});
	}

	@Test
	void whatTheApplicationCommitsAfterAProjectionIsNotDeferred() {
		assertThat(writesOfTheFile(new Visit(true), JOURNAL, DEFERRING)).isGreaterThanOrEqualTo(VISITS);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void withoutTheJournalTheStartSaysWhatIsMissing(CapturedOutput output) {
		application(DEFERRING).run((context) -> assertThat(context).hasNotFailed());

		assertThat(output).contains("projection visits are not deferred", JOURNAL);
	}

	private long writesOfTheFile(Visit visit, String... settings) {
		AtomicLong writes = new AtomicLong();
		application(settings).run((context) -> {
			long before = store(context.getBean(DataSource.class)).getCurrentVersion();
			for (int i = 1; i <= VISITS; i++) {
				assertThat(context.getBean(Client.class).log().append(visit)).succeedsWithin(Patience.LIMIT);
				context.getBean(Projections.class).catchUp("visits", Patience.LIMIT);
				assertThat(rows(context.getBean(JdbcTemplate.class))).isEqualTo(i);
			}
			writes.set(store(context.getBean(DataSource.class)).getCurrentVersion() - before);
		});
		return writes.get();
	}

	private static Integer rows(JdbcTemplate jdbc) {
		return jdbc.queryForObject("SELECT COUNT(*) FROM visit", Integer.class);
	}

	private static MVStore store(DataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection()) {
			SessionLocal session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
			return session.getDatabase().getStore().getMvStore();
		}
	}

	private ApplicationContextRunner application(String... settings) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
					OmniPaxosLogAutoConfiguration.class, OmniPaxosJdbcStorageAutoConfiguration.class,
					OmniPaxosProjectionAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class))
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1",
					"spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node"))
			.withPropertyValues(settings)
			.withUserConfiguration(Application.class);
	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Visits.class, Client.class })
	static class Application {

		@Bean
		EntryType<Visit> visitType() {
			return EntryType.of(Visit.class);
		}

	}

	record Visit(boolean audited) {
	}

	record Client(ReplicatedLog<Visit> log) {
	}

	@Projection(name = "visits")
	static class Visits implements TransactionSynchronization {

		private final AtomicLong calls = new AtomicLong();

		private final JdbcTemplate jdbc;

		private final TransactionTemplate separately;

		Visits(JdbcTemplate jdbc, PlatformTransactionManager manager) {
			this.jdbc = jdbc;
			this.separately = new TransactionTemplate(manager);
			this.separately.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
			jdbc.execute("CREATE TABLE IF NOT EXISTS visit (id INT); CREATE TABLE IF NOT EXISTS audit (id INT)");
		}

		@OnEvents
		void on(Visit visit) {
			this.calls.incrementAndGet();
			this.jdbc.update("INSERT INTO visit VALUES 1");
			if (visit.audited()) {
				TransactionSynchronizationManager.registerSynchronization(this);
			}
		}

		@Override
		public void afterCommit() {
			this.separately.executeWithoutResult((status) -> this.jdbc.update("INSERT INTO audit VALUES 1"));
		}

	}

}
