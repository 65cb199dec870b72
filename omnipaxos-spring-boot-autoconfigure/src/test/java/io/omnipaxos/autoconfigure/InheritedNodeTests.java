package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;

import static org.assertj.core.api.Assertions.assertThat;

/** A test only becomes the node of the application's settings if it asks for that. */
class InheritedNodeTests {

	private static final String APPLICATION = """
			omnipaxos.cluster.name=kv
			omnipaxos.cluster.nodes=1,2,3
			omnipaxos.server.pid=${node:2}
			omnipaxos.peer-address=http://127.0.0.1:{pid}
			omnipaxos.transport.secret=${KV_SECRET}
			omnipaxos.storage.type=file
			omnipaxos.storage.file.path=DIR/real
			""";

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                                                         | TEST
			omnipaxos.storage.type=memory                              | TEST
			omnipaxos.storage.file.path=own                            | TEST
			omnipaxos.cluster.nodes=2                                  | TEST
			spring.profiles.active=test                                | TEST
			spring.config.additional-location=optional:classpath:/own/ | TEST
			omnipaxos.cluster.nodes=2 omnipaxos.storage.file.path=own  | STATIC
			omnipaxos.peer-address=own omnipaxos.storage.type=memory   | STATIC
			omnipaxos.server.pid=2                                     | STATIC
			node=1                                                     | STATIC
			spring.profiles.active=third                               | TEST
			spring.profiles.active=latest                              | TEST
			spring.profiles.active=cluster-test                        | STATIC
			spring.config.name=application-third                       | STATIC
			""")
	void theSettingsOfTheTestDecide(String settings, ClusterMode expected) throws IOException {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertyValues.of(settings.split(" ")).applyTo(environment);
		load(environment, "target/classes", "");
		assertThat(ClusterMode.askedFor(environment, Surroundings.TEST)).isEqualTo(expected);
		assertThat(ClusterMode.askedFor(environment, Surroundings.MACHINE)).isEqualTo(ClusterMode.STATIC);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					target/test-classes  | ''                                                                                        | STATIC
					build/resources/test | ''                                                                                        | STATIC
					test/target/classes  | ''                                                                                        | TEST
					target/classes       | spring.profiles.active=third                                                              | TEST
					target/classes       | omnipaxos.cluster.nodes=2 omnipaxos.storage.type=memory                                   | STATIC
					target/classes       | omnipaxos.cluster.nodes=2 omnipaxos.storage.type=jdbc spring.datasource.url=jdbc:h2:./a   | TEST
					target/classes       | omnipaxos.cluster.nodes=2 omnipaxos.storage.type=jdbc spring.datasource.url=jdbc:h2:mem:a | STATIC
					""")
	void aFileIsFollowedIfItIsForTestsOrHarmless(String folder, String settings, ClusterMode expected)
			throws IOException {
		StandardEnvironment environment = new StandardEnvironment();
		load(environment, folder, settings);
		assertThat(ClusterMode.askedFor(environment, Surroundings.TEST)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			omnipaxos.cluster.nodes=1,2,3                                            | TEST
			omnipaxos.cluster.nodes=1 omnipaxos.storage.file.path=${NODE_ID}         | TEST
			omnipaxos.cluster.nodes=1 omnipaxos.storage.file.path=${DATA}/${NODE_ID} | STATIC
			""")
	void theValueThatTheIdNeedsAsksForNoRealNode(String settings, ClusterMode expected) throws IOException {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertyValues.of("NODE_ID=1", "DATA=own").applyTo(environment);
		load(environment, "target/classes", "omnipaxos.server.pid=${NODE_ID} " + settings);
		assertThat(ClusterMode.askedFor(environment, Surroundings.TEST)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			omnipaxos.cluster.nodes=2 omnipaxos.storage.file.path=${user.home}/kv               | TEST
			omnipaxos.cluster.nodes=2 omnipaxos.storage.file.path=${kv} kv=${java.io.tmpdir}/kv | TEST
			omnipaxos.cluster.nodes=2 omnipaxos.storage.file.path=${user.dir}/${DATA}           | STATIC
			omnipaxos.storage.type=memory omnipaxos.peer-address=http://kv-{pid}:${server.port} | TEST
			""")
	void thePropertiesOfTheJvmAndARandomPortAskForNoRealNode(String settings, ClusterMode expected) throws IOException {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertyValues.of("server.port=0", "DATA=own").applyTo(environment);
		load(environment, "target/classes", settings);
		assertThat(ClusterMode.askedFor(environment, Surroundings.TEST)).isEqualTo(expected);
	}

	@Test
	void theTestKeepsTheNamesOfTheNodeAndWritesToNoStorageOfTheApplication() throws IOException {
		StandardEnvironment environment = new StandardEnvironment();
		load(environment, "target/classes", "");
		WebApplicationContextRunner plain = new WebApplicationContextRunner()
			.withInitializer((context) -> context.getEnvironment().merge(environment))
			.withConfiguration(
					AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosDiscoveryAutoConfiguration.class,
							OmniPaxosHttpTransportAutoConfiguration.class, OmniPaxosFileStorageAutoConfiguration.class,
							OmniPaxosLogAutoConfiguration.class, TomcatServletWebServerAutoConfiguration.class))
			.withUserConfiguration(OneLog.class);
		StorageFactory bean = new MemoryStorageFactory("real", 0);
		Stream.of(plain, plain.withBean(StorageFactory.class, () -> bean)).forEach((test) -> test.run((context) -> {
			assertThat(context.getBean(OneLog.class).log.append("word")).succeedsWithin(Patience.LIMIT);
			assertThat(context.getBean(OmniPaxosNode.class).configuration()).isEqualTo(ClusterConfig.of(1, 2));
			assertThat(context.getBean(OmniPaxosNode.class).clusterName()).isEqualTo("kv");
			assertThat(bean.usedLogs()).isEmpty();
			assertThat(this.directory.resolve("real")).doesNotExist();
		}));
	}

	private void load(ConfigurableEnvironment environment, String folder, String settings) throws IOException {
		Path root = Files.createDirectories(this.directory.resolve(folder));
		Files.writeString(root.resolve("application.properties"),
				APPLICATION.replace("DIR", this.directory.toString().replace('\\', '/')) + settings.replace(' ', '\n'));
		for (String profile : List.of("third", "latest", "cluster-test")) {
			Files.writeString(root.resolve("application-%s.properties".formatted(profile)), "omnipaxos.server.pid=3");
		}
		ClassLoader loader = new URLClassLoader(new URL[] { root.toUri().toURL() }, getClass().getClassLoader());
		ConfigDataEnvironmentPostProcessor.applyTo(environment, new DefaultResourceLoader(loader), null);
	}

}
