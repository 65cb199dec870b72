package io.omnipaxos.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.test.FreePorts;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;
import org.springframework.boot.web.servlet.ServletRegistrationBean;

/** A transport with a web server at the loopback address, without a log. */
public final class TestNode implements AutoCloseable {

	public static final String CLUSTER = "kv";

	public static final String PATH = "/omnipaxos/stream";

	public static final String LOG = "key-value";

	private static final ClusterConfig CLUSTER_CONFIG = ClusterConfig.of(1, 1, 2, 3);

	final NodeId pid;

	public final PeerStreams transport;

	/** The stored identities of the peers, which remain when the transport is closed. */
	public final PeerStorageIds peerStorageIds = new MemoryStorageFactory("not used", 0).peersIn(1);

	private final int port;

	private final IntFunction<ConfigurableServletWebServerFactory> servers;

	private WebServer server;

	public TestNode(long pid, StreamSettings settings, Map<NodeId, Integer> ports) {
		this(pid, settings, ports, TestNode::tomcat);
	}

	public TestNode(long pid, StreamSettings settings, Map<NodeId, Integer> ports,
			IntFunction<ConfigurableServletWebServerFactory> servers) {
		this(pid, settings, StreamSecurity.NONE, ports, servers);
	}

	/** Creates a node, which uses TLS if there are keys for it. */
	public TestNode(long pid, StreamSettings settings, StreamSecurity security, Map<NodeId, Integer> ports,
			IntFunction<ConfigurableServletWebServerFactory> servers) {
		String scheme = (security.tls() != null) ? "https" : "http";
		this.servers = servers;
		this.pid = new NodeId(pid);
		this.port = ports.get(this.pid);
		this.transport = new PeerStreams(settings, security,
				ports.entrySet()
					.stream()
					.collect(Collectors.toMap(Map.Entry::getKey,
							(entry) -> URI.create(scheme + "://127.0.0.1:" + entry.getValue()))));
		this.server = serve();
	}

	/** Returns the same configuration as the auto-configuration. */
	public static TomcatServletWebServerFactory tomcat(int port) {
		TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(port);
		factory.addEngineValves(new PeerStreamValve());
		return factory;
	}

	private WebServer serve() {
		try {
			ConfigurableServletWebServerFactory factory = this.servers.apply(this.port);
			factory.setAddress(InetAddress.getByName("127.0.0.1"));
			ServletRegistrationBean<?> servlet = new ServletRegistrationBean<>(new PeerStreamServlet(this.transport),
					PATH);
			servlet.setLoadOnStartup(1);
			WebServer server = factory.getWebServer(servlet::onStartup);
			server.start();
			return server;
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	public TestNode start(TransportHandler handler) {
		return start("storage-" + this.pid, handler);
	}

	public TestNode start(String storageId, TransportHandler handler) {
		return start(CLUSTER_CONFIG, storageId, handler);
	}

	public TestNode start(ClusterConfig cluster, String storageId, TransportHandler handler) {
		this.transport.start(local(this.pid, cluster, storageId, this.peerStorageIds), handler);
		return this;
	}

	/** Returns a node without peers. */
	public static LocalNode local(NodeId pid) {
		return local(pid, CLUSTER_CONFIG, "storage-" + pid, new MemoryStorageFactory("not used", 0).peersIn(1));
	}

	private static LocalNode local(NodeId pid, ClusterConfig cluster, String storageId, PeerStorageIds known) {
		return new LocalNode(CLUSTER, pid, 1, storageId, known, new OmniPaxosConfig(cluster, ServerConfig.of(pid)));
	}

	WebServer server() {
		return this.server;
	}

	void stopServer() {
		this.server.stop();
		this.server.destroy();
	}

	void startServer() {
		this.server = serve();
	}

	public URI uri() {
		return URI.create("http://127.0.0.1:" + this.port + PATH);
	}

	Envelope to(long peer, long round) {
		return heartbeat(this.pid.value(), peer, round);
	}

	public static Envelope heartbeat(long from, long to, long round) {
		return new Envelope(new NodeId(from), new NodeId(to), 1, new HeartbeatRequest(1, round));
	}

	public static StreamSettings settings() {
		return settings(Duration.ofSeconds(5));
	}

	/** Without a log, streams are silent, and so are reopened after this time. */
	static StreamSettings settings(Duration silenceTimeout) {
		return new StreamSettings(PATH, 32 << 20, Duration.ofSeconds(2), Duration.ofSeconds(2), silenceTimeout,
				Duration.ofMillis(50), Duration.ofSeconds(1), Duration.ofSeconds(1), 10_000, 64 << 20);
	}

	/** Returns a port for each node. */
	public static Map<NodeId, Integer> freePorts(long... pids) {
		return Arrays.stream(pids).boxed().collect(Collectors.toMap(NodeId::new, (pid) -> FreePorts.take()));
	}

	@Override
	public void close() {
		this.transport.close();
		stopServer();
	}

}
