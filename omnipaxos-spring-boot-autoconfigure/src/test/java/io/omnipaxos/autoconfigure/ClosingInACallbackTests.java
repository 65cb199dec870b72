package io.omnipaxos.autoconfigure;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.test.internal.Timings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that closes its context when an append is answered: on the log's own
 * thread, which can't wait for its end, and whose database is closed when it continues.
 */
class ClosingInACallbackTests {

	@TempDir
	private Path directory;

	/**
	 * The pool has closed while the log had its connections, and H2 ignores their abort.
	 * Windows can't delete a file that is still open.
	 */
	@AfterEach
	void closeDatabase() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url(), "sa", "");
				Statement statement = connection.createStatement()) {
			statement.execute("shutdown");
		}
	}

	private String url() {
		return "jdbc:h2:file:%s;DB_CLOSE_ON_EXIT=FALSE".formatted(this.directory.resolve("node"));
	}

	@Test
	void theNodeStopsAndItsLogOpensAgain() {
		ApplicationContextRunner application = new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
							OmniPaxosJdbcStorageAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withUserConfiguration(OneLog.class)
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", Timings.ELECTION_PROPERTY,
					"omnipaxos.storage.jdbc.initialize-schema=always", "spring.datasource.username=sa",
					"spring.datasource.url=" + url());
		Set<Thread> others = threadsOfTheLog();
		application.run((context) -> {
			ReplicatedLog<String> log = context.getBean(OneLog.class).log;
			CompletableFuture<Void> closed = log.append("answered").thenRun(context::close);
			assertThat(closed).succeedsWithin(OneLog.PATIENCE);
			Awaitility.await().atMost(OneLog.PATIENCE).until(() -> others.containsAll(threadsOfTheLog()));
		});

		application.run((context) -> {
			ReplicatedLog<String> log = context.getBean(OneLog.class).log;
			assertThat(log.awaitDecided(1)).succeedsWithin(OneLog.PATIENCE);
			assertThat(log.read(0)).hasValue(new LogEntry.Decided<>(0, "answered"));
		});
	}

	/** Applications of other tests may still be running, with a log of the same name. */
	private static Set<Thread> threadsOfTheLog() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("omnipaxos-string-1"))
			.collect(Collectors.toSet());
	}

}
