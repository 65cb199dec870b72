package io.omnipaxos.autoconfigure;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** A real node needs the variables of its deployment, and a test does not. */
@Tag("full")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
class DeploymentSettingsTests {

	private static final String APPLICATION = "omnipaxos.cluster.nodes=1,2,3 server.port=0"
			+ " server.address=127.0.0.1 omnipaxos.peer-address=http://127.0.0.1:{pid} omnipaxos.storage.type=memory"
			+ " kv.directory=node-${omnipaxos.server.pid} ";

	private final StandardEnvironment environment = new StandardEnvironment();

	@ParameterizedTest
	@ValueSource(strings = { "omnipaxos.server.pid=${POD} POD=laptop",
			"omnipaxos.config-file=${TOML} kv.directory=node-1", "",
			"omnipaxos.server.pid=${POD} omnipaxos.cluster.nodes=${NODES} omnipaxos.cluster.name=${KV_NAME}",
			"omnipaxos.server.pid=1 omnipaxos.peers.2=http://${SECOND}:80",
			"omnipaxos.server.pid=1 omnipaxos.peer-address=${PEERS} omnipaxos.transport.secret=${KEY:}",
			"omnipaxos.storage.type=${KIND} omnipaxos.transport.port=${STREAMS} omnipaxos.cluster.discovery=${WHERE}",
			"SPRING_APPLICATION_JSON={\"omnipaxos.server.pid\":1} omnipaxos.server.leader-priority=${RANK}" })
	void aTestRunsAlone(String settings) {
		try (ConfigurableApplicationContext context = application(settings).run()) {
			assertThat(context.getBean(ClusterMode.class)).isEqualTo(ClusterMode.TEST);
			assertThat(context.getBean(OmniPaxosNode.class).configuration()).isEqualTo(ClusterConfig.of(1, 1));
			assertThat(context.getBean(OneLog.class).log.append("word")).succeedsWithin(Patience.LIMIT);
			assertThat(context.getEnvironment().getProperty("kv.directory")).isEqualTo("node-1");
		}
	}

	@Test
	void aConfigurationServerAsksForNoRealNode() {
		this.environment.getPropertySources()
			.addFirst(new MapPropertySource("bootstrapProperties-kv", Map.of("omnipaxos.server.pid", 2)));
		try (ConfigurableApplicationContext context = application("").run()) {
			assertThat(context.getBean(ClusterMode.class)).isEqualTo(ClusterMode.TEST);
		}
	}

	@Test
	void theJsonOfTheTestAsksForTheNode(@TempDir Path directory) {
		try (ConfigurableApplicationContext context = application(
				"omnipaxos.storage.type=file omnipaxos.cluster.nodes=1 omnipaxos.storage.file.path=" + directory)
			.run("--spring.application.json={\"omnipaxos.server.pid\":1}")) {
			assertThat(context.getBean(ClusterMode.class)).isEqualTo(ClusterMode.STATIC);
		}
	}

	@Test
	void noIdIsGuessedForATransportOfTheApplication() {
		SpringApplicationBuilder application = application("omnipaxos.server.pid=${POD}").initializers(
				(context) -> context.getBeanFactory().registerSingleton("transport", new LocalNetwork().transport()));
		assertThatException().isThrownBy(application::run).withStackTraceContaining("must be set by this test");
	}

	@ParameterizedTest
	@CsvSource({ "omnipaxos.server.pid, POD", "omnipaxos.transport.secret, KV_SECRET", "omnipaxos.peers.2, SECOND",
			"omnipaxos.election-timeout, PATIENCE" })
	void aRealNodeNamesTheVariableThatItLacks(String property, String variable, CapturedOutput output) {
		Map<String, Object> own = new HashMap<>(Map.of("omnipaxos.server.pid", "1"));
		own.put(property, "${%s}".formatted(variable));
		this.environment.getPropertySources().addFirst(new MapPropertySource("test", own));
		assertThatException().isThrownBy(application("")::run);
		assertThat(output)
			.contains("The property '%s' contains ${%s}, which is not set.".formatted(property, variable));
	}

	private SpringApplicationBuilder application(String settings) {
		Map<String, Object> inherited = new HashMap<>();
		Stream.of((APPLICATION + settings).split(" "))
			.map((setting) -> setting.split("=", 2))
			.forEach((setting) -> inherited.put(setting[0], setting[1]));
		this.environment.getPropertySources().addLast(new MapPropertySource("application", inherited));
		return new SpringApplicationBuilder(TestPeersTests.Application.class, OneLog.class)
			.environment(this.environment);
	}

}
