package io.omnipaxos.core.internal.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/** What this node knows about the others, except for what only a leader knows. */
public final class PeerStates {

	private final List<Peer> peers = new ArrayList<>();

	public PeerStates(List<NodeId> pids) {
		pids.forEach((pid) -> this.peers.add(new Peer(pid)));
	}

	/**
	 * Creates the peers of the next configuration. Takes over what is known of nodes that
	 * stay, except for their sessions, from {@code before}, which must not be used again.
	 */
	public PeerStates(List<NodeId> pids, PeerStates before) {
		for (NodeId pid : pids) {
			Peer known = before.of(pid);
			Peer peer = (known != null) ? known : new Peer(pid);
			peer.session = 0;
			this.peers.add(peer);
		}
	}

	public boolean contains(NodeId pid) {
		return of(pid) != null;
	}

	public void tick() {
		this.peers.forEach((peer) -> peer.ticksSinceHeard += (peer.ticksSinceHeard < 0) ? 0 : 1);
	}

	public void heard(NodeId pid) {
		Peer peer = of(pid);
		if (peer != null) {
			peer.ticksSinceHeard = 0;
		}
	}

	/**
	 * Records the log that a node holds, and whether it is another one than here. Returns
	 * whether that difference is new.
	 */
	public boolean holds(NodeId pid, long log, boolean another) {
		Peer peer = of(pid);
		if (peer == null) {
			return true;
		}
		boolean news = peer.holdsAnother != another;
		peer.log = log;
		peer.holdsAnother = another;
		return news;
	}

	/** Whether all nodes have reported that their log has no identity. */
	public boolean holdUnnamed() {
		return this.peers.stream().allMatch((peer) -> peer.log == Lineage.UNNAMED);
	}

	/** Returns how many nodes have reported that they hold this log. */
	public int holding(long log) {
		return (int) this.peers.stream().filter((peer) -> peer.log == log).count();
	}

	/** Records the storage of a node. */
	public void hasStorage(NodeId pid, String storageId) {
		Peer peer = of(pid);
		if (peer != null) {
			peer.storageId = storageId;
		}
	}

	/** Records that the connection to a node was lost or restored. */
	public void hasConnection(NodeId pid, boolean there) {
		Peer peer = of(pid);
		if (peer != null) {
			peer.lost = !there;
		}
	}

	/** Returns the last reported storages of the nodes. */
	public Map<NodeId, String> storagesHeard() {
		Map<NodeId, String> storages = new HashMap<>();
		this.peers.stream()
			.filter((peer) -> peer.ticksSinceHeard >= 0 && !peer.storageId.isEmpty())
			.forEach((peer) -> storages.put(peer.pid, peer.storageId));
		return storages;
	}

	/** Returns the nodes that answered in the last round. */
	public List<NodeId> connectedNodes() {
		return this.peers.stream().filter((peer) -> peer.connected).map((peer) -> peer.pid).toList();
	}

	/**
	 * Returns the storages of the nodes that answered in the last round and are still
	 * connected.
	 */
	public Map<NodeId, String> storages() {
		Map<NodeId, String> storages = new HashMap<>();
		this.peers.stream()
			.filter((peer) -> peer.connected && !peer.lost)
			.forEach((peer) -> storages.put(peer.pid, peer.storageId));
		return storages;
	}

	/**
	 * Records the session of a node. Returns the previous one, or zero if none was known.
	 */
	public long lives(NodeId pid, long session) {
		Peer peer = of(pid);
		if (peer == null) {
			return session;
		}
		long before = peer.session;
		peer.session = session;
		return before;
	}

	/** Records the decided index of a node. */
	public void hasDecided(NodeId pid, long index) {
		Peer peer = of(pid);
		if (peer != null) {
			peer.decided = index;
		}
	}

	/** Handles the end of a heartbeat round in which the given nodes have answered. */
	public void roundEnded(Set<NodeId> answered) {
		this.peers.forEach((peer) -> peer.connected = answered.contains(peer.pid));
	}

	/** Returns how many nodes answered in the last round, including this one. */
	public int connected() {
		int connected = 1;
		// Called after each batch, so without the objects that a stream makes.
		for (Peer peer : this.peers) {
			connected += peer.connected ? 1 : 0;
		}
		return connected;
	}

	/** Whether a node answered in the last round. */
	public boolean isConnected(NodeId pid) {
		Peer peer = of(pid);
		return peer != null && peer.connected;
	}

	/** Returns the connected nodes that have decided more than {@code index}. */
	public List<NodeId> connectedBeyond(long index) {
		List<NodeId> ahead = new ArrayList<>();
		this.peers.forEach((peer) -> {
			if (peer.connected && peer.decided > index) {
				ahead.add(peer.pid);
			}
		});
		return ahead;
	}

	public ReplicaStatus.PeerStatus status(NodeId pid, long acceptedIndex) {
		Peer known = of(pid);
		Peer peer = (known != null) ? known : new Peer(pid);
		return new ReplicaStatus.PeerStatus(pid, peer.connected, peer.decided, acceptedIndex, peer.ticksSinceHeard,
				peer.holdsAnother);
	}

	/**
	 * Searches the list, as this happens for every message and is faster than hashing for
	 * so few nodes.
	 */
	private @Nullable Peer of(NodeId pid) {
		for (int i = 0; i < this.peers.size(); i++) {
			if (this.peers.get(i).pid.equals(pid)) {
				return this.peers.get(i);
			}
		}
		return null;
	}

	private static final class Peer {

		private final NodeId pid;

		private boolean connected;

		private boolean lost;

		private String storageId = "";

		private long log;

		private boolean holdsAnother;

		private long decided;

		private long session;

		private long ticksSinceHeard = -1;

		Peer(NodeId pid) {
			this.pid = pid;
		}

	}

}
