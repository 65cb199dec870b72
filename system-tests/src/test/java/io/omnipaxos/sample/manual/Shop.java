package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.sample.kv.UnpackedSample;
import io.omnipaxos.sample.shop.ShopApplication;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A process of the {@link ShopApplication}, which may still be starting. */
final class Shop {

	static final Duration PATIENCE = Duration.ofMinutes(3);

	private static final HttpClient CLIENT = HttpClient.newHttpClient();

	private final Process process;

	private final Path output;

	private final int port;

	Shop(Path directory, int port, List<String> settings) throws IOException {
		List<String> command = new ArrayList<>(UnpackedSample.program(Path.of("target/test-classes").toAbsolutePath(),
				ShopApplication.class.getName()));
		// Without the settings of the sample.
		command
			.addAll(List.of("--spring.config.name=shop", "--spring.application.name=shop", "--server.address=127.0.0.1",
					"--server.port=" + port, "--management.endpoints.web.exposure.include=health,omnipaxos",
					"--management.endpoint.omnipaxos.access=unrestricted"));
		settings.forEach((setting) -> command.add("--" + setting));
		this.port = port;
		this.output = Files.createTempFile(directory, "shop-%s-".formatted(port), ".log");
		this.process = new ProcessBuilder(command).directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.output.toFile())
			.start();
	}

	/** Waits until it is healthy. */
	Shop up() {
		await().atMost(PATIENCE)
			.pollInterval(Duration.ofMillis(500))
			.failFast("The application has ended", () -> assertThat(this.process.isAlive()).as(this::output).isTrue())
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(get("/actuator/health")).contains("\"UP\""));
		return this;
	}

	/**
	 * Waits until it has started without being healthy, and returns what the endpoint
	 * shows.
	 */
	JsonNode down() {
		await().atMost(PATIENCE).until(() -> output().contains("Started ShopApplication"));
		assertThat(send("/actuator/health", HttpRequest.newBuilder(), 503)).contains("DOWN");
		return node();
	}

	/** Waits until it has refused to start, and returns its output. */
	String refusal() {
		assertThat(this.process.onExit()).succeedsWithin(PATIENCE);
		return output();
	}

	private String output() {
		try {
			return Files.readString(this.output);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	void order(String name) {
		post("/orders/" + name, "");
	}

	String orders() {
		return get("/orders");
	}

	long token() {
		return Long.parseLong(post("/token", ""));
	}

	/** Returns what the endpoint shows. */
	JsonNode node() {
		return JsonMapper.shared().readTree(get("/actuator/omnipaxos"));
	}

	/** Waits until it is one of that many voters. */
	void votesAmong(int voters) {
		await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
			JsonNode node = node();
			assertThat(node.get("nodes")).hasSize(voters).contains(node.get("pid"));
		});
	}

	private String get(String path) {
		return send(path, HttpRequest.newBuilder());
	}

	String post(String path, String json) {
		return send(path,
				HttpRequest.newBuilder()
					.header("Content-Type", "application/json")
					.POST(BodyPublishers.ofString(json)));
	}

	private String send(String path, HttpRequest.Builder request) {
		return send(path, request, 200);
	}

	private String send(String path, HttpRequest.Builder request, int status) {
		HttpResponse<String> response = CLIENT
			.sendAsync(request.uri(URI.create("http://127.0.0.1:" + this.port + path)).timeout(PATIENCE).build(),
					BodyHandlers.ofString())
			.join();
		assertThat(response.statusCode()).as(() -> response.body() + "\n" + output()).isEqualTo(status);
		return response.body();
	}

	void stop() {
		this.process.destroy();
		assertThat(this.process.onExit()).succeedsWithin(PATIENCE);
	}

	void kill() {
		this.process.destroyForcibly().onExit().join();
	}

}
