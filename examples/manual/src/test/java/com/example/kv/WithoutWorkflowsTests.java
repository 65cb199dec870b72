package com.example.kv;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerPortFileWriter;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

/**
 * Runs the store of the README in a process that lacks {@code omnipaxos-work}. A class
 * loader with a filter would not hide that module from the library's own classes.
 */
@Tag("full")
class WithoutWorkflowsTests {

	@TempDir
	private Path directory;

	@Test
	void theStoreRunsWithHealthAndConsole() throws Exception {
		Process store = start("--spring.main.sources=");
		try {
			RestClient http = RestClient.create("http://127.0.0.1:" + portOf(store));
			await().atMost(Patience.LIMIT)
				.ignoreExceptions()
				.untilAsserted(() -> assertThat(get(http, "/actuator/health/omniPaxos")).contains("\"status\":\"UP\""));

			http.put().uri("/kv/answer").contentType(MediaType.APPLICATION_JSON).body(42).retrieve().toBodilessEntity();

			assertThat(get(http, "/kv/answer")).isEqualTo("{\"key\":\"answer\",\"value\":42}");
			assertThat(get(http, "/actuator")).contains("/actuator/omnipaxos").doesNotContain("omnipaxoswork");
			assertThat(get(http, "/actuator/omnipaxos/console/")).contains("console.js");
			assertThat(get(http, "/actuator/omnipaxos/console/cluster")).contains("\"cluster\":\"kv\"");
			assertThat(get(http, "/actuator/omnipaxos/console/inventory")).contains("Application.report");
			assertThat(contentOf(output())).doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
		}
		finally {
			store.destroyForcibly().waitFor();
		}
	}

	@Test
	void aDurableMethodStopsTheStart() throws Exception {
		Process store = start("--spring.main.sources=" + Shop.class.getName());
		try {
			await().atMost(Patience.LIMIT).until(() -> !store.isAlive());
			assertThat(contentOf(output())).contains("The @Durable methods [send] of " + Receipts.class.getName());
		}
		finally {
			store.destroyForcibly().waitFor();
		}
	}

	private Process start(String sources) throws IOException, URISyntaxException {
		return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", classPathWithoutWorkflows(), Application.class.getName(),
				"--spring.config.name=readme", "--server.port=0", "--omnipaxos.server.pid=1",
				"--omnipaxos.cluster.nodes=1", "--omnipaxos.storage.type=memory", sources,
				"--omnipaxos.console.enabled=true",
				"--management.endpoints.web.exposure.include=health,omnipaxos,omnipaxoswork",
				"--management.endpoint.health.show-components=always")
			.directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output())
			.start();
	}

	private static String classPathWithoutWorkflows() throws URISyntaxException {
		Path work = Path.of(Durable.class.getProtectionDomain().getCodeSource().getLocation().toURI());
		String[] all = System.getProperty("java.class.path").split(File.pathSeparator);
		List<String> others = Stream.of(all).filter((entry) -> !Path.of(entry).equals(work)).toList();
		assertThat(others).hasSize(all.length - 1);
		return String.join(File.pathSeparator, others);
	}

	private String portOf(Process store) throws IOException {
		Path port = this.directory.resolve("application.port");
		await().atMost(Patience.LIMIT).until(() -> port.toFile().length() > 0 || !store.isAlive());
		assertThat(port).as(() -> contentOf(output())).exists();
		return Files.readString(port);
	}

	private File output() {
		return this.directory.resolve("output.log").toFile();
	}

	private static String get(RestClient http, String path) {
		return http.get().uri(path).retrieve().body(String.class);
	}

	/** Stands for a library of the application. */
	static class Receipts {

		@Durable(name = "receipts.send")
		void send(String order) {
		}

	}

	static class Shop extends Receipts {

	}

	/** Adds a method with a role, as those are checked for {@link Durable @Durable}. */
	static class Application {

		public static void main(String[] args) {
			new SpringApplicationBuilder(KvApplication.class, Application.class)
				.listeners(new WebServerPortFileWriter())
				.run(args);
		}

		@OnLeader
		void report() {
		}

	}

}
