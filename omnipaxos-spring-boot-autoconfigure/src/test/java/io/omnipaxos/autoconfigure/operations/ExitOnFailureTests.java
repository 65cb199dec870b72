package io.omnipaxos.autoconfigure.operations;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** A process with one node, whose database runs out of heap in a query. */
@Tag("full")
class ExitOnFailureTests {

	@TempDir
	private Path directory;

	/** A log in that database notices it first if its journal has a late write. */
	@ParameterizedTest
	@CsvSource({ "jdbc, H2 has closed its database|its log string has stopped", "file, H2 has closed its database" })
	void anIdleNodeExitsWhenH2HasClosedItsDatabase(String storage, String reasons) throws Exception {
		Path output = this.directory.resolve("output");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx128m", "-cp", System.getProperty("java.class.path"),
				Application.class.getName(), "--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1",
				"--omnipaxos.shutdown.exit-on-failure=true", "--omnipaxos.storage.jdbc.journal=true",
				"--omnipaxos.storage.jdbc.initialize-schema=always", "--spring.main.web-application-type=none",
				"--spring.main.keep-alive=true", "--omnipaxos.storage.type=" + storage,
				"--omnipaxos.storage.file.path=" + this.directory.resolve("log"), "--logging.level.io.omnipaxos=info",
				"--spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node"))
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(Files.readString(output)).isTrue();

			assertThat(Files.readString(output)).contains("Start the JVM with -XX:+ExitOnOutOfMemoryError")
				.containsPattern("exits to be restarted, because (%s)".formatted(reasons));
			assertThat(process.exitValue()).isEqualTo(75);
		}
		finally {
			process.destroyForcibly();
		}
	}

	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, OmniPaxosAutoConfiguration.class,
			OmniPaxosJdbcStorageAutoConfiguration.class, OmniPaxosFileStorageAutoConfiguration.class })
	static class Application {

		public static void main(String[] args) {
			ApplicationContext context = SpringApplication.run(Application.class, args);
			context.getBean(OmniPaxosNode.class).log(words()).append("a").join();
			JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
			// The entry reaches its table a second after the last write of the log.
			if (context.getBean(StorageFactory.class) instanceof JdbcStorageFactory) {
				await().atMost(Patience.LIMIT)
					.until(() -> !jdbc.queryForList("select first_index from omnipaxos_entries").isEmpty());
			}
			assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> jdbc.queryForList("select rpad(x, 100000000, 'x') from system_range(1, 5)"));
		}

		@Bean
		static EntryType<String> words() {
			return EntryType.of(String.class);
		}

	}

}
