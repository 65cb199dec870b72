package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A PostgreSQL server for all instances, with one database that is measured. */
final class SharedDatabase implements AutoCloseable {

	private final DatabaseServer server;

	/** Uses another database, so that its queries are not counted. */
	private final JdbcTemplate administrator;

	private final Thread stopper = new Thread(this::stop);

	SharedDatabase(Path directory) throws IOException {
		this.server = DatabaseServer.postgreSql(directory, FreePorts.take());
		this.administrator = new JdbcTemplate(new DriverManagerDataSource(this.server.url()));
		Runtime.getRuntime().addShutdownHook(this.stopper);
	}

	String url() {
		return this.server.url().replace("/postgres?", "/measured?");
	}

	/** Replaces the database by an empty one. */
	void empty() {
		this.administrator.execute("drop database if exists measured with (force)");
		this.administrator.execute("create database measured");
	}

	/** Makes the server wait before each flush. Commits that wait together share it. */
	void delayCommits(int millis) {
		this.administrator.execute("alter system set commit_siblings = 0");
		this.administrator.execute("alter system set commit_delay = " + TimeUnit.MILLISECONDS.toMicros(millis));
		this.administrator.execute("select pg_reload_conf()");
	}

	int logs() {
		return Objects.requireNonNull(new JdbcTemplate(new DriverManagerDataSource(url()))
			.queryForObject("select count(*) from omnipaxos_shared_log", Integer.class));
	}

	/**
	 * Counts transactions for some time. Each query of an instance is one. A connection
	 * reports them once a second, so a short time gives a rough result.
	 */
	double transactionsPerSecond(Duration time) throws InterruptedException {
		long before = transactions();
		long start = System.nanoTime();
		TimeUnit.MILLISECONDS.sleep(time.toMillis());
		return (transactions() - before) * 1e9 / (System.nanoTime() - start);
	}

	private long transactions() {
		return Objects.requireNonNull(this.administrator.queryForObject(
				"select xact_commit + xact_rollback from pg_stat_database where datname = 'measured'", Long.class));
	}

	private void stop() {
		try {
			this.server.close();
		}
		catch (IOException ex) {
			throw new IllegalStateException("PostgreSQL has not stopped", ex);
		}
	}

	@Override
	public void close() {
		Runtime.getRuntime().removeShutdownHook(this.stopper);
		stop();
	}

}
