package io.omnipaxos.http.internal.sending;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.PeerConnection;
import org.jspecify.annotations.Nullable;

/** The links to all present peers. Thread-safe except for {@link #change}. */
public final class PeerLinks {

	private final Function<NodeId, PeerLink> factory;

	private final Map<NodeId, PeerLink> links = new ConcurrentSkipListMap<>();

	private final Map<Thread, Gathered> gathering = new ConcurrentHashMap<>();

	/**
	 * Creates links to no peer.
	 * @param factory creates the link to a peer, which is then opened
	 */
	public PeerLinks(Function<NodeId, PeerLink> factory) {
		this.factory = factory;
	}

	/**
	 * Opens links to new peers, and closes those to nodes that are not in the collection.
	 */
	public void change(Collection<NodeId> peers) {
		List<NodeId> added = peers.stream().filter((peer) -> !this.links.containsKey(peer)).toList();
		Map<NodeId, PeerLink> opening = new TreeMap<>();
		added.forEach((peer) -> opening.put(peer, this.factory.apply(peer)));
		this.links.putAll(opening);
		opening.values().forEach(PeerLink::open);
		for (NodeId peer : List.copyOf(this.links.keySet())) {
			PeerLink left = peers.contains(peer) ? null : this.links.remove(peer);
			if (left != null) {
				left.leaveForGood();
			}
		}
	}

	/** Returns the link to a node, or {@code null} if it is not a peer. */
	public @Nullable PeerLink to(NodeId node) {
		return this.links.get(node);
	}

	public Collection<PeerLink> all() {
		return List.copyOf(this.links.values());
	}

	/**
	 * Sends messages to those receivers that are peers. Does not wait for the network.
	 */
	public void send(String log, List<Envelope> messages) {
		for (Envelope envelope : messages) {
			PeerLink link = this.links.get(envelope.to());
			if (link != null) {
				link.send(log, envelope);
			}
		}
		Gathered own = this.gathering.isEmpty() ? null : this.gathering.get(Thread.currentThread());
		if (own != null) {
			own.any = true;
		}
		else {
			flush();
		}
	}

	/** Runs an action, and then writes all messages that it has sent. */
	public void gather(Runnable sending) {
		Gathered own = new Gathered();
		this.gathering.put(Thread.currentThread(), own);
		try {
			sending.run();
		}
		finally {
			this.gathering.remove(Thread.currentThread());
			if (own.any) {
				flush();
			}
		}
	}

	private void flush() {
		this.links.values().forEach(PeerLink::flush);
	}

	/** Returns whether the machine of a peer refuses connections to it. May block. */
	public boolean hasEnded(NodeId peer) {
		PeerLink link = this.links.get(peer);
		return link != null && link.isRefused();
	}

	/** Returns the state of the connection to each peer. */
	public Map<NodeId, PeerConnection> connections() {
		Map<NodeId, PeerConnection> connections = new TreeMap<>();
		this.links.forEach((peer, link) -> connections.put(peer, link.connection()));
		return connections;
	}

	/** Whether a thread has messages that are not written yet. */
	private static final class Gathered {

		private boolean any;

	}

}
