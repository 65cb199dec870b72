package io.omnipaxos.http;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.TransportHandler;

/** Records the events of a transport. */
public final class RecordingHandler implements TransportHandler {

	private final Queue<Envelope> received = new ConcurrentLinkedQueue<>();

	private final Queue<NodeId> connected = new ConcurrentLinkedQueue<>();

	private final Queue<NodeId> disconnected = new ConcurrentLinkedQueue<>();

	private final Map<NodeId, String> met = new ConcurrentHashMap<>();

	private final Set<NodeId> replacedAt = ConcurrentHashMap.newKeySet();

	@Override
	public void received(String log, List<Envelope> messages) {
		this.received.addAll(messages);
	}

	@Override
	public void connected(NodeId peer) {
		this.connected.add(peer);
	}

	@Override
	public void disconnected(NodeId peer) {
		this.disconnected.add(peer);
	}

	@Override
	public void met(NodeId node, String address) {
		this.met.put(node, address);
	}

	@Override
	public void replaced(NodeId peer, int configurationId) {
		this.replacedAt.add(peer);
	}

	/** Returns the nodes that were met, with the addresses that they have reported. */
	Map<NodeId, String> met() {
		return Map.copyOf(this.met);
	}

	/** Returns the peers for which this node had another storage before. */
	Set<NodeId> replacedAt() {
		return Set.copyOf(this.replacedAt);
	}

	public List<Envelope> received() {
		return List.copyOf(this.received);
	}

	public List<NodeId> connected() {
		return List.copyOf(this.connected);
	}

	List<NodeId> disconnected() {
		return List.copyOf(this.disconnected);
	}

}
