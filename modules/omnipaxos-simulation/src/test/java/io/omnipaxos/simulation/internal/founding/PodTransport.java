package io.omnipaxos.simulation.internal.founding;

import java.util.HashMap;
import java.util.Map;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.founding.Founding;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.TransportHandler;
import org.jspecify.annotations.Nullable;

/** Reaches only those nodes whose present addresses it was told. */
final class PodTransport extends TransportDecorator implements Founding.Host {

	private final boolean secret;

	/** Addresses from the logs and from greetings. */
	private final Map<NodeId, String> told = new HashMap<>();

	/** Addresses that nodes have named themselves when they connected. */
	private final Map<NodeId, String> proven = new HashMap<>();

	private @Nullable TransportHandler handler;

	PodTransport(Transport transport, boolean secret) {
		super(transport);
		this.secret = secret;
	}

	@Override
	public void start(LocalNode self, TransportHandler receiver) {
		this.handler = receiver;
		remember(self.peers());
		super.start(self, receiver);
	}

	@Override
	public void changePeers(Peers next) {
		remember(next);
		super.changePeers(next);
	}

	private void remember(Peers next) {
		next.addresses().forEach((node, address) -> {
			if (!address.isEmpty()) {
				this.told.put(node, address);
			}
		});
	}

	/** Returns whether this transport would look for a pod where it is. */
	boolean locates(Pod other) {
		return other.address().equals(this.told.get(other.pid()))
				|| other.address().equals(this.proven.get(other.pid()));
	}

	/** Another pod has sent something, which names its address. */
	void reachedBy(Pod other) {
		if (this.secret) {
			this.proven.put(other.pid(), other.address());
		}
	}

	@Override
	public Map<NodeId, String> addresses() {
		Map<NodeId, String> all = new HashMap<>(this.told);
		all.putAll(this.proven);
		return all;
	}

	@Override
	public boolean provesPeers() {
		return this.secret;
	}

	@Override
	public void located(Map<NodeId, String> addresses) {
		this.told.putAll(addresses);
	}

	@Override
	public void met(NodeId node, String address) {
		TransportHandler receiver = this.handler;
		PeerConnection connection = connections().get(node);
		if (receiver != null && (connection == null || !connection.connected())) {
			receiver.met(node, address);
		}
	}

	@Override
	public void continued(ClusterConfig later) {
		TransportHandler receiver = this.handler;
		if (receiver != null) {
			receiver.continued(later);
		}
	}

}
