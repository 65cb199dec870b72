package io.omnipaxos.benchmarks.redis;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.test.FreePorts;

/** Three instances on the loopback interface, and Redis if they use it. */
final class Servers implements AutoCloseable {

	private static final Path OUTPUT = Path.of("benchmarks/redis/target");

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private final List<Integer> ports = FreePorts.take(4);

	private final List<Process> processes = new ArrayList<>();

	private volatile String cookie = "";

	/**
	 * The logs are in memory. Evictions wait for all instances, as if their caches were
	 * read.
	 */
	void startWithOmniPaxos() throws IOException {
		String addresses = this.ports.stream()
			.limit(3)
			.map((port) -> "127.0.0.1:" + port)
			.collect(Collectors.joining(","));
		start(3, "spring-boot-.*redis", "--omnipaxos.cluster.discovery=" + addresses, "--omnipaxos.storage.type=memory",
				"--omnipaxos.cache.keep-lease=true", "--omnipaxos.transport.secret=" + UUID.randomUUID());
	}

	/** One Redis, without a disk and without a replica. */
	void startWithRedis() throws IOException {
		String port = this.ports.get(3).toString();
		run(List.of("redis-server", "--bind", "127.0.0.1", "--port", port, "--save", ""));
		start(3, "omnipaxos-", "--spring.profiles.active=redis", "--spring.cache.type=redis",
				"--spring.data.redis.url=redis://127.0.0.1:" + port);
	}

	void startWithCaffeine() throws IOException {
		start(1, "omnipaxos-|spring-boot-.*redis");
	}

	private void start(int instances, String withoutJars, String... arguments) throws IOException {
		Pattern without = Pattern.compile(withoutJars);
		String classPath = Stream.of(System.getProperty("java.class.path").strip().split(File.pathSeparator))
			.filter((jar) -> !without.matcher(Path.of(jar).getFileName().toString()).lookingAt())
			.collect(Collectors.joining(File.pathSeparator));
		for (int number = 0; number < instances; number++) {
			List<String> command = new ArrayList<>(
					List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx512m",
							"-XX:+UseSerialGC", "-cp", classPath, Instance.class.getName(),
							"--server.address=127.0.0.1", "--server.port=" + this.ports.get(number),
							"--server.tomcat.max-keep-alive-requests=-1", "--spring.application.name=benchmark",
							"--spring.cache.caffeine.spec=maximumSize=10000", "--answering=" + (number == 2)));
			command.addAll(List.of(arguments));
			run(command);
		}
		for (int number = 0; number < instances; number++) {
			awaitSessions(number);
		}
	}

	private void run(List<String> command) throws IOException {
		this.processes.add(new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(OUTPUT.resolve("process-%s.log".formatted(this.processes.size())).toFile())
			.start());
	}

	private void awaitSessions(int instance) {
		long end = System.nanoTime() + PATIENCE.toNanos();
		while (true) {
			try {
				get(instance, "/session/login");
				return;
			}
			catch (UncheckedIOException ex) {
				if (System.nanoTime() - end > 0 || !this.processes.stream().allMatch(Process::isAlive)) {
					throw new IllegalStateException("The instances have not started: see " + OUTPUT, ex);
				}
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
			}
		}
	}

	/** Sends a request of one browser, over a connection that is kept. */
	String get(int instance, String path) {
		try {
			HttpURLConnection connection = (HttpURLConnection) URI
				.create("http://127.0.0.1:" + this.ports.get(instance) + path)
				.toURL()
				.openConnection();
			connection.setRequestProperty("Cookie", this.cookie);
			try (InputStream body = connection.getInputStream()) {
				String set = connection.getHeaderField("Set-Cookie");
				if (set != null) {
					this.cookie = set.substring(0, set.indexOf(';'));
				}
				return new String(body.readAllBytes(), StandardCharsets.UTF_8);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.processes.forEach((process) -> process.destroyForcibly().onExit().join());
	}

}
