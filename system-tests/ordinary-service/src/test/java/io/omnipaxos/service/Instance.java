package io.omnipaxos.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A process of an application, by default of the {@link Shop}. */
final class Instance implements AutoCloseable {

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final int port;

	private final Class<?> application;

	private final Path output;

	private final Process process;

	Instance(Path output, List<String> settings) throws IOException {
		this(Shop.class, FreePorts.take(), output,
				Stream
					.concat(Stream.of("--spring.application.name=shop", "--omnipaxos.cluster.discovery=database"),
							settings.stream())
					.toList());
	}

	Instance(Class<?> application, int port, Path output, List<String> settings) throws IOException {
		this.application = application;
		this.port = port;
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
						"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
						"-Dserver.address=127.0.0.1", "-Dserver.port=" + port, application.getName()));
		command.addAll(settings);
		this.output = output;
		this.process = new ProcessBuilder(command).directory(output.getParent().toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		Runtime.getRuntime().addShutdownHook(new Thread(this.process::destroyForcibly));
	}

	void awaitStart() {
		await().atMost(Duration.ofMinutes(5))
			.failFast(() -> assertThat(this.process.isAlive()).as(this::output).isTrue())
			.until(() -> output().contains("Started " + this.application.getSimpleName()));
	}

	/** Waits for the successful end of a command. */
	void awaitSuccess() {
		assertThat(this.process.onExit()).succeedsWithin(Duration.ofMinutes(5));
		assertThat(this.process.exitValue()).as(this::output).isZero();
	}

	String output() {
		try {
			return Files.readString(this.output);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns whether a request is confirmed within some time. */
	CompletableFuture<Boolean> post(String path, Duration patience) {
		return send(request(path, patience).POST(HttpRequest.BodyPublishers.noBody()))
			.handle((response, failure) -> failure == null && response.statusCode() == 200);
	}

	/** Returns the answer to a request, if it succeeds within some time. */
	Optional<String> tryGet(String path, Duration patience) {
		return answerTo(request(path, patience));
	}

	Optional<String> tryPost(String path, Duration patience) {
		return answerTo(request(path, patience).POST(HttpRequest.BodyPublishers.noBody()));
	}

	private static Optional<String> answerTo(HttpRequest.Builder request) {
		return send(request)
			.handle((response, failure) -> Optional.ofNullable(response)
				.filter((answer) -> answer.statusCode() == 200)
				.map(HttpResponse::body))
			.join();
	}

	String get(String path) {
		HttpResponse<String> response = send(request(path, Duration.ofMinutes(1))).join();
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return response.body();
	}

	private HttpRequest.Builder request(String path, Duration patience) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:%s%s".formatted(this.port, path))).timeout(patience);
	}

	private static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
		return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
	}

	void signal(String name) throws IOException {
		DatabaseServer.run(List.of("sh", "-c", "kill -%s %s".formatted(name, this.process.pid())));
	}

	/** Lets the application shut down, whereas {@link #close()} kills it. */
	void stop() {
		this.process.destroy();
		assertThat(this.process.onExit()).succeedsWithin(Duration.ofMinutes(5));
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
