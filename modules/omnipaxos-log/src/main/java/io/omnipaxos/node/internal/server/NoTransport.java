package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportHandler;

/** The transport of a cluster with one node. */
public final class NoTransport implements Transport {

	@Override
	public void start(LocalNode self, TransportHandler handler) {
		if (!self.config().cluster().peersOf(self.pid()).isEmpty()) {
			throw new IllegalStateException(
					("%s needs a transport for the messages between its nodes: pass one to the builder")
						.formatted(self.config().cluster()));
		}
	}

	@Override
	public void send(String log, List<Envelope> messages) {
		throw new IllegalStateException("There is no peer to send to: " + messages);
	}

	@Override
	public Map<NodeId, PeerConnection> connections() {
		return Map.of();
	}

	@Override
	public void close() {
		// Nothing was opened.
	}

}
