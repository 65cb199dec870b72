package io.omnipaxos.http.internal.recognising;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.NodeAddresses;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.Transport.Peers;

/**
 * This node and its present peers, which may change while streams are open. Thread-safe.
 */
public final class PeerDirectory {

	private final LocalNode self;

	private final NodeAddresses settings;

	private final boolean found;

	/** Addresses that authenticated peers have reported. */
	private final Map<NodeId, URI> told = new ConcurrentHashMap<>();

	/** Addresses at which peers have last accepted a stream. */
	private final Map<NodeId, URI> reached = new ConcurrentHashMap<>();

	private volatile Peers peers;

	/**
	 * Creates a directory.
	 * @param self this node
	 * @param settings configured addresses
	 * @param found whether discovery has found them instead
	 */
	public PeerDirectory(LocalNode self, NodeAddresses settings, boolean found) {
		this.self = self;
		this.settings = settings;
		this.found = found;
		this.peers = self.peers();
	}

	public LocalNode self() {
		return this.self;
	}

	public Peers peers() {
		return this.peers;
	}

	/** Sets the peers. */
	public void change(Peers next) {
		this.peers = next;
		this.told.keySet().removeIf((peer) -> !next.contain(peer));
		this.reached.keySet().removeIf((peer) -> !next.contain(peer));
	}

	/** Returns the configuration of this node. */
	public ClusterConfig configuration() {
		return this.peers.configuration();
	}

	/** Returns what this node reports of itself. */
	public Introduction introduction() {
		URI own = this.settings.of(this.self.pid());
		Peers now = this.peers;
		return new Introduction(now.learner(), (own != null) ? own.toString() : "",
				(now.oldest() < now.configuration().configurationId()) ? now.oldest() : 0);
	}

	/** Returns whether discovery has found the nodes, and no setting names them. */
	public boolean isFound() {
		return this.found;
	}

	/** Returns whether the address of a node is in the settings. */
	public boolean isConfigured(NodeId node) {
		return !this.found && this.settings.of(node) != null;
	}

	/**
	 * Returns the possible addresses of a node in the order of preference: the one that
	 * it has reported itself, the one from the log or an operator, and the one in the
	 * settings. The second one comes first once the node was reached there, and replaces
	 * that of the settings for a node that is being added.
	 */
	public List<URI> addressesOf(NodeId node) {
		Peers now = this.peers;
		String text = now.addresses().getOrDefault(node, "");
		URI named = Introduction.isAddress(text) ? URI.create(text) : null;
		boolean confirmed = named != null && named.equals(this.reached.get(node));
		boolean added = named != null && !now.configuration().nodes().contains(node);
		return Stream.of(confirmed ? named : null, this.told.get(node), named, added ? null : this.settings.of(node))
			.filter(Objects::nonNull)
			.distinct()
			.toList();
	}

	/**
	 * Returns the addresses whose hosts the certificate of a node may name. That of the
	 * settings always counts, even if the node is not connected to there.
	 */
	public List<URI> certifiedAddressesOf(NodeId node) {
		return Stream.concat(addressesOf(node).stream(), Stream.ofNullable(this.settings.of(node))).distinct().toList();
	}

	/** Returns the possible addresses of all nodes. */
	public Collection<URI> addresses() {
		List<URI> all = new ArrayList<>(addressesOf(this.self.pid()));
		this.peers.addresses().keySet().forEach((peer) -> all.addAll(addressesOf(peer)));
		return all;
	}

	/** Returns the known address of each node, including this one. */
	public Map<NodeId, String> whereabouts() {
		Map<NodeId, String> found = new TreeMap<>();
		Stream.concat(Stream.of(this.self.pid()), this.peers.addresses().keySet().stream())
			.forEach((node) -> addressesOf(node).stream()
				.findFirst()
				.ifPresent((address) -> found.put(node, address.toString())));
		return found;
	}

	NodeAddresses settings() {
		return this.settings;
	}

	/** Returns whether the settings contain the address of this particular node. */
	boolean names(NodeId node) {
		return this.settings.named().containsKey(node);
	}

	/** Records the address at which a peer has accepted a stream. */
	public void reached(NodeId peer, URI address) {
		this.reached.put(peer, address);
	}

	/** Records the address that an authenticated peer has reported. */
	public void hear(NodeId peer, Introduction introduction) {
		if (!introduction.address().isEmpty() && this.peers.contain(peer)) {
			this.told.put(peer, URI.create(introduction.address()));
		}
	}

}
