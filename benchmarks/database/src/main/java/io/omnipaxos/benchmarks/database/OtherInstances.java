package io.omnipaxos.benchmarks.database;

import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import io.github.bucket4j.distributed.jdbc.PrimaryKeyMapper;
import io.github.bucket4j.postgresql.Bucket4jPostgreSQL;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.session.Session;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.transaction.support.TransactionTemplate;

/** DBOS, and ShedLock, Spring Session and Bucket4j on JDBC, with default pools. */
final class OtherInstances {

	private OtherInstances() {
	}

	static void createTables(JdbcTemplate jdbc) {
		jdbc.execute("create table shedlock (name varchar(64) primary key, lock_until timestamp not null,"
				+ " locked_at timestamp not null, locked_by varchar(255) not null)");
		jdbc.execute("create table bucket (id varchar(64) primary key, state bytea)");
		new ResourceDatabasePopulator(new ClassPathResource("org/springframework/session/jdbc/schema-postgresql.sql"))
			.execute(Objects.requireNonNull(jdbc.getDataSource()));
	}

	static Instance start(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		JdbcIndexedSessionRepository sessions = new JdbcIndexedSessionRepository(new JdbcTemplate(pool),
				new TransactionTemplate(new JdbcTransactionManager(pool)));
		new PostgreSqlJdbcIndexedSessionRepositoryCustomizer().customize(sessions);
		DBOS dbos = new DBOS(DBOSConfig.defaults("benchmark")
			.withDatabaseUrl(url)
			.withDbUser("postgres")
			.withDbPassword("")
			.withAppVersion("1")
			.withExecutorId(UUID.randomUUID().toString()));
		Jobs jobs = dbos.registerProxy(Jobs.class, new DbosJobs(dbos));
		dbos.launch();
		Runnable workflow = () -> dbos
			.startWorkflow(() -> jobs.run(Instance.STEPS), new StartWorkflowOptions(UUID.randomUUID().toString()))
			.getResult();
		return new Instance(workflow, new JdbcTemplateLockProvider(pool), sessions,
				Bucket4jPostgreSQL.selectForUpdateBasedBuilder(pool).primaryKeyMapper(PrimaryKeyMapper.STRING).build(),
				() -> {
					dbos.shutdown();
					pool.close();
				});
	}

	/** DBOS calls workflows through a public interface. */
	public interface Jobs {

		int run(int steps);

	}

	public record DbosJobs(DBOS dbos) implements Jobs {

		@Override
		@Workflow(name = "run")
		public int run(int steps) {
			IntStream.range(0, steps).forEach((step) -> this.dbos.runStep(() -> 1, "step " + step));
			return steps;
		}

	}

}
