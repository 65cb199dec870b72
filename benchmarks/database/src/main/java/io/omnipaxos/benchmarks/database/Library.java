package io.omnipaxos.benchmarks.database;

import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Function;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.bucket4j.distributed.jdbc.PrimaryKeyMapper;
import io.github.bucket4j.postgresql.Bucket4jPostgreSQL;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.PostgreSqlJdbcIndexedSessionRepositoryCustomizer;
import org.springframework.transaction.support.TransactionTemplate;

/** The compared libraries. An instance of each has the beans that its rows ask for. */
enum Library {

	OMNIPAXOS, DB_SCHEDULER, JOBRUNR, DBOS, SHEDLOCK, SPRING_SESSION, BUCKET4J;

	/**
	 * The pool of an instance. JobRunr's own benchmarks have this size, and with 64
	 * callers on three instances, none of them waits for a connection.
	 */
	static final int CONNECTIONS = 40;

	/** Creates the tables that the library does not create itself. */
	void createTables(JdbcTemplate jdbc) {
		jdbc.execute("create table orders (id bigserial primary key)");
		switch (this) {
			case OMNIPAXOS, JOBRUNR, DBOS -> {
			}
			case DB_SCHEDULER -> jdbc.execute(DbSchedulerQueue.SCHEMA);
			case SHEDLOCK -> jdbc.execute("create table shedlock (name varchar(64) primary key,"
					+ " lock_until timestamp not null, locked_at timestamp not null, locked_by varchar(255) not null)");
			case SPRING_SESSION -> new ResourceDatabasePopulator(
					new ClassPathResource("org/springframework/session/jdbc/schema-postgresql.sql"))
				.execute(Objects.requireNonNull(jdbc.getDataSource()));
			case BUCKET4J -> jdbc.execute("create table bucket (id varchar(64) primary key, state bytea)");
		}
	}

	BeanFactory start(String url, Board board, OptionalInt concurrency) {
		return switch (this) {
			case OMNIPAXOS -> OurInstances.start(url, board, concurrency);
			case DB_SCHEDULER -> onPool(url, (pool) -> new DbSchedulerQueue(pool, board, concurrency));
			case JOBRUNR -> onPool(url, (pool) -> new JobRunrQueue(pool, board, concurrency));
			case DBOS -> onPool(url, DbosWorkflows::new);
			case SHEDLOCK -> onPool(url, JdbcTemplateLockProvider::new);
			case SPRING_SESSION -> onPool(url, Library::sessions);
			case BUCKET4J -> onPool(url,
					(pool) -> Bucket4jPostgreSQL.selectForUpdateBasedBuilder(pool)
						.primaryKeyMapper(PrimaryKeyMapper.STRING)
						.build());
		};
	}

	private static BeanFactory onPool(String url, Function<DataSource, Object> library) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(CONNECTIONS);
		return new StaticListableBeanFactory(Map.of("library", library.apply(pool), "jdbc", new JdbcTemplate(pool),
				"transactions", new TransactionTemplate(new JdbcTransactionManager(pool))));
	}

	private static JdbcIndexedSessionRepository sessions(DataSource pool) {
		JdbcIndexedSessionRepository sessions = new JdbcIndexedSessionRepository(new JdbcTemplate(pool),
				new TransactionTemplate(new JdbcTransactionManager(pool)));
		new PostgreSqlJdbcIndexedSessionRepositoryCustomizer().customize(sessions);
		return sessions;
	}

}
