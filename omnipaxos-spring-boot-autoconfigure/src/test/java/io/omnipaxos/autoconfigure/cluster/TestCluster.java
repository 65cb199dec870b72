package io.omnipaxos.autoconfigure.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.cluster.KeyValueApplication.Store;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.Patience;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications on the loopback address, each with its own database: nodes 1 to 3 by
 * default.
 */
final class TestCluster implements AutoCloseable {

	private static final String NOT_WANTED = Stream
		.of(JettyServletWebServerAutoConfiguration.class, ServletWebSecurityAutoConfiguration.class,
				ManagementWebSecurityAutoConfiguration.class)
		.map(Class::getName)
		.collect(Collectors.joining(","));

	static final Duration PATIENCE = Patience.LIMIT;

	private final HttpClient http = HttpClient.newHttpClient();

	private final Map<Integer, Integer> ports = new TreeMap<>();

	private final Map<Integer, ConfigurableApplicationContext> contexts = new TreeMap<>();

	private final Path directory;

	private final String[] arguments;

	private int configurationId;

	private String nodes = "";

	/**
	 * Creates a cluster whose databases are the files {@code node-1} and so on.
	 * @param arguments further arguments of every node
	 */
	TestCluster(Path directory, String... arguments) {
		this.directory = directory;
		this.arguments = arguments;
		configure(1, 1, 2, 3);
	}

	/** Sets the configuration in which nodes are started from now on. */
	void configure(int id, int... pids) {
		this.configurationId = id;
		this.nodes = Arrays.stream(pids).mapToObj(Integer::toString).collect(Collectors.joining(","));
		this.ports.keySet().retainAll(Arrays.stream(pids).boxed().toList());
		for (int pid : pids) {
			this.ports.computeIfAbsent(pid, (added) -> FreePorts.take());
		}
	}

	/** Starts every node that is not running. */
	void startAll() {
		this.ports.keySet().stream().filter((pid) -> !this.contexts.containsKey(pid)).forEach(this::start);
	}

	void start(int pid) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(KeyValueApplication.class).properties(
				"spring.autoconfigure.exclude=" + NOT_WANTED, //
				"server.address=127.0.0.1", //
				"server.port=" + this.ports.get(pid), //
				"spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("node-" + pid), //
				"omnipaxos.storage.jdbc.initialize-schema=always", //
				"omnipaxos.cluster.name=kv", //
				"omnipaxos.cluster.configuration-id=" + this.configurationId, //
				"omnipaxos.cluster.nodes=" + this.nodes, //
				"omnipaxos.server.pid=" + pid, //
				"omnipaxos.election-timeout=200ms", //
				"omnipaxos.shutdown.hand-over-timeout=500ms", //
				"management.endpoints.web.exposure.include=*", //
				"management.endpoint.omnipaxos.access=unrestricted", //
				"omnipaxos.console.enabled=true", //
				"omnipaxos.console.show-entries=true", //
				"management.endpoint.health.show-details=always");
		this.contexts.put(pid, application.properties(peers()).run(this.arguments));
	}

	private Map<String, Object> peers() {
		Map<String, Object> peers = new TreeMap<>();
		this.ports.forEach((pid, port) -> peers.put("omnipaxos.peers." + pid, "http://127.0.0.1:" + port));
		return peers;
	}

	/** Stops some of the running nodes, all at once. */
	void stop(int... pids) {
		Arrays.stream(pids)
			.mapToObj(this.contexts::remove)
			.filter(Objects::nonNull)
			.toList()
			.parallelStream()
			.forEach(ConfigurableApplicationContext::close);
	}

	void stopAll() {
		stop(this.contexts.keySet().stream().mapToInt(Integer::intValue).toArray());
	}

	Store store(int pid) {
		return context(pid).getBean(Store.class);
	}

	ReplicatedLog<KeyValue> log(int pid) {
		return store(pid).values;
	}

	/** Appends at a node, and returns the index of the entry. */
	long append(int pid, String key) {
		CompletableFuture<Appended> appended = log(pid).append(new KeyValue(key, pid));
		assertThat(appended).succeedsWithin(PATIENCE);
		return appended.join().index();
	}

	HttpResponse<String> get(int pid, String path) {
		return send(pid, path, HttpRequest.newBuilder());
	}

	HttpResponse<String> post(int pid, String path, String json) {
		return send(pid, path,
				HttpRequest.newBuilder()
					.header("Content-Type", "application/json")
					.POST(BodyPublishers.ofString(json)));
	}

	HttpResponse<String> send(int pid, String path, HttpRequest.Builder request) {
		URI uri = URI.create("http://127.0.0.1:%d%s".formatted(port(pid), path));
		try {
			return this.http.send(request.uri(uri).build(), BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	ConfigurableApplicationContext context(int pid) {
		ConfigurableApplicationContext context = this.contexts.get(pid);
		if (context == null) {
			throw new IllegalStateException("Node %d does not run".formatted(pid));
		}
		return context;
	}

	int port(int pid) {
		return this.ports.getOrDefault(pid, 0);
	}

	@Override
	public void close() {
		stopAll();
	}

}
