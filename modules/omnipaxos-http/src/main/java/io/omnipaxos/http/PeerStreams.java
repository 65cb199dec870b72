package io.omnipaxos.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.address.Loopback;
import io.omnipaxos.http.internal.founding.Founding;
import io.omnipaxos.http.internal.founding.GreetingExchange;
import io.omnipaxos.http.internal.founding.OtherCluster;
import io.omnipaxos.http.internal.founding.Welcome;
import io.omnipaxos.http.internal.receiving.IncomingStreams;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.receiving.StreamEntrance;
import io.omnipaxos.http.internal.recognising.PeerCertificates;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.PeerRecognition;
import io.omnipaxos.http.internal.recognising.StreamAdmission;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.sending.ClientExecutor;
import io.omnipaxos.http.internal.sending.PeerHttp;
import io.omnipaxos.http.internal.sending.PeerLink;
import io.omnipaxos.http.internal.sending.PeerLinks;
import io.omnipaxos.http.internal.sending.StreamClient;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportHandler;
import io.omnipaxos.node.wire.FrameCodec;
import io.omnipaxos.node.wire.FrameFormat;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transports messages in peer streams, which are long-lived HTTP requests, one to each
 * peer. The streams of the peers arrive through a {@link PeerStreamServlet}. Before
 * {@link #start} and after {@link #close}, it answers that the node does not run.
 * Thread-safe.
 */
public final class PeerStreams implements Transport {

	private static final Logger logger = LoggerFactory.getLogger(PeerStreams.class);

	/**
	 * Number of silence timeouts after which a stream is closed if the web server does
	 * not do that. Peers reconnect after a single one.
	 */
	private static final int SILENCES = 12;

	private final StreamSettings settings;

	/** Set before the start where discovery finds the nodes. */
	private volatile NodeAddresses addresses;

	private StreamSecurity security;

	/** Context path of this application, as reported by its web server. */
	private volatile String contextPath = "";

	private volatile @Nullable Running running;

	private volatile @Nullable Founding founding;

	private volatile @Nullable OtherCluster otherCluster;

	/** Creates connections for greetings, which begin before the node. */
	private @Nullable PeerHttp greetings;

	/**
	 * Creates a transport with default settings, which has to be started.
	 * @param security how the nodes authenticate each other
	 * @param peers addresses of the nodes' web servers, which may include this node
	 */
	public PeerStreams(StreamSecurity security, Map<NodeId, URI> peers) {
		this(StreamSettings.DEFAULTS, security, peers);
	}

	/**
	 * Creates a transport, which has to be started.
	 * @param settings settings
	 * @param security how the nodes authenticate each other
	 * @param peers addresses of the peers' web servers, without the path of the streams
	 */
	public PeerStreams(StreamSettings settings, StreamSecurity security, Map<NodeId, URI> peers) {
		this(settings, security, new NodeAddresses(peers, null));
	}

	/**
	 * Creates a transport, which has to be started.
	 * @param settings settings
	 * @param security how the nodes authenticate each other
	 * @param addresses addresses of the nodes' web servers, without the path of the
	 * streams. If this node is included, it can tell others its address
	 */
	public PeerStreams(StreamSettings settings, StreamSecurity security, NodeAddresses addresses) {
		this.settings = settings;
		this.addresses = addresses;
		this.security = security;
	}

	/**
	 * Reopens all streams of this node with other keys. The streams of the peers are not
	 * affected.
	 * @param tls configuration for connections to the peers
	 */
	public synchronized void renew(PeerTls tls) {
		this.security = this.security.with(tls);
		PeerHttp search = this.greetings;
		if (search != null) {
			search.renew(tls);
		}
		Running now = this.running;
		if (now != null) {
			now.http().renew(tls);
			now.links().all().forEach(PeerLink::renew);
		}
	}

	@Override
	public synchronized void start(LocalNode self, TransportHandler handler) {
		if (this.running != null) {
			throw new IllegalStateException("The transport is already running");
		}
		ScheduledThreadPoolExecutor executor = Pools.timer(DaemonThread.named("omnipaxos-streams"));
		executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
		PeerDirectory directory = new PeerDirectory(self, this.addresses, this.founding != null);
		PeerCertificates certificates = new PeerCertificates(directory::certifiedAddressesOf,
				this.security.peerNames());
		PeerHttp http = new PeerHttp(this.settings.connectTimeout(),
				new ClientExecutor(threads("omnipaxos-to-peer"), executor), this.security, certificates);
		PeerRecognition recognition = new PeerRecognition(self.peerStorageIds());
		PeerLinks links = new PeerLinks((peer) -> {
			StreamClient client = new StreamClient(http, directory, peer, recognition, this.settings,
					() -> this.contextPath);
			return new PeerLink(client, new FrameCodec(FrameFormat.CBOR, this.settings.maxFrameBytes()), this.settings,
					executor, handler, this::names);
		});
		ExecutorService readers = threads("omnipaxos-from-peer");
		IncomingStreams incoming = new IncomingStreams(directory,
				new StreamAdmission(directory, this.security.isLocked(), handler), recognition, handler, links,
				readers);
		StreamEntrance entrance = StreamEntrance.of(incoming, this.security, directory, certificates,
				this.settings.maxFrameBytes());
		boolean begins = this.founding == null && self.peers().equals(Peers.of(self.config()));
		links.change(begins ? self.peers().addresses().keySet() : found(directory));
		Welcome welcome = new Welcome(
				new GreetingExchange(self.cluster(), this.settings, this.security, () -> http.client(NodeId.NONE)),
				directory, handler, this.otherCluster);
		this.running = new Running(http, directory, links, entrance, welcome, handler, executor, readers);
		Founding found = this.founding;
		if (found != null) {
			found.begin();
		}
		long silence = this.settings.silenceTimeout().toNanos();
		executor.scheduleWithFixedDelay(() -> incoming.cutSilent(SILENCES * silence), silence, silence,
				TimeUnit.NANOSECONDS);
	}

	@Override
	public boolean canChangePeers() {
		return true;
	}

	@Override
	public void changePeers(Peers peers) {
		Running now = this.running;
		if (now != null) {
			now.directory().change(peers);
			now.links().change(found(now.directory()));
			// Incoming streams may have to wait for the storage, which must not block the
			// caller.
			now.executor().execute(now.entrance().streams()::dismissOthers);
		}
	}

	/**
	 * A node without an address in one log must not prevent communication with the
	 * others.
	 */
	private static List<NodeId> found(PeerDirectory directory) {
		return directory.peers().addresses().keySet().stream().filter((peer) -> isFound(directory, peer)).toList();
	}

	private static boolean isFound(PeerDirectory directory, NodeId peer) {
		boolean found = !directory.addressesOf(peer).isEmpty();
		// Discovery finds it as soon as it runs.
		if (!found && !directory.isFound()) {
			logger.warn("The address of {} is not known, so it gets no messages. Start it, or add it with its address",
					peer);
		}
		return found;
	}

	@Override
	public Map<NodeId, String> addresses() {
		Running now = this.running;
		return (now != null) ? now.directory().whereabouts() : Map.of();
	}

	@Override
	public Map<NodeId, String> names() {
		Founding begun = this.founding;
		return (begun != null) ? begun.names() : Map.of();
	}

	@Override
	public boolean finds(NodeId node) {
		Running now = this.running;
		return security().isLocked() || (now != null && !now.directory().addressesOf(node).isEmpty());
	}

	@Override
	public boolean provesPeers() {
		return security().isLocked();
	}

	@Override
	public @Nullable String objectionTo(String address) {
		Running now = this.running;
		boolean onlyThisMachine = now != null && security().takesOnlyFromThisMachine(now.directory().addresses());
		return (onlyThisMachine && !address.isEmpty() && !Loopback.areAll(List.of(URI.create(address))))
				? "All nodes are on this machine and have no secret, so connections from other machines are refused."
						+ " To use several machines, first set 'omnipaxos.transport.secret' to the same secret on"
						+ " every node"
				: null;
	}

	/** Creates an executor whose idle threads end after a while. */
	static ExecutorService threads(String name) {
		return Pools.elastic(DaemonThread.named(name));
	}

	@Override
	public void send(String log, List<Envelope> messages) {
		Running now = this.running;
		if (now == null) {
			return;
		}
		now.links().send(log, messages);
	}

	@Override
	public void gather(Runnable sending) {
		Running now = this.running;
		if (now != null) {
			now.links().gather(sending);
		}
		else {
			sending.run();
		}
	}

	@Override
	public Map<NodeId, PeerConnection> connections() {
		Running now = this.running;
		return (now != null) ? now.links().connections() : Map.of();
	}

	@Override
	public boolean hasEnded(NodeId peer) {
		Running now = this.running;
		return now != null && now.links().hasEnded(peer);
	}

	/** Accepts or refuses a request of a peer. */
	void receive(PeerRequest request) throws IOException {
		Running now = this.running;
		Founding begun = this.founding;
		OtherCluster waiting = this.otherCluster;
		try {
			boolean greeting = GreetingExchange.isGreeting(request);
			if (begun != null && greeting) {
				begun.receive(request);
			}
			else if (now == null && greeting && waiting != null && !waiting.free().isDone()) {
				waiting.receive(request);
			}
			else if (now == null) {
				throw IncomingStreams.stopping();
			}
			else if (greeting) {
				now.welcome().receive(request);
			}
			else {
				now.entrance().receive(request);
			}
		}
		catch (StreamRefusedException ex) {
			request.refuse(ex);
		}
	}

	/**
	 * Finds the cluster of a node, or founds one with other instances, and then starts
	 * the node there. A node whose storage has taken part in a cluster resumes in that
	 * one, wherever its other nodes are now. What it waits for is logged.
	 * @param node node that uses this transport, and is not started
	 * @param discovery finds the instances, this one included
	 * @param founders how many instances found a cluster at least
	 * @param voters how many of them vote
	 * @return future that completes when the node has started, and fails if it can't
	 */
	public synchronized CompletableFuture<Void> find(OmniPaxosNode node, Discovery discovery, int founders,
			int voters) {
		ExecutorService threads = threads("omnipaxos-greetings");
		PeerHttp http = new PeerHttp(this.settings.connectTimeout(), threads, this.security,
				new PeerCertificates((peer) -> List.of(), this.security.peerNames()));
		this.greetings = http;
		GreetingExchange exchange = new GreetingExchange(node.clusterName(), this.settings, this.security,
				() -> http.client(NodeId.NONE));
		Founding begun = new Founding(node, exchange, discovery, founders, voters, new FoundingHost(), threads);
		this.founding = begun;
		return begun.begin();
	}

	/**
	 * Waits before the first start of a node whose settings name its cluster, for as long
	 * as instances of a running cluster of the same name greet it: it would start an
	 * empty cluster next to theirs. Without such instances, this takes 1.5 seconds. A
	 * node that has data, or is not in its own configuration, does not wait. One that
	 * {@linkplain StreamSecurity#takesOnlyFromThisMachine only accepts streams from its
	 * machine} starts at once. Later, the node takes no writes while a cluster greets it
	 * that takes precedence.
	 * @param node node that uses this transport, and is not started. The web server has
	 * to run already
	 * @return future that completes when the node may be started, and fails if this
	 * transport is closed before
	 */
	public synchronized CompletableFuture<Void> awaitNoOtherCluster(OmniPaxosNode node) {
		OtherCluster waiting = new OtherCluster(node, provesPeers(),
				new GreetingExchange(node.clusterName(), this.settings, this.security, HttpClient::newHttpClient));
		this.otherCluster = waiting;
		List<URI> nodes = node.configuration()
			.nodes()
			.stream()
			.map(this.addresses::of)
			.filter(Objects::nonNull)
			.toList();
		return this.security.takesOnlyFromThisMachine(nodes) ? CompletableFuture.completedFuture(null)
				: waiting.free().copy();
	}

	/** Sets the path of the web server below which {@link #path()} is. */
	void servedBelow(String path) {
		this.contextPath = path;
	}

	/** Returns the path to which peers send their requests. */
	String path() {
		return this.settings.path();
	}

	synchronized StreamSecurity security() {
		return this.security;
	}

	@Override
	public synchronized void close() {
		Founding begun = this.founding;
		if (begun != null) {
			begun.end();
		}
		OtherCluster waiting = this.otherCluster;
		if (waiting != null) {
			waiting.end();
		}
		Running now = this.running;
		if (now == null) {
			return;
		}
		try {
			endInOrder(now, this.settings.closeTimeout());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		IncomingStreams streams = now.entrance().streams();
		streams.refuseAll();
		streams.cutAllLater();
		now.links().all().forEach(PeerLink::cut);
		now.executor().shutdownNow();
		now.readers().shutdown();
		this.running = null;
	}

	/**
	 * Ends the streams to the peers, after which the peers end theirs.
	 */
	private static void endInOrder(Running now, Duration timeout) throws InterruptedException {
		long deadline = System.nanoTime() + timeout.toNanos();
		now.entrance().streams().close();
		CompletableFuture<?>[] ends = now.links().all().stream().map(PeerLink::close).toArray(CompletableFuture[]::new);
		try {
			CompletableFuture.allOf(ends).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.debug("Some peers have not confirmed the end of their streams", ex);
		}
		now.entrance().streams().awaitEnd(deadline);
	}

	/** What the search for the cluster needs of this transport. */
	private final class FoundingHost implements Founding.Host {

		@Override
		public boolean provesPeers() {
			return PeerStreams.this.provesPeers();
		}

		@Override
		public void located(Map<NodeId, String> found) {
			PeerStreams.this.addresses = new NodeAddresses(found.entrySet()
				.stream()
				.collect(Collectors.toMap(Map.Entry::getKey, (one) -> URI.create(one.getValue()))), null);
		}

		@Override
		public void met(NodeId node, String address) {
			Running now = PeerStreams.this.running;
			PeerLink link = (now != null) ? now.links().to(node) : null;
			if (now != null && (link == null || !link.connection().connected())) {
				now.handler().met(node, address);
			}
		}

		@Override
		public void continued(ClusterConfig later) {
			Running now = PeerStreams.this.running;
			if (now != null) {
				now.handler().continued(later);
			}
		}

	}

	/**
	 * The components of a running transport.
	 *
	 * @param http creates connections
	 * @param directory this node and its peers
	 * @param links streams to the peers
	 * @param entrance accepts streams from the peers
	 * @param welcome answers instances that look for a cluster
	 * @param handler receives what arrives
	 * @param executor runs the links
	 * @param readers reads the streams of the peers
	 */
	private record Running(PeerHttp http, PeerDirectory directory, PeerLinks links, StreamEntrance entrance,
			Welcome welcome, TransportHandler handler, ScheduledExecutorService executor, ExecutorService readers) {
	}

}
