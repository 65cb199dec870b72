package io.omnipaxos.sample.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.omnipaxos.test.FreePorts;

import static org.awaitility.Awaitility.await;

/** Processes of the example {@code chat}, behind its nginx. */
final class ChatInstances implements AutoCloseable {

	static final Duration PATIENCE = Duration.ofMinutes(3);

	private final Path directory;

	private final List<String> arguments;

	/** That of the proxy is first. */
	private final List<Integer> ports = FreePorts.take(4);

	private final Map<Integer, Process> processes = new HashMap<>();

	/**
	 * Starts the proxy.
	 * @param directory the example, in which it was built
	 * @param arguments those of the instances. They may use {@code ${number}}, and
	 * {@code ${port1}} to {@code ${port3}}
	 */
	ChatInstances(Path directory, String... arguments) throws IOException {
		this.directory = directory;
		this.arguments = List.of(arguments);
		String configuration = Files.readString(directory.resolve("nginx.conf"));
		for (int number = 0; number < this.ports.size(); number++) {
			configuration = configuration.replace(":808" + number, ":" + this.ports.get(number));
		}
		Files.writeString(directory.resolve("test.conf"), configuration);
		run(0, List.of("nginx", "-p", ".", "-c", "test.conf"));
	}

	String url() {
		return "http://127.0.0.1:" + this.ports.get(0);
	}

	void start(int... numbers) throws IOException {
		for (int number : numbers) {
			List<String> command = new ArrayList<>(List.of(
					Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx300m", "-XX:+UseSerialGC",
					"-XX:TieredStopAtLevel=1", "-jar", "target/chat.jar", "--server.port=" + this.ports.get(number)));
			command.add("--number=" + number);
			IntStream.rangeClosed(1, 3).forEach((any) -> command.add("--port" + any + "=" + this.ports.get(any)));
			command.add("--chat.period=1d");
			command.addAll(this.arguments);
			run(number, command);
		}
		for (int number : numbers) {
			await().atMost(PATIENCE)
				.failFast("A process has ended: see " + this.directory,
						() -> !this.processes.values().stream().allMatch(Process::isAlive))
				.until(() -> Files.readString(output(number)).contains("Started ChatApplication"));
		}
	}

	private void run(int number, List<String> command) throws IOException {
		this.processes.put(number,
				new ProcessBuilder(command).directory(this.directory.toFile())
					.redirectErrorStream(true)
					.redirectOutput(output(number).toFile())
					.start());
	}

	private Path output(int number) {
		return this.directory.resolve("process-%s.log".formatted(number));
	}

	int numberOf(int port) {
		return this.ports.indexOf(port);
	}

	int[] running() {
		return this.processes.keySet().stream().mapToInt(Integer::intValue).filter((number) -> number > 0).toArray();
	}

	/** Ends an instance as {@code kill -9} does. */
	void kill(int number) {
		this.processes.remove(number).destroyForcibly().onExit().join();
	}

	@Override
	public void close() {
		this.processes.values().forEach(Process::destroy);
		this.processes.values().forEach((process) -> process.onExit().join());
	}

}
