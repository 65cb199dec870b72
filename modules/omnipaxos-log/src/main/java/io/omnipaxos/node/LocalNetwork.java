package io.omnipaxos.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.StorageFactory;
import org.jspecify.annotations.Nullable;

/**
 * Connects the nodes of a cluster in one process, for trials and tests. Thread-safe.
 * <p>
 * Messages are neither lost nor repeated nor reordered, until a test cuts links. Nodes
 * are not notified of cut links, but they are notified when a node stops. The sender's
 * thread puts messages into the receiver's inbox, without another thread or a copy.
 * Unknown nodes may join, and follow the logs.
 */
public final class LocalNetwork {

	private final Map<NodeId, LocalTransport> members = new ConcurrentHashMap<>();

	private final Set<Link> cut = ConcurrentHashMap.newKeySet();

	/** Isolated nodes, each with the nodes from which it is disconnected so far. */
	private final Map<NodeId, Set<NodeId>> isolated = new ConcurrentHashMap<>();

	/** Returns a transport for one node, which joins the network when it is started. */
	public Transport transport() {
		return new LocalTransport();
	}

	/** Drops all messages from one node to another from now on. */
	public void cut(NodeId from, NodeId to) {
		this.cut.add(new Link(from, to));
	}

	/** Cuts every link of a node, including those to nodes that join later. */
	public void isolate(NodeId node) {
		this.isolated.put(node, ConcurrentHashMap.newKeySet());
		this.members.values().stream().flatMap(LocalTransport::known).forEach((other) -> isolate(node, other));
	}

	private void isolate(NodeId node, NodeId other) {
		Set<NodeId> before = this.isolated.get(node);
		if (before != null && !other.equals(node) && before.add(other)) {
			cut(node, other);
			cut(other, node);
		}
	}

	/** Restores a link that was cut. Both ends are notified. */
	public void heal(NodeId from, NodeId to) {
		if (this.cut.remove(new Link(from, to))) {
			connected(from, to);
			connected(to, from);
			meet(from, to);
		}
	}

	/** Restores every link. */
	public void healAll() {
		this.isolated.clear();
		List.copyOf(this.cut).forEach((link) -> heal(link.from(), link.to()));
	}

	private void connected(NodeId node, NodeId peer) {
		LocalTransport member = this.members.get(node);
		LocalTransport other = this.members.get(peer);
		if (member != null && other != null && member.talksWith(other)) {
			member.connected(peer);
		}
	}

	private @Nullable LocalTransport reachable(NodeId from, NodeId to) {
		return this.cut.contains(new Link(from, to)) ? null : this.members.get(to);
	}

	private void join(NodeId pid, LocalTransport transport) {
		if (this.members.putIfAbsent(pid, transport) != null) {
			throw new IllegalStateException("There is already a node %s in this network".formatted(pid.value()));
		}
		this.isolated.keySet().forEach((node) -> isolate(node, pid));
		for (NodeId other : this.members.keySet()) {
			if (!other.equals(pid)) {
				introduce(pid, other);
			}
		}
		// The new node may decide what to do with the existing ones.
		for (LocalTransport member : this.members.values()) {
			member.doubted.stream().map(this.members::get).filter(Objects::nonNull).forEach(member::recognise);
		}
	}

	private void introduce(NodeId one, NodeId other) {
		LocalTransport first = this.members.get(one);
		LocalTransport second = this.members.get(other);
		if (first != null && second != null) {
			first.recognise(second);
			second.recognise(first);
		}
		meet(one, other);
		connectedUnlessCut(one, other);
		connectedUnlessCut(other, one);
	}

	/** Introduces two nodes to each other, unless they are peers already. */
	private void meet(NodeId one, NodeId other) {
		LocalTransport first = reachable(other, one);
		LocalTransport second = reachable(one, other);
		if (first != null && second != null && !first.talksWith(second)) {
			first.meets(second);
			second.meets(first);
		}
	}

	/**
	 * Notifies a node that joins of its connections. For a link that is cut, this happens
	 * when it is restored.
	 */
	private void connectedUnlessCut(NodeId node, NodeId peer) {
		if (reachable(node, peer) != null) {
			connected(node, peer);
		}
	}

	private record Link(NodeId from, NodeId to) {
	}

	private final class LocalTransport implements Transport {

		private final LongAdder sent = new LongAdder();

		private final LongAdder lost = new LongAdder();

		/**
		 * Peers with which this node exchanges no messages until it has decided what to
		 * do with them.
		 */
		private final Set<NodeId> doubted = ConcurrentHashMap.newKeySet();

		private volatile @Nullable LocalNode self;

		private volatile @Nullable TransportHandler handler;

		private volatile @Nullable Peers peers;

		@Override
		public void start(LocalNode node, TransportHandler receiver) {
			this.self = node;
			this.peers = node.peers();
			this.handler = receiver;
			join(node.pid(), this);
		}

		@Override
		public boolean canChangePeers() {
			return true;
		}

		@Override
		public void changePeers(Peers next) {
			LocalNode node = this.self;
			Peers before = this.peers;
			if (node != null && before != null) {
				this.peers = next;
				next.addresses()
					.keySet()
					.stream()
					.filter((peer) -> !before.contain(peer))
					.forEach((peer) -> introduce(node.pid(), peer));
			}
		}

		/** A peer that returns without its storage has forgotten its promises. */
		void recognise(LocalTransport other) {
			LocalNode node = this.self;
			Peers others = this.peers;
			LocalNode peer = other.self;
			TransportHandler receiver = other.handler;
			if (node == null || others == null || peer == null || receiver == null || !others.contain(peer.pid())
					|| peer.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)) {
				return;
			}
			Peers ofPeer = other.peers;
			if (ofPeer == null) {
				return;
			}
			this.doubted.remove(peer.pid());
			for (PeerStorageIds known : node.peerStorageIds().since(ofPeer.oldest())) {
				switch (known.recognise(peer.pid(), peer.storageId())) {
					case KNOWN -> known.rememberPeer(peer.pid(), peer.storageId());
					case REPLACED -> receiver.replaced(node.pid(), others.configuration().configurationId());
					case DOUBTFUL -> this.doubted.add(peer.pid());
				}
			}
		}

		/** The nodes that this one knows, including itself. */
		Stream<NodeId> known() {
			LocalNode node = this.self;
			Peers others = this.peers;
			return (node != null && others != null)
					? Stream.concat(Stream.of(node.pid()), others.addresses().keySet().stream()) : Stream.empty();
		}

		/** Whether two nodes are peers of each other. */
		boolean talksWith(LocalTransport other) {
			return knows(other) && other.knows(this) && !doubts(other) && !other.doubts(this);
		}

		private boolean doubts(LocalTransport other) {
			LocalNode node = other.self;
			return node != null && this.doubted.contains(node.pid());
		}

		private boolean knows(LocalTransport other) {
			LocalNode node = other.self;
			Peers others = this.peers;
			return node != null && others != null && others.contain(node.pid());
		}

		/** Notifies the node of another one that knows it, if this is new. */
		void meets(LocalTransport other) {
			LocalNode node = other.self;
			TransportHandler receiver = this.handler;
			if (node != null && receiver != null && other.knows(this) && !knows(other)) {
				receiver.met(node.pid(), "");
			}
		}

		@Override
		public void send(String log, List<Envelope> messages) {
			Set<NodeId> served = new HashSet<>();
			for (Envelope first : messages) {
				if (served.add(first.to())) {
					send(log, first.to(), messages.stream().filter((other) -> other.to().equals(first.to())).toList());
				}
			}
		}

		private void send(String log, NodeId to, List<Envelope> messages) {
			LocalNode node = this.self;
			LocalTransport peer = (node != null) ? reachable(node.pid(), to) : null;
			TransportHandler receiver = (peer != null && talksWith(peer)) ? peer.handler : null;
			if (receiver != null) {
				this.sent.add(messages.size());
				receiver.received(log, messages);
			}
			else {
				this.lost.add(messages.size());
			}
		}

		void connected(NodeId peer) {
			TransportHandler receiver = this.handler;
			if (receiver != null) {
				receiver.connected(peer);
			}
		}

		void disconnected(NodeId peer) {
			TransportHandler receiver = this.handler;
			if (receiver != null) {
				receiver.disconnected(peer);
			}
		}

		@Override
		public Map<NodeId, PeerConnection> connections() {
			LocalNode node = this.self;
			Peers others = this.peers;
			Map<NodeId, PeerConnection> connections = new HashMap<>();
			if (node != null && others != null) {
				for (NodeId peer : others.addresses().keySet()) {
					LocalTransport other = reachable(node.pid(), peer);
					boolean connected = other != null && talksWith(other);
					connections.put(peer, new PeerConnection(connected, connected ? "in this process" : "not reachable",
							this.sent.sum(), this.lost.sum(), 0, 0));
				}
			}
			return connections;
		}

		@Override
		public boolean hasEnded(NodeId peer) {
			LocalNode node = this.self;
			return node != null && !LocalNetwork.this.cut.contains(new Link(node.pid(), peer))
					&& !LocalNetwork.this.members.containsKey(peer);
		}

		@Override
		public void close() {
			LocalNode node = this.self;
			this.self = null;
			this.handler = null;
			if (node != null && LocalNetwork.this.members.remove(node.pid(), this)) {
				LocalNetwork.this.members.values().forEach((other) -> other.disconnected(node.pid()));
			}
		}

	}

}
