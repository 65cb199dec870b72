package io.omnipaxos.benchmarks.store;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.benchmarks.store.app.StoreApplication;
import io.omnipaxos.test.FreePorts;
import tools.jackson.databind.json.JsonMapper;

import static org.awaitility.Awaitility.await;

/** Three processes of the store or of etcd, and what they have used. Needs Linux. */
final class Nodes implements AutoCloseable {

	static final String HOST = "127.0.0.1";

	static final int SIZE = 3;

	private static final Duration PATIENCE = Duration.ofMinutes(10);

	private final List<Integer> ports;

	private final Path directory;

	private final IntFunction<List<String>> command;

	private final List<Process> processes = new ArrayList<>();

	private final Thread killer = new Thread(() -> this.processes.forEach(Process::destroyForcibly));

	private Nodes(List<Integer> ports, Path directory, IntFunction<List<String>> command) throws IOException {
		this.ports = ports;
		this.directory = directory;
		this.command = command;
		Files.createDirectories(directory);
		Runtime.getRuntime().addShutdownHook(this.killer);
		for (int node = 0; node < SIZE; node++) {
			this.processes.add(start(node));
		}
	}

	private Process start(int node) throws IOException {
		return new ProcessBuilder(this.command.apply(node)).redirectErrorStream(true)
			.redirectOutput(this.directory.resolve("node-%s.txt".formatted(node + 1)).toFile())
			.start();
	}

	/** Has the settings of the README, and those of the pages on compaction and SQL. */
	static Nodes ofStore(Path directory, List<String> jvmOptions) throws IOException {
		List<Integer> ports = FreePorts.take(SIZE);
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		return new Nodes(ports, directory, (node) -> {
			List<String> command = new ArrayList<>(List.of(java, "-Xmx2g", "-Domnipaxos.storage.snapshot-by-size=true",
					"-Domnipaxos.storage.jdbc.defer-projections=true"));
			command.addAll(jvmOptions);
			command.addAll(List.of("-cp", System.getProperty("java.class.path"), StoreApplication.class.getName(),
					"--omnipaxos.cluster.name=kv", "--omnipaxos.cluster.nodes=1,2,3",
					"--omnipaxos.server.pid=" + (node + 1), "--omnipaxos.storage.type=jdbc",
					"--omnipaxos.storage.jdbc.journal=true",
					"--spring.datasource.url=jdbc:h2:file:" + directory.resolve("node-" + (node + 1)),
					"--server.address=" + HOST, "--server.port=" + ports.get(node)));
			IntStream.range(0, SIZE)
				.forEach((peer) -> command.add("--omnipaxos.peers.%s=%s".formatted(peer + 1, url(ports.get(peer)))));
			return command;
		});
	}

	static Nodes ofEtcd(Path directory) throws IOException {
		List<Integer> ports = FreePorts.take(2 * SIZE);
		String peers = IntStream.range(0, SIZE)
			.mapToObj((node) -> "e%s=%s".formatted(node, url(ports.get(SIZE + node))))
			.collect(Collectors.joining(","));
		return new Nodes(ports, directory, (node) -> List.of("etcd", "--name=e" + node,
				"--data-dir=" + directory.resolve("e" + node), "--listen-client-urls=" + url(ports.get(node)),
				"--advertise-client-urls=" + url(ports.get(node)), "--listen-peer-urls=" + url(ports.get(SIZE + node)),
				"--initial-advertise-peer-urls=" + url(ports.get(SIZE + node)), "--initial-cluster=" + peers));
	}

	private static String url(int port) {
		return "http://%s:%s".formatted(HOST, port);
	}

	/** Kills a node of the store, deletes its files, and starts it again. */
	void restartEmpty(int node) throws IOException {
		this.processes.get(node).destroyForcibly().onExit().join();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory, "node-%s.*".formatted(node + 1))) {
			for (Path file : files) {
				Files.delete(file);
			}
		}
		this.processes.set(node, start(node));
	}

	int port(int node) {
		return this.ports.get(node);
	}

	/** Waits until each node answers a path with success. */
	void awaitAnswers(String path) {
		IntStream.range(0, SIZE)
			.forEach((node) -> await().atMost(PATIENCE)
				.pollDelay(Duration.ZERO)
				.pollInterval(Duration.ofMillis(200))
				.ignoreException(UncheckedIOException.class)
				.until(() -> ask(node, path, Object.class) != null));
	}

	<T> T ask(int node, String path, Class<T> type) {
		try (InputStream answer = URI.create(url(port(node)) + path).toURL().openStream()) {
			return JsonMapper.shared().readValue(answer, type);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the processor time of all nodes together. */
	Duration processorTime() {
		return this.processes.stream()
			.map((process) -> process.info().totalCpuDuration().orElseThrow())
			.reduce(Duration.ZERO, Duration::plus);
	}

	/** Returns the bytes that an average node has written to files and sockets. */
	long written() throws IOException {
		long bytes = 0;
		for (Process process : this.processes) {
			bytes += counter("/proc/%s/io".formatted(process.pid()), "wchar: ");
		}
		return bytes / SIZE;
	}

	/**
	 * Returns a node's share of the bytes that the disks of this machine have received.
	 * The counter of a process is far higher, because it has whole large pages of the
	 * cache, of which Linux only writes the changed blocks.
	 */
	static long stored() throws IOException {
		return counter("/proc/vmstat", "pgpgout ") * 1024 / SIZE;
	}

	private static long counter(String file, String name) throws IOException {
		return Files.readAllLines(Path.of(file))
			.stream()
			.filter((line) -> line.startsWith(name))
			.mapToLong((line) -> Long.parseLong(line.substring(name.length())))
			.sum();
	}

	@Override
	public void close() {
		this.processes.forEach((process) -> process.destroyForcibly().onExit().join());
		Runtime.getRuntime().removeShutdownHook(this.killer);
	}

}
