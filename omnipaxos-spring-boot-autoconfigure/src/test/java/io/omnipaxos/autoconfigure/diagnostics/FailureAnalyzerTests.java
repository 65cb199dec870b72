package io.omnipaxos.autoconfigure.diagnostics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.SharedDirectoryException;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.samename.First;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.storage.tool.StorageTool;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.core.SpringProperties;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * A developer who starts an application with an error learns what is wrong, and what to
 * type.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("full")
class FailureAnalyzerTests {

	private static final Map<String, Object> ALONE = Map.of("omnipaxos.server.pid", 1, "omnipaxos.cluster.nodes", "1",
			"spring.datasource.generate-unique-name", true, "omnipaxos.storage.type", "memory");

	/** It would follow the others without a vote. */
	@Test
	void pidThatIsNotAmongTheNodes(CapturedOutput output) {
		assertFailsOnTheWeb("omnipaxos.server.pid", 9);
		assertThat(output).contains("APPLICATION FAILED TO START", "The property 'omnipaxos.peers.1' is not set.",
				"It must be the address of the web server of n1");
	}

	@Test
	void pidThatStandsTwice(CapturedOutput output) {
		assertFails("omnipaxos.cluster.nodes", "1,1");
		assertThat(output).contains("The property 'omnipaxos.cluster' can't be '[1, 1]'.",
				"It does not describe a cluster: a pid is listed twice among the nodes [n1, n1].");
	}

	@ParameterizedTest
	@ValueSource(strings = { "attempts", "timeout" })
	void optionOfJobsWithoutAName(String option, CapturedOutput output) {
		assertFails("omnipaxos.work." + option, "5");
		assertThat(output).contains("needs the name of a method", "For all jobs, set 'omnipaxos.work.jobs." + option);
	}

	@Test
	void addressOfAPeerThatIsMissing(CapturedOutput output) {
		assertFailsOnTheWeb("omnipaxos.cluster.nodes", "1,2");
		assertThat(output).contains("APPLICATION FAILED TO START", "The property 'omnipaxos.peers.2' is not set.",
				"It must be the address of the web server of n2");
	}

	@Test
	void frameLimitThatIsTooLow(CapturedOutput output) {
		assertFailsOnTheWeb("omnipaxos.transport.max-frame-size", "1MB");
		assertThat(output).contains("APPLICATION FAILED TO START", "omnipaxos.transport.max-frame-size",
				"must be at least");
	}

	@Test
	void fileThatIsMissing(CapturedOutput output, @TempDir Path directory) {
		assertCanNotBeRead(directory.resolve("missing.toml"), output);
	}

	@Test
	void fileThatIsNoToml(CapturedOutput output, @TempDir Path directory) throws IOException {
		assertCanNotBeRead(Files.writeString(directory.resolve("broken.toml"), "[cluster_config\n"), output);
	}

	private static void assertCanNotBeRead(Path file, CapturedOutput output) {
		assertThatException()
			.isThrownBy(() -> new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
				.run("--omnipaxos.config-file=" + file));
		assertThat(output).contains("APPLICATION FAILED TO START", file + " that 'omnipaxos.config-file' names");
	}

	@Test
	void directoryThatInstancesCanNotShare() {
		Throwable failure = new SharedDirectoryException("This process may not write to /", new IOException());
		assertThat(new StorageFailureAnalyzer().analyze(failure).getAction())
			.startsWith("Start the application in a directory")
			.doesNotContain("spring.datasource");
	}

	@Test
	void peersWithoutAWebServer(CapturedOutput output) {
		assertFails("omnipaxos.cluster.nodes", "1,2,3");
		assertThat(output).contains("APPLICATION FAILED TO START", "This node has the peers [n2, n3]",
				"'omnipaxos.transport.port=7000'");
	}

	@Test
	void tablesThatAreMissing(CapturedOutput output) {
		assertFails("omnipaxos.storage.type", "jdbc", "omnipaxos.storage.jdbc.initialize-schema", "never");
		assertThat(output).contains("APPLICATION FAILED TO START", "The storage of this node can't be opened",
				"Set 'omnipaxos.storage.jdbc.initialize-schema' to 'always'");
	}

	@Test
	void storageOfAnotherNode(CapturedOutput output, @TempDir Path directory) {
		String[] database = { "spring.datasource.url", "jdbc:h2:file:" + directory.resolve("db"),
				"omnipaxos.storage.type", "jdbc", "omnipaxos.storage.jdbc.initialize-schema", "always" };
		run(WebApplicationType.NONE, (Object[]) database).close();

		assertThatException().isThrownBy(() -> run(WebApplicationType.NONE, database[0], database[1], database[2],
				database[3], "omnipaxos.server.pid", 2, "omnipaxos.cluster.nodes", "2"));

		assertThat(output).contains("APPLICATION FAILED TO START",
				"configured as cluster omnipaxos, node n2, but its storage was written by cluster omnipaxos, node n1",
				"never served in a cluster, delete it", "Never copy the storage of one node to start another");
	}

	@Test
	void storageThatWasLeftForAnother(CapturedOutput output, @TempDir Path directory) throws Exception {
		Path left = directory.resolve("left");
		Object[] properties = { "omnipaxos.storage.type", "file", "omnipaxos.storage.file.path", left };
		run(WebApplicationType.NONE, properties).close();
		Process move = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
				StorageTool.class.getName(), "move", "file:" + left, "file:" + directory.resolve("new"))
			.inheritIO()
			.start();
		assertThat(move.waitFor()).isZero();

		assertFails(properties);
		assertThat(output).contains("APPLICATION FAILED TO START", "its logs were moved to another storage",
				"Set 'omnipaxos.storage'");
	}

	@Test
	void logThatWasUsedWithOtherNodes(CapturedOutput output, @TempDir Path directory) {
		Object[] alone = { "spring.datasource.url", "jdbc:h2:file:" + directory.resolve("db"), "omnipaxos.storage.type",
				"jdbc", "omnipaxos.storage.jdbc.initialize-schema", "always", "spring.main.sources",
				OneLog.class.getName() };
		appendOne(alone);
		Object[] amongThree = Stream
			.concat(Stream.of(alone), Stream.of("omnipaxos.cluster.nodes", "1,2,3", "omnipaxos.peers.2",
					"http://127.0.0.1:1", "omnipaxos.peers.3", "http://127.0.0.1:1"))
			.toArray();

		assertFailsOnTheWeb(amongThree);

		assertThat(output).contains("APPLICATION FAILED TO START",
				"configured for configuration 1 of {1, 2, 3}, but its log belongs to configuration 1 of {1}",
				"decided entries could be lost", "'omnipaxos.cluster.nodes', 'omnipaxos.cluster.flexible-quorum'",
				"'omnipaxos.cluster.configuration-id'", "docs/log/members.md", "with 1 entry.");
		appendOne(alone);
	}

	private static void appendOne(Object... properties) {
		try (ConfigurableApplicationContext node = run(WebApplicationType.NONE, properties)) {
			assertThat(node.getBean(OneLog.class).log.append("one")).succeedsWithin(Patience.LIMIT);
		}
	}

	@Test
	void typeThatCanNotBeReadAgain(CapturedOutput output) {
		assertFails("spring.main.sources", LossyLog.class.getName());
		assertThat(output).contains("APPLICATION FAILED TO START",
				"Not all of the type of the log 'order' can be stored", "Order.payment is a Payment", "@JsonTypeInfo");
	}

	@Test
	void stateThatCanNotBeStored(CapturedOutput output) {
		assertFails("spring.main.sources", LoggingState.class.getName());
		assertThat(output).contains("APPLICATION FAILED TO START", "The replicated state " + Seats.class.getName(),
				"Seats.log: Logger may be implemented by any class", "make the field static or transient",
				"docs/state/rules.md explains what a state may contain");
	}

	@Test
	void commandThatCanNotBeStored(CapturedOutput output) {
		assertFails("spring.main.sources", LossyCommand.class.getName());
		assertThat(output).contains("APPLICATION FAILED TO START", "The replicated state " + Till.class.getName(),
				"Pay.payment is a Payment", "@JsonTypeInfo");
	}

	/** After its class was renamed, for example: otherwise, the log seems to be empty. */
	@ParameterizedTest
	@ValueSource(strings = { "rocksdb", "file" })
	void logThatNoTypeNames(String type, CapturedOutput output, @TempDir Path directory) {
		Object[] storage = { "omnipaxos.storage.type", type, "omnipaxos.storage." + type + ".path", directory };
		appendOne(
				Stream.concat(Stream.of(storage), Stream.of("spring.main.sources", OneLog.class.getName())).toArray());
		assertThat(output).doesNotContain("no type of the application has this name");
		run(WebApplicationType.NONE, storage).close();
		assertThat(output).contains(
				"This storage contains the log string, but no type of the application has this name",
				"@ReplicatedState(name = \"string\")", "@ReplicatedEntry(name = \"string\")");
	}

	@ParameterizedTest
	@ValueSource(strings = { "rocksdb", "file" })
	void storageThatIsOpenElsewhere(String type, CapturedOutput output, @TempDir Path directory) {
		Object[] storage = { "omnipaxos.storage.type", type, "omnipaxos.storage." + type + ".path", directory };
		try (ConfigurableApplicationContext first = run(WebApplicationType.NONE, storage)) {
			assertThat(first.isRunning()).isTrue();
			assertFails(storage);
		}
		assertThat(output).contains("APPLICATION FAILED TO START", "The storage of this node can't be opened",
				"If another process has opened the storage, stop it first", "each need their own directory");
	}

	/** Spring's tests keep the application of one class while that of the next starts. */
	@Test
	void databaseThatAnotherApplicationOfThisProcessUses(CapturedOutput output, @TempDir Path directory) {
		Object[] database = { "spring.datasource.url", "jdbc:h2:file:" + directory.resolve("db"),
				"omnipaxos.storage.type", "jdbc", "omnipaxos.storage.jdbc.initialize-schema", "always",
				"spring.main.sources", OneLog.class.getName() };
		try (ConfigurableApplicationContext first = run(WebApplicationType.NONE, database)) {
			assertThat(first.isRunning()).isTrue();
			assertFails(database);
		}
		assertThat(output).contains("APPLICATION FAILED TO START", "Log string is open elsewhere", "@DirtiesContext");
	}

	@Test
	void moreLogsThanConnections(CapturedOutput output) {
		assertFails("omnipaxos.storage.type", "jdbc", "omnipaxos.storage.jdbc.initialize-schema", "always",
				"spring.main.sources", LogAndLocks.class.getName(), "spring.datasource.hikari.maximum-pool-size", 1);
		assertThat(output).contains("APPLICATION FAILED TO START",
				"there are 2 logs, and the pool has no more than 1 connections. The logs are [string, omnipaxos.locks]",
				"Each log keeps a connection", "spring.datasource.hikari.maximum-pool-size");
	}

	@Test
	void logsOfOneName(CapturedOutput output) {
		assertFails("spring.main.sources", SameNames.class.getName());
		assertThat(output).contains("APPLICATION FAILED TO START", "describe a log with the name 'string'",
				"Rename all but one of them");
	}

	@Test
	void typesOfOneSimpleName(CapturedOutput output) {
		assertFails("spring.main.sources", SameTypes.class.getName());
		assertThat(output).contains("APPLICATION FAILED TO START", "the same simple name, 'entry'", "First$Entry",
				"Second$Entry", "@ReplicatedEntry(name = ");
	}

	@Test
	void begunInWithAnUnknownLogFailsTheStart(CapturedOutput output) {
		assertFails("spring.main.sources", OneLog.class.getName(), "omnipaxos.cluster.begun-in.strng", 2);
		assertThat(output).contains("APPLICATION FAILED TO START",
				"The property 'omnipaxos.cluster.begun-in.strng' can't be '2'.",
				"It must have the name of a log of this application, one of [string");
	}

	@Test
	void logOfAnApplicationThatIsNoNode(CapturedOutput output) {
		assertThatException().isThrownBy(
				() -> new SpringApplicationBuilder(Application.class, AsksForLocks.class).web(WebApplicationType.NONE)
					.properties("spring.datasource.generate-unique-name=true")
					.run());
		assertThat(output).contains("APPLICATION FAILED TO START", "this application is not a node",
				"Set 'omnipaxos.cluster.discovery' to 'directory'");
	}

	@Test
	void logOfATypeThatIsNotAnnotated(CapturedOutput output) {
		assertThatException().isThrownBy(
				() -> new SpringApplicationBuilder(Application.class, NeedsLog.class).web(WebApplicationType.NONE)
					.properties(ALONE)
					.run());
		assertThat(output).contains("APPLICATION FAILED TO START", "There is no log of the type java.lang.String",
				"@ReplicatedEntry");
	}

	/** For example, in a test of the web layer alone. */
	@Test
	void logWhereTheAutoConfigurationIsLeftOut(CapturedOutput output) {
		assertThatException().isThrownBy(
				() -> new SpringApplicationBuilder(Application.class, NeedsLog.class).web(WebApplicationType.NONE)
					.properties(ALONE)
					.properties("spring.autoconfigure.exclude=" + OmniPaxosLogAutoConfiguration.class.getName())
					.run());
		assertThat(output).contains("APPLICATION FAILED TO START",
				"There is no log of the type java.lang.String: the auto-configuration that creates it is not active here.",
				"@MockitoBean ReplicatedLog<String>");
	}

	@Test
	void logThatProcessingAheadOfTimeDidNotKnowOf() {
		MockEnvironment environment = new MockEnvironment().withProperty("omnipaxos.server.pid", "1");
		FailureAnalyzer analyzer = new MissingLogFailureAnalyzer(environment, new DefaultListableBeanFactory());
		NoSuchBeanDefinitionException failure = new NoSuchBeanDefinitionException(
				ResolvableType.forClassWithGenerics(ReplicatedLog.class, String.class));
		SpringProperties.setFlag(AotDetector.AOT_ENABLED);
		try {
			assertThat(analyzer.analyze(failure)).isNotNull()
				.satisfies((analysis) -> assertThat(analysis.getDescription())
					.contains("when the application was processed ahead of time, it did not say which node it is"))
				.satisfies((analysis) -> assertThat(analysis.getAction()).contains("Set 'omnipaxos.server.pid'"));
		}
		finally {
			SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
		}
	}

	private static void assertFails(Object... properties) {
		assertThatException().isThrownBy(() -> run(WebApplicationType.NONE, properties));
	}

	private static void assertFailsOnTheWeb(Object... properties) {
		assertThatException().isThrownBy(() -> run(WebApplicationType.SERVLET, properties));
	}

	private static ConfigurableApplicationContext run(WebApplicationType web, Object... properties) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class).web(web)
			.properties(ALONE)
			.properties("server.port=0", "server.address=127.0.0.1");
		for (int i = 0; i < properties.length; i += 2) {
			application.properties(Map.of(String.valueOf(properties[i]), properties[i + 1]));
		}
		return application.run();
	}

	@Configuration(proxyBeanMethods = false)
	static class NeedsLog {

		NeedsLog(ReplicatedLog<String> log) {
			throw new IllegalStateException("There is a log after all: " + log);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class AsksForLocks {

		AsksForLocks(ObjectProvider<ClusterLocks> locks) {
			locks.getObject();
		}

	}

	interface Payment {

	}

	record Card(String number) implements Payment {

	}

	record Order(String id, Payment payment) {

	}

	@Configuration(proxyBeanMethods = false)
	static class LossyLog {

		@Bean
		static EntryType<Order> orders() {
			return EntryType.of(Order.class);
		}

	}

	static class Seats {

		final Logger log = LoggerFactory.getLogger(Seats.class);

	}

	@Configuration(proxyBeanMethods = false)
	static class LoggingState {

		@Bean
		static StateType<Seats> seats() {
			return StateType.of(Seats.class);
		}

	}

	static class Till {

	}

	record Pay(Payment payment) implements Command<Till, Integer> {

		@Override
		public Integer applyTo(Till till, Applied at) {
			return 0;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class LossyCommand {

		@Bean
		static StateType<Till> till() {
			return StateType.of(Till.class, Pay.class);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OneLog {

		final ReplicatedLog<String> log;

		OneLog(ReplicatedLog<String> log) {
			this.log = log;
		}

		@Bean
		static EntryType<String> words() {
			return EntryType.of(String.class);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class LogAndLocks {

		@Bean
		static EntryType<String> words() {
			return EntryType.of(String.class);
		}

		@Bean
		StringBuilder user(ClusterLocks locks) {
			return new StringBuilder();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class SameNames {

		@Bean
		static EntryType<String> words() {
			return EntryType.of(String.class);
		}

		@Bean
		static EntryType<Long> numbers() {
			return EntryType.of(Long.class).named("string");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage(basePackageClasses = First.class)
	static class SameTypes {

	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Application {

	}

}
