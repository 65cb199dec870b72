package io.omnipaxos.node;

import java.util.Collection;
import java.util.List;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;

/** Receives the events of a transport. Thread-safe and non-blocking. */
public interface TransportHandler {

	/**
	 * Receives messages.
	 * @param log name of the log; messages of a log that this node does not have are
	 * dropped
	 * @param messages messages, in the order in which they arrived
	 */
	void received(String log, List<Envelope> messages);

	/**
	 * Receives messages like {@link #received}. The task that this returns answers the
	 * heartbeats of idle logs on the calling thread, which is cheaper than waking their
	 * own threads. It neither writes to a storage nor runs a callback.
	 * @param log name of the log
	 * @param messages messages, in the order in which they arrived
	 * @return task that the calling thread has to run before it waits for more messages,
	 * without holding a lock. If several calls return the same task, once is enough
	 */
	default Runnable take(String log, List<Envelope> messages) {
		received(log, messages);
		return () -> {
		};
	}

	/** A connection to the peer was opened, for the first time or again. */
	void connected(NodeId peer);

	/**
	 * A connection to the peer was lost, and could not be reopened. Should be called
	 * immediately, because a lost leader is then detected before its heartbeats time out.
	 * Transports that can't detect this need not call it. After a false alarm, call
	 * {@link #connected(NodeId)}.
	 */
	void disconnected(NodeId peer);

	/**
	 * An unknown node wants to follow the logs, and has proven that it belongs to the
	 * cluster. It becomes a peer without a vote, with a call of
	 * {@link Transport#changePeers}. Has to be called again when it returns.
	 * @param node the node
	 * @param address its address, or empty if nodes need no addresses
	 */
	default void met(NodeId node, String address) {
	}

	/**
	 * The cluster has reached a later configuration without this node, which may know
	 * none of its voters. Logs without a leader ask them from now on, as far as they are
	 * peers.
	 * @param later that configuration
	 */
	default void continued(ClusterConfig later) {
	}

	/**
	 * A peer reports that this node had another storage before, whose promises are lost.
	 * So this node does not vote before the next configuration has started, and follows
	 * the logs until then, unless the peer turns out to have the storage of another
	 * cluster. {@link Transport#changePeers} reports when it votes again.
	 * @param peer the peer
	 * @param configurationId configuration of the peer
	 */
	default void replaced(NodeId peer, int configurationId) {
	}

	/** Returns the logs of this node, of which others may ask before they join. */
	default Collection<ReplicatedLog<?>> logs() {
		return List.of();
	}

}
