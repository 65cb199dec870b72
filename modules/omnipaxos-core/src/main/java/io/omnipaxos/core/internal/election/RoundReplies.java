package io.omnipaxos.core.internal.election;

import java.util.LinkedHashMap;
import java.util.Map;

import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The replies of the other nodes in a heartbeat round, one for each. While the connection
 * to the leader is lost, the leader's reply does not count, even if it arrives later.
 */
final class RoundReplies {

	private final Map<NodeId, HeartbeatReply> heard = new LinkedHashMap<>();

	private @Nullable NodeId lost;

	/** Starts a round, without replies or lost connections. */
	void clear() {
		this.heard.clear();
		this.lost = null;
	}

	void add(NodeId from, HeartbeatReply reply) {
		this.heard.putIfAbsent(from, reply);
	}

	/** Records that the connection to the leader is lost. */
	void lose(NodeId leader) {
		this.lost = leader;
	}

	/**
	 * Records that a connection is restored. If it was the one to the leader, the
	 * leader's reply counts again.
	 */
	void regain(NodeId peer) {
		if (peer.equals(this.lost)) {
			this.lost = null;
		}
	}

	boolean isLost(NodeId peer) {
		return peer.equals(this.lost);
	}

	/** Returns the replies that count. */
	Map<NodeId, HeartbeatReply> counted() {
		if (this.lost == null) {
			return this.heard;
		}
		Map<NodeId, HeartbeatReply> others = new LinkedHashMap<>(this.heard);
		others.remove(this.lost);
		return others;
	}

}
