package io.omnipaxos.autoconfigure.jdbc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.internal.jdbc.CommitFindingH2Driver;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.internal.jdbc.LastCommits;
import io.omnipaxos.support.internal.h2.EmbeddedH2;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class H2RecoveryPostProcessorTests {

	private static final String ADVICE = "Add ;DATABASE_EVENT_LISTENER='io.omnipaxos.storage.jdbc.H2CommitFinder'";

	@TempDir
	private Path directory;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
				OmniPaxosJdbcStorageAutoConfiguration.class, DataSourceAutoConfiguration.class))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1",
				"omnipaxos.storage.jdbc.initialize-schema=always");

	@Test
	void thePoolOfSpringBootFindsTheLastCommitsWheneverItConnectsAnew(CapturedOutput output) {
		this.contextRunner.withPropertyValues("spring.datasource.url=" + url())
			.run((context) -> assertThat(context).hasSingleBean(StorageFactory.class)
				.getBean(HikariDataSource.class)
				.extracting(HikariConfig::getDriverClassName)
				.isEqualTo(CommitFindingH2Driver.class.getName()));
		assertThat(output).doesNotContain(ADVICE);
	}

	@Test
	void aPoolBehindWrappersOfSpringIsTreatedLikeAnyOther(CapturedOutput output) {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(url());
			this.contextRunner
				.withBean(DataSource.class, () -> new LazyConnectionDataSourceProxy(new DelegatingDataSource(pool)))
				.run((context) -> assertThat(context).hasSingleBean(StorageFactory.class));
			assertThat(pool.getDriverClassName()).isEqualTo(CommitFindingH2Driver.class.getName());
		}
		assertThat(output).doesNotContain(ADVICE);
	}

	/** Its configuration can no longer be changed. */
	@Test
	@Tag("full")
	void aPoolThatHasConnectedBeforeIsUsedAsItIsWithAWarning(CapturedOutput output) {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(url());
		this.contextRunner.withBean(HikariDataSource.class, () -> new HikariDataSource(config))
			.run((context) -> assertThat(context).hasSingleBean(StorageFactory.class));
		assertThat(output).contains(ADVICE);
	}

	/** It may have logs from a start with other settings. */
	@Test
	void anotherDatabaseIsSearchedBeforeAMigrationConnectsAndKeepsItsDriver(CapturedOutput output) {
		this.contextRunner.withPropertyValues("spring.datasource.url=" + url(), "omnipaxos.storage.type=memory")
			.run((context) -> {
				HikariDataSource pool = context.getBean(HikariDataSource.class);
				new JdbcTemplate(pool).execute("create table orders(id int)");
				try (JdbcSharedStorage logs = new JdbcSharedStorage(pool, "shop")) {
					logs.createTables();
				}
				assertThat(pool.getDriverClassName()).isEqualTo("org.h2.Driver");
			});
		assertThat(output).doesNotContain(ADVICE);
	}

	@ParameterizedTest
	@CsvSource({ "visit, false", "omnipaxos_projection, true", "omnipaxos_log, true" })
	void aSecondDatabaseOnlySyncsItsCommitsIfItHasLogsOrProjections(String table, boolean syncs) {
		String url = "jdbc:h2:" + this.directory.resolve("reports");
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("create table %s(id int)".formatted(table));
		HikariDataSource reports = new HikariDataSource();
		reports.setJdbcUrl(url);
		this.contextRunner.withPropertyValues("spring.datasource.url=" + url())
			.withBean("reports", DataSource.class, () -> reports,
					(bean) -> ((AbstractBeanDefinition) bean).setDefaultCandidate(false))
			.run((context) -> {
				new JdbcTemplate(reports).execute("insert into %s values 1".formatted(table));

				assertThat(hasOrderedWrites("reports")).isEqualTo(syncs);
				assertThat(hasOrderedWrites("node")).isTrue();
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "", ";CIPHER=AES" })
	void aSecondDatabaseSurvivesAnInterruptAndCanBeProtectedLater(String settings) throws SQLException, IOException {
		try (HikariDataSource reports = new HikariDataSource()) {
			reports.setJdbcUrl("jdbc:h2:%s;MAX_MEMORY_ROWS=2%s".formatted(this.directory.resolve("reports"), settings));
			reports.setPassword("file user");
			LastCommits.findLastCommitsOfCandidate(reports);
			try (Connection connection = reports.getConnection(); Statement sql = connection.createStatement()) {
				sql.execute("create table report(id int)");
				Thread.currentThread().interrupt();
				try {
					sql.execute("insert into report values 1");
				}
				finally {
					Thread.interrupted();
				}
				assertThat(EmbeddedH2.protect(connection)).isTrue();
				assertThat(sql.executeUpdate("insert into report select x from report, system_range(1, 50)"))
					.isEqualTo(50);
				assertThat(hasOrderedWrites("reports")).isEqualTo(settings.isEmpty());
			}
		}
	}

	private boolean hasOrderedWrites(String name) throws IOException {
		return Files.readString(this.directory.resolve(name + ".mv.db"), StandardCharsets.ISO_8859_1)
			.contains(",ordered:");
	}

	private String url() {
		return "jdbc:h2:file:%s;DB_CLOSE_ON_EXIT=FALSE".formatted(this.directory.resolve("node"));
	}

}
