package io.omnipaxos.sample.votes;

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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import io.omnipaxos.sample.kv.UnpackedSample;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/** A process of the application that users copy, without any setting of this library. */
final class VotesProcess implements AutoCloseable {

	private static final Pattern PORT = Pattern.compile(" started on port (\\d+)(?s:.*)Started VotesApplication");

	private static final List<String> PROGRAM = UnpackedSample
		.program(compiled(Path.of("../examples/starter/src/main/java")), "com.example.votes.VotesApplication");

	/** Several classes start processes at the same time, on few cores. */
	private static final Duration PATIENCE = Duration.ofMinutes(5);

	private static final HttpClient CLIENT = HttpClient.newHttpClient();

	private final Process process;

	private final Path output;

	private final String address;

	/** Starts an instance, as a user does in a directory, and waits until it serves. */
	VotesProcess(Path directory, String... arguments) throws IOException {
		this.output = Files.createTempFile(directory, "instance-", ".log");
		List<String> command = new ArrayList<>(PROGRAM);
		// Without the settings of the sample.
		command.addAll(List.of("--spring.config.name=votes", "--server.address=127.0.0.1"));
		if (Stream.of(arguments).noneMatch((argument) -> argument.startsWith("--server.port="))) {
			command.add("--server.port=0");
		}
		command.addAll(List.of(arguments));
		this.process = new ProcessBuilder(command).directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.output.toFile())
			.start();
		try {
			this.address = "http://127.0.0.1:%s/votes".formatted(port());
		}
		catch (RuntimeException | Error ex) {
			kill();
			throw ex;
		}
	}

	/** Returns the directory of the classes. */
	private static Path compiled(Path sources) {
		try (Stream<Path> files = Files.walk(sources)) {
			Path classes = Files.createTempDirectory("votes");
			Stream<String> options = Stream.of("-parameters", "-proc:none", "-d", classes.toString(), "-cp",
					System.getProperty("java.class.path"));
			Stream<String> names = files.map(Path::toString).filter((name) -> name.endsWith(".java"));
			int status = ToolProvider.getSystemJavaCompiler()
				.run(null, null, null, Stream.concat(options, names).toArray(String[]::new));
			assertThat(status).isZero();
			return classes;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private String port() {
		Awaitility.await()
			.atMost(PATIENCE)
			.failFast("The application has ended", () -> assertThat(this.process.isAlive()).as(this::output).isTrue())
			.untilAsserted(() -> assertThat(output()).containsPattern(PORT));
		return PORT.matcher(output()).results().findFirst().orElseThrow().group(1);
	}

	String output() {
		try {
			return Files.readString(this.output);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns how many votes the choice has with this one. */
	int vote(String choice) {
		return Integer.parseInt(send(HttpRequest.newBuilder(URI.create(this.address + "/" + choice))
			.POST(HttpRequest.BodyPublishers.noBody())));
	}

	/** Returns the counts as JSON. */
	String counts() {
		return send(HttpRequest.newBuilder(URI.create(this.address)));
	}

	private String send(HttpRequest.Builder request) {
		HttpResponse<String> response = CLIENT
			.sendAsync(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString())
			.join();
		if (response.statusCode() != 200) {
			throw new IllegalStateException("%s\n%s".formatted(response.body(), output()));
		}
		return response.body();
	}

	/** Ends it as {@code kill -9} does. */
	void kill() {
		this.process.destroyForcibly().onExit().join();
	}

	@Override
	public void close() {
		this.process.destroy();
		this.process.onExit().join();
	}

}
