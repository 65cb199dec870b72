package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Three nodes that are only connected through nginx, which runs in its own process on the
 * loopback interface, with its own configuration.
 */
@Tag("long")
class NginxTests {

	private static final Logger logger = LoggerFactory.getLogger(NginxTests.class);

	private static final String DEFAULTS = "";

	private static final String CONFIGURATION = """
			daemon off;
			pid nginx.pid;
			events {}
			http {
			  access_log off;
			  %s
			}
			""";

	private static final String SERVER = """
			server {
			  listen 127.0.0.1:%d;
			  location / {
			    proxy_pass http://127.0.0.1:%d;
			    %s
			  }
			}
			""";

	private static final EntryType<String> TEXTS = EntryType.of(String.class).named("texts");

	private static final Pattern DOCUMENTED = Pattern.compile("```nginx\n.*?\\{\n(.*?)\\}\n```", Pattern.DOTALL);

	private final Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);

	private final Map<NodeId, Integer> proxied = TestNode.freePorts(1, 2, 3);

	private final List<AutoCloseable> open = new ArrayList<>();

	private final List<OmniPaxosNode> nodes = new ArrayList<>();

	@TempDir
	private Path directory;

	private Process nginx;

	@BeforeAll
	static void findNginx() {
		boolean installed = Stream.of("/usr/sbin/nginx", "/usr/bin/nginx", "/usr/local/bin/nginx")
			.map(Path::of)
			.anyMatch(Files::isExecutable);
		if (!installed) {
			logger.warn("Skipped, as nginx is not installed: 'apt-get install nginx-light' does that on Debian");
		}
		assumeThat(installed).as("nginx is not installed").isTrue();
	}

	@AfterEach
	void stop() throws Exception {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
		for (AutoCloseable server : this.open) {
			server.close();
		}
		if (this.nginx != null) {
			this.nginx.destroy();
			assertThat(this.nginx.waitFor(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		}
	}

	@Test
	void aClusterFormsBehindItsDefaultSettings() throws Exception {
		startNginx(DEFAULTS);
		startNodes();

		appendEverywhere("a");
		appendEverywhere("b".repeat(900_000));

		patiently().untilAsserted(
				() -> assertThat(details()).isNotEmpty().allMatch((detail) -> detail.startsWith("short requests")));
	}

	@Test
	void streamsPassWithTheSettingsOfTheManual() throws Exception {
		startNginx(documented());
		startNodes();

		for (int i = 0; i < 5; i++) {
			appendEverywhere("b".repeat(900_000));
		}
		assertThat(details()).isNotEmpty().allMatch((detail) -> detail.startsWith("stream to"));
	}

	@Test
	void streamsTakeOverWhenTheSettingsLetThem() throws Exception {
		startNginx(DEFAULTS);
		startNodes();
		patiently().untilAsserted(
				() -> assertThat(details()).isNotEmpty().allMatch((detail) -> detail.startsWith("short requests")));

		configure(documented());
		new ProcessBuilder("kill", "-HUP", Long.toString(this.nginx.pid())).start().waitFor();

		patiently().untilAsserted(
				() -> assertThat(details()).isNotEmpty().allMatch((detail) -> detail.startsWith("stream to")));
		appendEverywhere("c");
	}

	private void startNginx(String settings) throws IOException {
		configure(settings);
		this.nginx = new ProcessBuilder("nginx", "-p", this.directory.toString(), "-c", "nginx.conf", "-e", "error.log")
			.redirectErrorStream(true)
			.redirectOutput(this.directory.resolve("output.txt").toFile())
			.start();
	}

	/** Only configures what nginx requires, and the tested settings. */
	private void configure(String settings) throws IOException {
		String servers = this.ports.keySet()
			.stream()
			.map((pid) -> SERVER.formatted(this.proxied.get(pid), this.ports.get(pid), settings))
			.collect(Collectors.joining());
		Files.writeString(this.directory.resolve("nginx.conf"), CONFIGURATION.formatted(servers));
	}

	private static String documented() throws IOException {
		Matcher settings = DOCUMENTED.matcher(Files.readString(Path.of("../../docs/deploy/disks.md")));
		assertThat(settings.find()).isTrue();
		return settings.group(1)
			.lines()
			.filter((line) -> !line.contains("proxy_pass"))
			.collect(Collectors.joining("\n"));
	}

	private void startNodes() throws IOException {
		Map<NodeId, URI> addresses = this.proxied.entrySet()
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, (port) -> URI.create("http://127.0.0.1:" + port.getValue())));
		for (NodeId pid : this.ports.keySet()) {
			PeerStreams streams = new PeerStreams(StreamSecurity.ofSecret("a secret that only the nodes know"),
					addresses);
			this.open.add(new PeerStreamServer(streams, new InetSocketAddress("127.0.0.1", this.ports.get(pid))));
			OmniPaxosNode node = OmniPaxosNode
				.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(pid)))
				.storage(new MemoryStorageFactory("storage-" + pid, 0))
				.transport(streams)
				.log(TEXTS)
				.build();
			this.nodes.add(node);
			node.start();
		}
	}

	private void appendEverywhere(String text) throws Exception {
		for (OmniPaxosNode node : this.nodes) {
			long index = node.log(TEXTS).append(text).get(Patience.SECONDS, TimeUnit.SECONDS).index();
			for (OmniPaxosNode reader : this.nodes) {
				reader.log(TEXTS).awaitDecided(index + 1).get(Patience.SECONDS, TimeUnit.SECONDS);
			}
		}
	}

	private List<String> details() {
		return this.nodes.stream()
			.flatMap((node) -> node.transport().connections().values().stream())
			.map(PeerConnection::detail)
			.toList();
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().pollInterval(Duration.ofMillis(20));
	}

}
