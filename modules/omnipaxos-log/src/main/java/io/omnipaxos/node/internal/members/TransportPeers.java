package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.Transport.PeerConnection;
import io.omnipaxos.node.Transport.Peers;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that a node talks to: the members of its logs, and connected nodes that
 * follow the logs without a vote. Thread-safe.
 */
public final class TransportPeers {

	private static final Logger logger = LoggerFactory.getLogger(TransportPeers.class);

	/** How long a learner may be disconnected before it is removed. */
	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static final Duration PERIOD = Duration.ofMillis(100);

	private final OmniPaxosConfig config;

	private final NodeId self;

	private final Transport transport;

	private final List<Replica> replicas;

	private final LongSupplier clock;

	private final Map<NodeId, Met> met = new HashMap<>();

	private final Set<NodeId> kept = new HashSet<>();

	/**
	 * Whether the cluster was found at the start. Then its first nodes count as met, and
	 * are forgotten once they are away.
	 */
	private final boolean found;

	/** Events request an update, which also happens from time to time. */
	private volatile long dueNanos;

	private volatile Peers peers;

	/**
	 * Begins with the members that the logs have when the node starts.
	 * @param config settings of the node
	 * @param replicas its logs
	 * @param transport the transport to update
	 * @param addresses addresses of nodes that the transport may not know
	 * @param clock returns nanoseconds, by which the absence of a node is measured
	 */
	public TransportPeers(OmniPaxosConfig config, Collection<Replica> replicas, Transport transport,
			Map<NodeId, String> addresses, LongSupplier clock) {
		this.config = config;
		this.self = config.server().pid();
		this.replicas = List.copyOf(replicas);
		this.transport = transport;
		this.clock = clock;
		this.dueNanos = clock.getAsLong();
		this.found = !addresses.isEmpty();
		this.peers = members();
		if (!addresses.isEmpty()) {
			addresses.forEach(this::met);
			this.peers = withLearners(this.peers, this.clock.getAsLong());
		}
	}

	/** Returns the nodes that this one talks to now. */
	public Peers peers() {
		return this.peers;
	}

	/**
	 * Returns the nodes without a vote if this node has none either: the logs do not
	 * connect two of them.
	 */
	public List<NodeId> idle() {
		Peers now = this.peers;
		return now.learner() ? now.addresses()
			.keySet()
			.stream()
			.filter((node) -> !now.configuration().nodes().contains(node))
			.toList() : List.of();
	}

	/**
	 * Adds a node that wants to follow the logs.
	 * @param address its address, empty if it is known or not needed
	 */
	public void met(NodeId node, String address) {
		if (node.equals(this.self) || !this.transport.canChangePeers()) {
			return;
		}
		synchronized (this) {
			Met before = this.met.get(node);
			String reachedAt = (address.isEmpty() && before != null) ? before.address() : address;
			this.met.put(node, new Met(reachedAt, this.clock.getAsLong()));
		}
		changed();
	}

	/**
	 * Adds a node that a peer reports. The peer may not be authenticated: then an
	 * operator has to name the node here, too, or it has to be a member in the log.
	 */
	void heardOf(NodeId node, String address) {
		if (this.transport.provesPeers()) {
			met(node, address);
		}
		else if (this.transport.finds(node)) {
			met(node, "");
		}
	}

	/** Keeps trying to reach these peers, however long they are away. */
	synchronized void keep(Collection<NodeId> nodes) {
		this.kept.addAll(nodes);
	}

	/** Updates the transport soon, if there are changes. */
	public void changed() {
		this.dueNanos = this.clock.getAsLong();
	}

	/** Tells the transport about changes. Called by one thread at a time. */
	public void tick() {
		long now = this.clock.getAsLong();
		if (now - this.dueNanos < 0) {
			return;
		}
		this.dueNanos = now + PERIOD.toNanos();
		Peers next = withLearners(members(), now);
		Peers before = this.peers;
		if (!next.equals(before)) {
			this.peers = next;
			tell(before, next);
		}
	}

	private void tell(Peers before, Peers next) {
		if (this.transport.canChangePeers()) {
			try {
				this.transport.changePeers(next);
			}
			// An exception must not end the thread of the ticks.
			catch (RuntimeException ex) {
				logger.error("The transport does not accept {}", next, ex);
			}
			return;
		}
		Set<NodeId> unreachable = new TreeSet<>(next.addresses().keySet());
		unreachable.removeAll(before.addresses().keySet());
		if (!unreachable.isEmpty()) {
			logger.warn("The logs continue with {}, which the transport of this node can't reach before a restart",
					unreachable);
		}
	}

	/**
	 * The members of all logs; those that the settings name, without a log, or if this
	 * node is none of them and they say whom to ask.
	 */
	private Peers members() {
		ClusterConfig settings = this.config.cluster();
		boolean named = settings.nodes().contains(this.self);
		boolean empty = this.replicas.isEmpty();
		ClusterConfig latest = (named || empty) ? settings : configuration(MemberChanges.leading(this.replicas));
		Map<NodeId, String> addresses = new TreeMap<>(
				((named || this.found) && !empty) ? Map.of() : Peers.of(this.config).addresses());
		boolean learner = false;
		int oldest = empty ? latest.configurationId() : Integer.MAX_VALUE;
		for (Replica replica : this.replicas) {
			ReplicaView view = replica.view();
			ClusterConfig configuration = configuration(replica);
			if (configuration.configurationId() > latest.configurationId()) {
				latest = configuration;
			}
			oldest = Math.min(oldest, configuration.configurationId());
			Membership membership = view.membership();
			configuration.nodes()
				.forEach((node) -> addresses.merge(node,
						(membership != null) ? membership.addresses().getOrDefault(node, "") : "",
						TransportPeers::known));
			learner |= view.status().learner();
		}
		addresses.remove(this.self);
		return new Peers(latest, addresses, learner, oldest);
	}

	private static String known(String one, String other) {
		return one.isEmpty() ? other : one;
	}

	private static ClusterConfig configuration(Replica replica) {
		return replica.view().status().configuration();
	}

	/**
	 * Adds those that follow without a vote. A removed member is one of them, until it is
	 * stopped. The address of their last connection is newer than the one in the logs.
	 */
	private synchronized Peers withLearners(Peers members, long now) {
		this.peers.addresses().forEach((node, address) -> {
			if (!members.contain(node)) {
				this.met.putIfAbsent(node, new Met(address, now));
			}
		});
		forgetThoseAway(members, now);
		Map<NodeId, String> all = new TreeMap<>(members.addresses());
		this.met.forEach((node, one) -> all.merge(node, one.address(), (named, met) -> known(met, named)));
		return new Peers(members.configuration(), all, members.learner(), members.oldest());
	}

	private void forgetThoseAway(Peers members, long now) {
		if (this.met.isEmpty()) {
			return;
		}
		Map<NodeId, PeerConnection> connections = this.transport.connections();
		for (Iterator<Map.Entry<NodeId, Met>> all = this.met.entrySet().iterator(); all.hasNext();) {
			Map.Entry<NodeId, Met> one = all.next();
			PeerConnection connection = connections.get(one.getKey());
			if (members.contain(one.getKey()) || (connection != null && connection.connected())) {
				one.setValue(new Met(one.getValue().address(), now));
			}
			else if (now - one.getValue().seenNanos() > PATIENCE.toNanos() && !this.kept.contains(one.getKey())) {
				logger.info("{} no longer follows the logs",
						this.transport.names().getOrDefault(one.getKey(), one.getKey().toString()));
				all.remove();
			}
		}
	}

	/**
	 * A node that has connected, or that an operator has named.
	 *
	 * @param address its address, empty if it is known or not needed
	 * @param seenNanos time of its last connection
	 */
	private record Met(String address, long seenNanos) {
	}

}
