package com.example.inventory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Starts the inventory with the settings of the page on Actuator, on free ports. */
@Tag("full")
class ActuatorSetupTests {

	private static final Path PAGE = Path.of("../../docs/operate/actuator.md");

	@Test
	void operatorsGetDetailsMetersAndOperationsAndClientsDoNot() throws IOException {
		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(InventoryApplication.class)
			.properties(settings())
			.run("--server.address=127.0.0.1", "--server.port=0", "--management.server.address=127.0.0.1",
					"--management.server.port=0")) {
			RestTestClient operator = client(application, "local.management.port");
			application.getBean(Shop.class).restock("book", 1).join();

			await().atMost(Duration.ofSeconds(60))
				.untilAsserted(() -> assertThat(get(operator, "/health/readiness")).contains("UP"));
			assertThat(get(operator, "/health/omniPaxos")).contains("inventory");
			assertThat(get(operator, "/prometheus")).contains("omnipaxos_quorum");
			operator.post()
				.uri("/omnipaxos/inventory")
				.contentType(MediaType.APPLICATION_JSON)
				.body(Map.of("operation", "snapshot"))
				.exchange()
				.expectStatus()
				.is2xxSuccessful();
			client(application, "local.server.port").get().uri("/omnipaxos").exchange().expectStatus().isNotFound();
		}
	}

	private static String[] settings() throws IOException {
		return Files.readAllLines(PAGE)
			.stream()
			.filter((line) -> line.startsWith("management."))
			.toArray(String[]::new);
	}

	private static RestTestClient client(ConfigurableApplicationContext application, String port) {
		return RestTestClient.bindToServer()
			.baseUrl("http://127.0.0.1:%s/actuator".formatted(application.getEnvironment().getProperty(port)))
			.build();
	}

	private static String get(RestTestClient client, String path) {
		return client.get()
			.uri(path)
			.exchange()
			.expectStatus()
			.isOk()
			.expectBody(String.class)
			.returnResult()
			.getResponseBody();
	}

}
