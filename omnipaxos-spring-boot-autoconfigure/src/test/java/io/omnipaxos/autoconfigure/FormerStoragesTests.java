package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ApplicationName.Origin;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.LogsElsewhereException;
import io.omnipaxos.autoconfigure.internal.directory.DirectoryFormation;
import io.omnipaxos.autoconfigure.internal.directory.SharedDirectory;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDataSource;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.rocksdb.OmniPaxosRocksDbStorageAutoConfiguration;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The next release of an application contains something that moves the logs elsewhere.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class FormerStoragesTests {

	@TempDir
	Path directory;

	private ApplicationContextRunner release;

	@BeforeEach
	void anApplicationWithOneDatabase() {
		this.release = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
					OmniPaxosJdbcStorageAutoConfiguration.class, OmniPaxosFileStorageAutoConfiguration.class,
					OmniPaxosLogAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withUserConfiguration(OneLog.class)
			.withPropertyValues("directory=" + this.directory, "omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1",
					"omnipaxos.storage.jdbc.initialize-schema=always",
					"spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("first"));
	}

	@Test
	void aSecondDataSourceWithoutAWordWhichIsForTheLogs() {
		appendOne(this.release.withUserConfiguration(Orders.class));
		assertThatItIsRefused(this.release.withUserConfiguration(Orders.class, Billing.class),
				"the database of the data source 'orders'");
	}

	@Test
	void aDataSourceInThePlaceOfThatOfSpringBoot() {
		appendOne(this.release);
		assertThatItIsRefused(this.release.withUserConfiguration(Billing.class),
				"the database of 'spring.datasource.url'");
	}

	@Test
	void aUrlThatConnectionDetailsOverrideIsNotSearched() {
		appendOne(this.release);
		appendOne(this.release.withBean(JdbcConnectionDetails.class, () -> new JdbcConnectionDetails() {

			@Override
			public String getJdbcUrl() {
				return "jdbc:h2:file:" + FormerStoragesTests.this.directory.resolve("container");
			}

			@Override
			public String getUsername() {
				return "sa";
			}

			@Override
			public String getPassword() {
				return "";
			}

		}));
	}

	@Test
	void aDatabaseInMemoryWithoutAUserNameIsNoReasonToWarn(CapturedOutput output) {
		this.release
			.withPropertyValues("spring.datasource.url=jdbc:h2:mem:shop", "omnipaxos.storage.type=file",
					"omnipaxos.storage.file.path=" + this.directory + "/files")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("contains logs of this node");
	}

	@Test
	void aDataSourceForTheLogsAlone() {
		appendOne(this.release);
		assertThatItIsRefused(this.release.withUserConfiguration(Logs.class),
				"the database of the data source 'dataSource'");
	}

	@Test
	void anotherTypeThereAndBack() {
		String[] files = { "omnipaxos.storage.type=file", "omnipaxos.storage.file.path=" + this.directory + "/files" };
		appendOne(this.release.withPropertyValues(files));
		assertThatItIsRefused(this.release.withPropertyValues(files).withPropertyValues("omnipaxos.storage.type=jdbc"),
				"the directory " + this.directory + "/files");
	}

	@ParameterizedTest
	@ValueSource(strings = { "file", "rocksdb" })
	void anotherTypeWhileTheFormerReleaseRunsAndAfterwards(String type) {
		Path logs = this.directory.resolve("logs");
		ApplicationContextRunner both = withDirectory(type, logs);
		ApplicationContextRunner next = both.withPropertyValues("omnipaxos.storage.type=jdbc");
		both.withPropertyValues("omnipaxos.storage.type=" + type).run((running) -> {
			assertThat(running.getBean(OneLog.class).log.append("word")).succeedsWithin(OneLog.PATIENCE);
			assertThatItIsRefused(next, "the directory " + logs);
			assertThat(running.getBean(OneLog.class).log.append("another")).succeedsWithin(OneLog.PATIENCE);
		});
		assertThatItIsRefused(next, "the directory " + logs);
	}

	@ParameterizedTest
	@CsvSource({ "file,node", "rocksdb,CURRENT" })
	void aDirectoryThatCannotBeReadDoesNotCountAsEmpty(String type, String damaged) throws IOException {
		Path logs = this.directory.resolve("logs");
		ApplicationContextRunner both = withDirectory(type, logs);
		ApplicationContextRunner next = both.withPropertyValues("omnipaxos.storage.type=jdbc");
		appendOne(both.withPropertyValues("omnipaxos.storage.type=" + type));
		Files.writeString(logs.resolve(damaged), "damaged");

		next.run((refused) -> assertThat(refused).getFailure()
			.hasStackTraceContaining("the directory " + logs + " may have its logs"));
		Files.move(logs, this.directory.resolve("renamed"));
		Files.createDirectory(logs);
		appendOne(next);
	}

	@Test
	void aLinkToAVolumeThatIsMissingDoesNotCountAsEmpty() throws IOException {
		Path link = Files.createSymbolicLink(this.directory.resolve("link"), this.directory.resolve("volume"));
		withDirectory("file", link.resolve("logs")).withPropertyValues("omnipaxos.storage.type=jdbc")
			.run((refused) -> assertThat(refused).getFailure()
				.hasStackTraceContaining("the directory " + link + " may have its logs")
				.hasStackTraceContaining("it is a link whose target is missing"));
	}

	private ApplicationContextRunner withDirectory(String type, Path logs) {
		return this.release.withConfiguration(AutoConfigurations.of(OmniPaxosRocksDbStorageAutoConfiguration.class))
			.withPropertyValues("omnipaxos.storage.%s.path=%s".formatted(type, logs));
	}

	@Test
	void aTypeBesideTheDatabaseThatHasTheLogs() {
		appendOne(this.release);
		assertThatItIsRefused(
				this.release.withPropertyValues("omnipaxos.storage.type=file",
						"omnipaxos.storage.file.path=" + this.directory + "/files"),
				"the database of the data source 'dataSource'");
	}

	@Test
	void aStorageThatWasGivenUpIsLeftBehind() {
		appendOne(this.release);
		ApplicationContextRunner next = this.release.withUserConfiguration(Billing.class);
		next.run((refused) -> {
			LogsElsewhereException failure = (LogsElsewhereException) rootOf(refused.getStartupFailure());
			appendOne(next.withPropertyValues("omnipaxos.storage.given-up=" + failure.storageId()));
		});
		appendOne(next);
	}

	/**
	 * It may be intended, for example in tests that start with a new directory each time.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "spring.datasource.url=jdbc:h2:file:%s/%s",
			"omnipaxos.storage.type=file,omnipaxos.storage.file.path=%s/%s" })
	void anotherPathIsWarnedOf(String setting, CapturedOutput output) {
		appendOne(this.release.withPropertyValues(setting.formatted(this.directory, "one").split(",")));
		assertThat(output).doesNotContain("although it has logs in");
		appendOne(this.release.withPropertyValues(setting.formatted(this.directory, "other").split(",")));
		assertThat(output).contains("although it has logs in [" + this.directory.resolve("one"));
	}

	@Test
	void anotherNodeOfTheSameApplicationBeginsWithAWarning(CapturedOutput output) {
		appendOne(this.release);
		appendOne(this.release.withUserConfiguration(Billing.class)
			.withPropertyValues("omnipaxos.server.pid=2", "omnipaxos.cluster.nodes=2"));
		assertThat(output).contains("does not use the logs in the database of 'spring.datasource.url'");
	}

	/** It would start in a directory, as one without any settings does. */
	@Test
	void anApplicationWhoseNumberWasRemoved() {
		appendOne(this.release);
		SharedDirectory shared = SharedDirectory.of(this.directory, new ApplicationName("shop", "shop", Origin.NAME),
				"omnipaxos");
		assertThatItIsRefused(in(shared).withUserConfiguration(StorageOfTheFormation.class),
				"the database of the data source 'dataSource'");
	}

	@Test
	void aFollowerDoesNotTakeOverTheEmptyLogOfAWriterThatIsRefused(CapturedOutput output) {
		appendOne(this.release);
		SharedDirectory shared = SharedDirectory.of(this.directory, new ApplicationName("shop", "shop", Origin.NAME),
				"omnipaxos");
		DirectoryFormation refused = DirectoryFormation.in(shared, "shop", 1 << 20);
		in(shared).withUserConfiguration(StorageOfTheFormation.class, TransportOfTheFormation.class).run((follower) -> {
			CompletableFuture<?> write = follower.getBean(OneLog.class).log.append("word");
			refused.close();
			assertThat(write).failsWithin(OneLog.PATIENCE).withThrowableOfType(ExecutionException.class);
		});
		assertThat(output).contains("can't take over the log", "are in the database of the data source 'dataSource'");
	}

	/** A database that is down would delay that by the timeouts of its pool. */
	@Test
	void aFollowerOfAWriterThatHasStartedTakesOverWithoutASearch() {
		SharedDirectory shared = SharedDirectory.of(this.directory, new ApplicationName("shop", "shop", Origin.NAME),
				"omnipaxos");
		ApplicationContextRunner instance = in(shared).withUserConfiguration(StorageOfTheFormation.class,
				TransportOfTheFormation.class);
		instance.run((writer) -> instance.run((follower) -> {
			// A search would find these logs, and stop the follower.
			appendOne(this.release);
			writer.close();
			assertThat(follower.getBean(OneLog.class).log.append("word")).succeedsWithin(OneLog.PATIENCE);
		}));
	}

	@Test
	void aDataSourceThatNeedsATenantIsNoReasonToFail(CapturedOutput output) {
		appendOne(inFiles().withBean("tenants", DataSource.class, () -> {
			IsolationLevelDataSourceRouter router = new IsolationLevelDataSourceRouter();
			router.setTargetDataSources(Map.of());
			return router;
		}));
		assertThat(output).contains("Can't check whether the database of the data source 'tenants' has logs");
	}

	@Test
	void aUrlWithoutADriverIsNoReasonToFail(CapturedOutput output) {
		appendOne(inFiles().withUserConfiguration(Orders.class).withPropertyValues("spring.datasource.url=jdbc:none:"));
		assertThat(output).contains("Can't check whether the database of 'spring.datasource.url' has logs");
	}

	private ApplicationContextRunner in(SharedDirectory shared) {
		return this.release.withBean(ClusterMode.class.getName(), ClusterMode.class, () -> ClusterMode.DIRECTORY)
			.withBean(DirectoryFormation.class, () -> DirectoryFormation.in(shared, "shop", 1 << 20));
	}

	private ApplicationContextRunner inFiles() {
		return withDirectory("file", this.directory.resolve("files")).withPropertyValues("omnipaxos.storage.type=file");
	}

	private static void appendOne(ApplicationContextRunner application) {
		application.run((context) -> {
			assertThat(context).hasNotFailed();
			context.getBean(OneLog.class).log.append("word").get(OneLog.PATIENCE.toSeconds(), TimeUnit.SECONDS);
		});
	}

	private static void assertThatItIsRefused(ApplicationContextRunner application, String place) {
		// At each start: a refused one must not leave anything that allows the next one.
		for (int start = 0; start < 2; start++) {
			application.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOfSatisfying(LogsElsewhereException.class,
						(failure) -> assertThat(failure.place()).isEqualTo(place)));
		}
	}

	private static Throwable rootOf(Throwable failure) {
		return (failure.getCause() != null) ? rootOf(failure.getCause()) : failure;
	}

	private static DataSource h2(String file) {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:file:" + file);
		return database;
	}

	@Configuration(proxyBeanMethods = false)
	static class Orders {

		@Bean
		DataSource orders(@Value("${directory}") String directory) {
			return h2(directory + "/orders");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Billing {

		@Bean
		DataSource billing(@Value("${directory}") String directory) {
			return h2(directory + "/billing");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Logs {

		@Bean(defaultCandidate = false)
		@OmniPaxosDataSource
		DataSource logs(@Value("${directory}") String directory) {
			return h2(directory + "/logs");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class StorageOfTheFormation {

		@Bean
		StorageFactory storage(DirectoryFormation formation) {
			return formation.storage();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class TransportOfTheFormation {

		@Bean
		Transport transport(DirectoryFormation formation, OmniPaxosConfig config) {
			return formation.openTransport(config.server().limits());
		}

	}

}
