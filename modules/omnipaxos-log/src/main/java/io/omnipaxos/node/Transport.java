package io.omnipaxos.node;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between the nodes of a cluster. May lose, repeat and reorder them,
 * which the protocol tolerates. All logs of a node share one transport.
 * <p>
 * It has to carry every type of message. A node with a disk waits thirty seconds before
 * it votes with a peer whose answers to its questions don't arrive.
 */
public interface Transport extends AutoCloseable {

	/**
	 * Starts to transfer messages.
	 * @param self this node
	 * @param handler receives the messages
	 */
	void start(LocalNode self, TransportHandler handler);

	/**
	 * Sends messages of one log. Never blocks; messages that do not fit into the queues
	 * are dropped. Called by several threads, possibly at the same time.
	 * @param log name of the log
	 * @param messages messages, each with its own address
	 */
	void send(String log, List<Envelope> messages);

	/**
	 * Runs an action that {@linkplain #send sends} messages of several logs. The
	 * transport may hold back the messages of the calling thread until the action ends,
	 * to write them together.
	 * @param sending action that does not block, to be run at once by the calling thread
	 */
	default void gather(Runnable sending) {
		sending.run();
	}

	/** Returns the status of the connection to each peer. */
	Map<NodeId, PeerConnection> connections();

	/**
	 * Returns whether the process of a peer has ended, because its machine refuses
	 * connections to it, or a shared database has lost its connections. That is false for
	 * a peer that is only silent, and if this is not known. May block for up to a second.
	 */
	default boolean hasEnded(NodeId peer) {
		return false;
	}

	/**
	 * Returns whether peers can be added and removed at runtime. If not, the members of
	 * the cluster can't change while the log keeps running: the configuration has to be
	 * ended with {@link OmniPaxosNode#reconfigure}, and the log waits until its nodes are
	 * started again.
	 */
	default boolean canChangePeers() {
		return false;
	}

	/**
	 * Replaces the peers. Connections to remaining peers are kept. Must not block. Called
	 * by one thread at a time, after each change of the peers, only while this transport
	 * runs and only if it {@linkplain #canChangePeers() supports} it.
	 * @param peers the new peers
	 */
	default void changePeers(Peers peers) {
		throw new UnsupportedOperationException("%s can't change its peers while it runs".formatted(getClass()));
	}

	/**
	 * Returns the known addresses of nodes, including this one. They are stored in the
	 * log, so that a node that was down while the others were replaced learns the
	 * addresses of the new ones.
	 * @return addresses as in {@link Peers#addresses()}; none if nodes need no addresses
	 */
	default Map<NodeId, String> addresses() {
		return Map.of();
	}

	/**
	 * Returns names of nodes, this one included, by which users recognise them better
	 * than by their numbers, such as those of their hosts. A node that has replaced
	 * another one on the same host has the same name.
	 * @return names; none for nodes that have their numbers from the settings
	 */
	default Map<NodeId, String> names() {
		return Map.of();
	}

	/**
	 * Returns whether a node can be reached once it is a peer, although neither a log nor
	 * an operator has provided its address: because this transport knows the address or
	 * needs none, or because the node reports its address and is authenticated.
	 */
	default boolean finds(NodeId node) {
		return true;
	}

	/**
	 * Returns whether peers are authenticated. If not, another client may send messages
	 * as one of them, so their information about other nodes is ignored: only nodes that
	 * an operator has named are peers.
	 */
	default boolean provesPeers() {
		return true;
	}

	/**
	 * Returns why a node can't be added with an address, or {@code null} if it can.
	 * @param address address that an operator has specified
	 */
	default @Nullable String objectionTo(String address) {
		return null;
	}

	/** Closes all connections. Nothing is delivered after this returns. */
	@Override
	void close();

	/**
	 * The node that uses a transport.
	 *
	 * @param cluster name of the cluster
	 * @param pid node
	 * @param configurationId its configuration
	 * @param storageId identity of its data
	 * @param peerStorageIds storages of its peers. Before a transport delivers messages
	 * of a peer that votes, it has to {@linkplain PeerStorageIds#recognise compare} the
	 * storage in each configuration {@linkplain PeerStorageIds#since since} that peer's
	 * oldest one, and to remember a new one. A peer that returns with another storage
	 * could revert decided entries: {@link TransportHandler#replaced} ends its vote
	 * @param config its configuration; the cluster is that of the configuration that the
	 * log has reached, even if the node's settings contain an earlier one
	 * @param peers the initial peers
	 */
	record LocalNode(String cluster, NodeId pid, int configurationId, String storageId, PeerStorageIds peerStorageIds,
			OmniPaxosConfig config, Peers peers) {

		/** Creates a node whose peers are the others of its configuration. */
		public LocalNode(String cluster, NodeId pid, int configurationId, String storageId,
				PeerStorageIds peerStorageIds, OmniPaxosConfig config) {
			this(cluster, pid, configurationId, storageId, peerStorageIds, config, Peers.of(config));
		}

	}

	/**
	 * The peers of a node: the members of its logs' configurations, and nodes that follow
	 * the logs without a vote.
	 *
	 * @param configuration latest configuration that one of the logs has reached
	 * @param addresses the peers, each with its address from the log or an operator. If
	 * it is empty, the transport uses the address from its own settings
	 * @param learner whether this node has no vote in at least one of its logs; then its
	 * peers accept it with any storage
	 * @param oldest number of the earliest configuration of a log; a log that is being
	 * fetched passes through all configurations
	 */
	record Peers(ClusterConfig configuration, Map<NodeId, String> addresses, boolean learner, int oldest) {

		public Peers {
			addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
		}

		/** Creates the peers of a node whose logs are all in the same configuration. */
		public Peers(ClusterConfig configuration, Map<NodeId, String> addresses, boolean learner) {
			this(configuration, addresses, learner, configuration.configurationId());
		}

		/** Returns the initial peers of a node. */
		public static Peers of(OmniPaxosConfig config) {
			Map<NodeId, String> addresses = new TreeMap<>();
			config.cluster().peersOf(config.server().pid()).forEach((peer) -> addresses.put(peer, ""));
			return new Peers(config.cluster(), addresses, !config.cluster().nodes().contains(config.server().pid()));
		}

		/** Returns whether to exchange messages with a node. */
		public boolean contain(NodeId node) {
			return this.addresses.containsKey(node);
		}

	}

	/**
	 * Status of the connection to a peer.
	 *
	 * @param connected whether messages to the peer can be sent
	 * @param detail why not, or the address, for messages
	 * @param sent messages sent so far, whether or not they arrived
	 * @param dropped messages that were dropped because the queue was full or there was
	 * no connection
	 * @param bytesSent bytes sent so far
	 * @param bytesReceived bytes read from that peer so far
	 */
	record PeerConnection(boolean connected, String detail, long sent, long dropped, long bytesSent,
			long bytesReceived) {
	}

}
