package io.omnipaxos.autoconfigure.internal;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.http.Discovery;
import io.omnipaxos.http.NodeAddresses;
import io.omnipaxos.http.PeerStreamServlet;
import io.omnipaxos.http.PeerStreams;
import io.omnipaxos.http.PeerTls;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.TransportHandler;
import jakarta.servlet.http.HttpServlet;
import org.jspecify.annotations.Nullable;

/**
 * {@link PeerStreams} of a Spring Boot application, which pause while its web server is
 * stopped. Thread-safe.
 */
public final class HttpTransport extends TransportDecorator {

	private final PeerStreams streams;

	private final HttpServlet servlet;

	/** Restarts it after a pause, or {@code null} if it is not paused. */
	private @Nullable Runnable resumption;

	private @Nullable Runnable start;

	/** The latest peers, after those from the start. */
	private volatile @Nullable Peers peers;

	/**
	 * Creates a transport, which has to be started.
	 * @param settings settings
	 * @param security how the nodes authenticate each other
	 * @param addresses address of the web server of each node, to which the path of the
	 * streams is added. If this node is included, it can tell others its address
	 */
	public HttpTransport(StreamSettings settings, StreamSecurity security, NodeAddresses addresses) {
		this(new PeerStreams(settings, security, addresses));
	}

	private HttpTransport(PeerStreams streams) {
		super(streams);
		this.streams = streams;
		this.servlet = new PeerStreamServlet(streams);
	}

	/**
	 * Reopens all streams of this node with other keys. Streams that peers have opened
	 * are kept.
	 * @param tls configuration for connections to the peers
	 */
	public synchronized void renew(PeerTls tls) {
		this.streams.renew(tls);
	}

	/**
	 * Returns the receiver, which has to be registered at {@link StreamSettings#path()}
	 * with support for asynchronous requests.
	 */
	public HttpServlet servlet() {
		return this.servlet;
	}

	public PeerStreams streams() {
		return this.streams;
	}

	@Override
	public synchronized void start(LocalNode self, TransportHandler handler) {
		super.start(self, handler);
		this.start = () -> this.streams.start(self, handler);
	}

	/**
	 * Finds the cluster of a node, or founds one, and starts the node there.
	 * @see PeerStreams#find
	 */
	public CompletableFuture<Void> find(OmniPaxosNode node, Discovery discovery, int founders, int voters) {
		return this.streams.find(node, discovery, founders, voters);
	}

	/** Closes all streams until {@link #resume}, because the web server is stopped. */
	public synchronized void pause() {
		this.resumption = this.start;
		this.streams.close();
	}

	/** Does nothing after {@link #close}, or without a pause. */
	public synchronized void resume() {
		Runnable paused = this.resumption;
		this.resumption = null;
		if (paused != null) {
			paused.run();
			Peers latest = this.peers;
			if (latest != null) {
				this.streams.changePeers(latest);
			}
		}
	}

	@Override
	public void changePeers(Peers next) {
		this.peers = next;
		super.changePeers(next);
	}

	@Override
	public synchronized void close() {
		this.start = null;
		this.resumption = null;
		super.close();
	}

}
