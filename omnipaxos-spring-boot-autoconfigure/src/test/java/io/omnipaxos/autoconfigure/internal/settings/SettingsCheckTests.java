package io.omnipaxos.autoconfigure.internal.settings;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.SpringProperties;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** No setting is without effect and without a word. */
@ExtendWith(OutputCaptureExtension.class)
class SettingsCheckTests {

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosDiscoveryAutoConfiguration.class))
		.withPropertyValues("omnipaxos.cluster.voters=5", "omnipaxos.transport.secret=" + "s".repeat(32));

	@AfterEach
	void runWithoutGeneratedCode() {
		SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
	}

	@Test
	void anUnknownKeyIsNamedEvenIfTheStartFails(CapturedOutput output) {
		this.application.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.node=1")
			.run((context) -> assertThat(context).hasFailed());
		assertThat(output).contains("'omnipaxos.cluster.node' is ignored",
				"The nearest one is 'omnipaxos.cluster.nodes'");
	}

	@Test
	void smallDurationsWithoutAUnitAreNamed(CapturedOutput output) {
		check(ClusterMode.DIRECTORY, "omnipaxos.work.jobs.timeout=30", "omnipaxos.work.timeout.mail.send=999",
				"omnipaxos.state.eraseWithin=2", "omnipaxos.work.timeout.unlimited=0", "omnipaxos.resend-timeout=1000",
				"omnipaxos.flush-timeout=20ms", "omnipaxos.work.retention=30");

		assertThat(output)
			.contains("'omnipaxos.work.jobs.timeout=30' has no unit", "Write 30s for seconds, or 30ms",
					"'omnipaxos.work.timeout.mail.send=999'", "'omnipaxos.state.erase-within=2'")
			.doesNotContain("unlimited", "resend-timeout", "flush-timeout", "retention");
	}

	@Test
	void settingsOfAnotherModeAreNamed(CapturedOutput output) {
		this.application.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("ignored in cluster mode 'fixed node IDs': [omnipaxos.cluster.voters].");

		check(ClusterMode.DIRECTORY, "omnipaxos.cluster.discovery=directory", "omnipaxos.transport.secret=hidden");
		assertThat(output).contains("ignored in cluster mode 'directory': [omnipaxos.transport].")
			.doesNotContain("hidden");

		check(ClusterMode.DATABASE, "omnipaxos.cluster.discovery=database", "omnipaxos.storage.file.path=log",
				"omnipaxos.storage.jdbc.initialize-schema=always");
		assertThat(output).contains("ignored in cluster mode 'database': [omnipaxos.storage.file].");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			cluster.discovery=dns:app storage.file.path=a                           | memory | file
			cluster.discovery=dns:app storage.type=memory storage.rocksdb.path=a    | memory | rocksdb
			cluster.discovery=dns:app storage.type=File storage.rocksdb.path=a      | file   | rocksdb
			cluster.discovery=dns:app storage.type=file storage.memory.max-size=1GB | file   | memory
			server.pid=1 storage.jdbc.initialize-schema=always                      | memory | jdbc
			server.pid=1 storage.type=jdbc storage.file.path=a                      | jdbc   | file
			""")
	void settingsOfAnotherStorageAreNamed(String settings, String used, String ignored, CapturedOutput output) {
		check(settings.contains("dns:") ? ClusterMode.NETWORK : ClusterMode.STATIC,
				Stream.of(settings.split(" ")).map("omnipaxos."::concat).toArray(String[]::new));

		assertThat(output).contains(
				"ignored, because the type of the storage is '%s': [omnipaxos.storage.%s].".formatted(used, ignored));
	}

	@Test
	void aDiscoveryThatLosesToAnotherChoiceIsNamed(CapturedOutput output) {
		check(ClusterMode.NETWORK, "omnipaxos.cluster.discovery=database");
		assertThat(output).contains("not in the database", "a bean of type Discovery");
	}

	@Test
	void theSettingsOfATestAreForOtherInstances(CapturedOutput output) {
		this.application.withPropertyValues("omnipaxos.cluster.discovery=dns:app")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("ignored");
	}

	@Test
	void aBuildAheadOfTimeFixesTheModeAndTheStorage() {
		SpringProperties.setFlag(AotDetector.AOT_ENABLED);
		assertRefused("omnipaxos.cluster.discovery", "cluster mode 'directory'",
				() -> check(ClusterMode.DIRECTORY, "omnipaxos.cluster.discovery=dns:app"));
		assertRefused("omnipaxos.server.pid", "cluster mode 'network'",
				() -> check(ClusterMode.NETWORK, "omnipaxos.server.pid=1"));
		assertRefused("omnipaxos.cluster.discovery", "cluster mode 'fixed node IDs'",
				() -> check(ClusterMode.STATIC, "omnipaxos.cluster.discovery=dns:app"));
		assertRefused("omnipaxos.storage.type", "the storage 'memory'",
				() -> check(ClusterMode.STATIC, "omnipaxos.server.pid=1", "omnipaxos.storage.type=file"));
		check(ClusterMode.STATIC, "omnipaxos.server.pid=1", "omnipaxos.storage.type=memory");
	}

	private static void assertRefused(String property, String built, ThrowingCallable start) {
		assertThatThrownBy(start).cause()
			.isInstanceOfSatisfying(InvalidConfigurationPropertyValueException.class,
					(refusal) -> assertThat(refusal.getName()).isEqualTo(property))
			.hasMessageContaining("processed ahead of time, with " + built);
	}

	/** Checks settings outside of the test, for the beans that a build has defined. */
	private static void check(ClusterMode built, String... settings) {
		MockEnvironment environment = new MockEnvironment();
		TestPropertyValues.of(settings).applyTo(environment);
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerSingleton(ClusterMode.class.getName(), built);
		beans.registerBeanDefinition("omniPaxosConfig", new RootBeanDefinition(OmniPaxosConfig.class));
		beans.registerBeanDefinition("omniPaxosStorageFactory", new RootBeanDefinition(MemoryStorageFactory.class));
		new SettingsCheck(new MockEnvironment()).postProcessBeanFactory(beans);
		// Only the definitions outlast the build.
		beans.destroySingletons();
		CompletableFuture
			.runAsync(() -> new SettingsCheck(environment).postProcessBeanFactory(beans),
					(task) -> new Thread(task).start())
			.join();
	}

}
