package com.example.orders;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Types the commands of the page on the first workflow, with a free port. */
@Tag("full")
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "server.address=127.0.0.1")
@MockitoBean(types = { Bank.class, Warehouse.class })
class OrderCommandsTests {

	private static final Path PAGE = Path.of("../../docs/workflows/first-workflow.md");

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	@LocalServerPort
	private int port;

	@Test
	void anOrderWaitsForItsApprovalAndIsThenDone() throws IOException {
		List<String> commands = Files.readAllLines(PAGE).stream().filter((line) -> line.startsWith("curl ")).toList();
		assertThat(commands).hasSize(4);

		assertThat(type(commands.get(0))).isEqualTo("true");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(type(commands.get(1))).contains("WAITING", "approval"));
		assertThat(type(commands.get(2))).isEqualTo("true");
		await().atMost(PATIENCE).untilAsserted(() -> assertThat(type(commands.get(3))).contains("DONE"));
	}

	private String type(String command) throws IOException {
		String local = command.replace("localhost:8080", "127.0.0.1:" + this.port) + " -sS --noproxy '*' -m 60";
		Process shell = new ProcessBuilder("bash", "-c", local).redirectErrorStream(true).start();
		return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
	}

}
