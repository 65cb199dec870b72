package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Probe;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.parallel.ResourceLock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The sample with the variables of the Deployment and of Compose, on a real PostgreSQL.
 */
@Tag("long")
@ResourceLock(ManifestTests.LOGGING)
class DatabaseManifestTests {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	@Test
	void aPodAndAContainerShareTheirDataAndShowEachOther() throws IOException {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		String url = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();
		V1Container manifest = pod();
		Map<String, String> variables = new HashMap<>();
		manifest.getEnv().forEach((variable) -> variables.put(variable.getName(), variable.getValue()));

		try (ConfigurableApplicationContext pod = run(variables, url);
				ConfigurableApplicationContext container = run(compose(), url)) {
			for (V1Probe probe : List.of(manifest.getLivenessProbe(), manifest.getReadinessProbe())) {
				String path = probe.getHttpGet().getPath().substring(1);
				patiently().until(() -> client(pod).get(path).status() == 200);
			}
			patiently().until(() -> client(container).get("actuator/health").status() == 200);
			client(pod).put("a", 7).ok();

			assertThat(client(container).get("kv/a").body().get("value").intValue()).isEqualTo(7);
			patiently().untilAsserted(() -> showsTwoInstances(client(pod)));
			assertThat(client(pod).operate(Map.of("alone", true)).body().toString()).contains("have no votes");
		}
	}

	/** Other tests run in this JVM, and their threads may throw. */
	private static ConditionFactory patiently() {
		return await().dontCatchUncaughtExceptions().atMost(PATIENCE);
	}

	private static void showsTwoInstances(KvClient oldest) throws IOException {
		JsonNode health = oldest.get("actuator/health").body().at("/components/omniPaxos/details");
		assertThat(health.at("/logs/keyValue/instances")).hasSize(2);
		assertThat(health.toString()).doesNotContain("learner", "vote", "Peers");
		JsonNode endpoint = oldest.get("actuator/omnipaxos").body();
		assertThat(endpoint.get("nodes")).hasSize(2).contains(endpoint.get("pid"));
		assertThat(endpoint.at("/logs/keyValue/leader")).isEqualTo(endpoint.get("pid"));
		assertThat(endpoint.at("/logs/keyValue/peers/0/decidedIndex").asLong()).isOne();
		assertThat(oldest.get("actuator/metrics").body().toString()).doesNotContain("omnipaxos.peer", "omnipaxos.vote");
		assertThat(gauge(oldest, "omnipaxos.instances")).isEqualTo(2);
		assertThat(gauge(oldest, "omnipaxos.leader")).isEqualTo(1);
		JsonNode console = oldest.get("actuator/omnipaxos/console/cluster?log=keyValue").body();
		assertThat(console.get("instances")).hasSize(2);
		assertThat(console.get("nodes")).hasSize(1);
	}

	private static double gauge(KvClient client, String name) throws IOException {
		return client.get("actuator/metrics/%s?tag=log:keyValue".formatted(name))
			.body()
			.at("/measurements/0/value")
			.asDouble();
	}

	private static V1Container pod() throws IOException {
		return Manifests.objects("deployment.yaml")
			.stream()
			.filter(V1Deployment.class::isInstance)
			.map((deployment) -> ((V1Deployment) deployment).getSpec().getTemplate().getSpec().getContainers().get(0))
			.findFirst()
			.orElseThrow();
	}

	private static Map<String, String> compose() throws IOException {
		try (Reader file = Files.newBufferedReader(Path.of("../deploy/compose.yaml"))) {
			Map<String, Map<String, Map<String, Map<String, String>>>> compose = new Yaml().load(file);
			return compose.get("services").get("app").get("environment");
		}
	}

	/** On another thread, because an application in a test ignores its discovery. */
	private static ConfigurableApplicationContext run(Map<String, String> variables, String url) {
		assertThat(variables).containsEntry("OMNIPAXOS_CLUSTER_DISCOVERY", "database")
			.containsKey("SPRING_DATASOURCE_URL");
		Map<String, Object> environment = new HashMap<>(variables);
		environment.putAll(Map.of("SPRING_DATASOURCE_URL", url, "SPRING_DATASOURCE_USERNAME", "postgres",
				"SPRING_DATASOURCE_PASSWORD", ""));
		SpringApplicationBuilder application = new SpringApplicationBuilder(KeyValueApplication.class)
			.properties("spring.config.name=none", "spring.application.name=shop", "server.address=127.0.0.1",
					"server.port=0", "kv.timeout=60s", "management.endpoints.web.exposure.include=*",
					"management.endpoint.health.show-details=always",
					"management.endpoint.omnipaxos.access=unrestricted", "omnipaxos.console.enabled=true")
			.initializers((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("manifest-systemEnvironment", environment)));
		return CompletableFuture.supplyAsync(application::run, (task) -> new Thread(task).start()).join();
	}

	private static KvClient client(ConfigurableApplicationContext instance) {
		return new KvClient(instance.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
	}

}
