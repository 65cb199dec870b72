package io.omnipaxos.node;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A transport that delegates every call to another one. Subclasses override some of them.
 */
public abstract class TransportDecorator implements Transport {

	private final Transport transport;

	/**
	 * Creates a transport.
	 * @param transport delegate
	 */
	protected TransportDecorator(Transport transport) {
		this.transport = Objects.requireNonNull(transport);
	}

	@Override
	public void start(LocalNode self, TransportHandler handler) {
		this.transport.start(self, handler);
	}

	@Override
	public void send(String log, List<Envelope> messages) {
		this.transport.send(log, messages);
	}

	@Override
	public void gather(Runnable sending) {
		this.transport.gather(sending);
	}

	@Override
	public Map<NodeId, PeerConnection> connections() {
		return this.transport.connections();
	}

	@Override
	public boolean hasEnded(NodeId peer) {
		return this.transport.hasEnded(peer);
	}

	@Override
	public boolean canChangePeers() {
		return this.transport.canChangePeers();
	}

	@Override
	public void changePeers(Peers peers) {
		this.transport.changePeers(peers);
	}

	@Override
	public Map<NodeId, String> addresses() {
		return this.transport.addresses();
	}

	@Override
	public Map<NodeId, String> names() {
		return this.transport.names();
	}

	@Override
	public boolean finds(NodeId node) {
		return this.transport.finds(node);
	}

	@Override
	public boolean provesPeers() {
		return this.transport.provesPeers();
	}

	@Override
	public @Nullable String objectionTo(String address) {
		return this.transport.objectionTo(address);
	}

	@Override
	public void close() {
		this.transport.close();
	}

}
