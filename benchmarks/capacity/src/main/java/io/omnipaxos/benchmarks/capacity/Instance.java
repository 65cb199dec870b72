package io.omnipaxos.benchmarks.capacity;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A process of an application. It ends at its first {@link OutOfMemoryError}. */
final class Instance implements AutoCloseable {

	/** The other compiler would take longer than a short life saves. */
	static final String FIRST_COMPILER = "-XX:TieredStopAtLevel=1";

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final Path output;

	private final int port;

	private final ProcessBuilder command;

	private Process process;

	Instance(Path directory, int port, List<String> program, List<String> settings) throws IOException {
		this.output = Files.createDirectories(directory).resolve("output.txt");
		this.port = port;
		List<String> words = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:+ExitOnOutOfMemoryError"));
		words.addAll(program);
		words.addAll(List.of("--spring.application.name=shop", "--server.address=127.0.0.1", "--server.port=" + port,
				"--management.endpoint.health.show-details=always"));
		words.addAll(settings);
		this.command = new ProcessBuilder(words).redirectErrorStream(true)
			.redirectOutput(Redirect.appendTo(this.output.toFile()));
		this.process = this.command.start();
	}

	void startAgain() throws IOException {
		this.process = this.command.start();
	}

	boolean isUp() throws IOException, InterruptedException {
		try {
			return send("GET", "/actuator/health/omniPaxos").statusCode() == 200;
		}
		catch (ConnectException starting) {
			return false;
		}
	}

	Duration processorTime() {
		return this.process.info().totalCpuDuration().orElseThrow();
	}

	boolean hasLogged(String text) throws IOException {
		return Files.readString(this.output, StandardCharsets.ISO_8859_1).contains(text);
	}

	HttpResponse<String> health() throws IOException, InterruptedException {
		return send("GET", "/actuator/health");
	}

	/** Returns the number in the response, or zero if that is empty. */
	long call(String path) throws IOException, InterruptedException {
		HttpResponse<String> response = send("POST", path);
		if (response.statusCode() != 200) {
			throw new IllegalStateException("%s has failed. See %s".formatted(path, this.output));
		}
		return response.body().isEmpty() ? 0 : Long.parseLong(response.body());
	}

	private HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
		if (!this.process.isAlive()) {
			throw new IllegalStateException("An instance has ended. See " + this.output);
		}
		try {
			return HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path))
				.method(method, BodyPublishers.noBody())
				.timeout(CapacityRun.PATIENCE)
				.build(), BodyHandlers.ofString());
		}
		catch (HttpTimeoutException ex) {
			throw new IllegalStateException("%s has got no response. See %s".formatted(path, this.output), ex);
		}
	}

	/** Kills it, so that the next start gets no snapshot from a stop. */
	void kill() {
		this.process.destroyForcibly().onExit().join();
	}

	@Override
	public void close() {
		kill();
	}

}
