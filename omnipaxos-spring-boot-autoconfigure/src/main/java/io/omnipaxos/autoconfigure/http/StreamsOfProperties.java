package io.omnipaxos.autoconfigure.http;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.NodeAddresses;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.wire.FrameCodec;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * The settings of the peer streams in the properties of an application.
 *
 * @param config settings of the node
 * @param properties properties of the node
 * @param transport properties of the streams
 */
record StreamsOfProperties(OmniPaxosConfig config, OmniPaxosProperties properties,
		OmniPaxosTransportProperties transport) {

	StreamsOfProperties {
		long required = FrameCodec.requiredFrameBytes(config.server().limits());
		if (transport.maxFrameSize().toBytes() < required) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.transport.max-frame-size",
					transport.maxFrameSize(),
					("must be at least %s for the limits 'omnipaxos.limits.max-piece', 'max-undecided' and"
							+ " 'max-entry-size': raise it on every node, or lower them")
						.formatted(DataSize.ofBytes(required)));
		}
	}

	StreamSettings settings() {
		ServerConfig server = this.config.server();
		Duration heartbeats = this.properties.tickInterval().multipliedBy(4L * server.electionTickTimeout());
		Duration silence = (heartbeats.compareTo(this.transport.silenceTimeout()) > 0) ? heartbeats
				: this.transport.silenceTimeout();
		return new StreamSettings(this.transport.path(), (int) this.transport.maxFrameSize().toBytes(),
				this.transport.connectTimeout(), this.transport.answerTimeout(), silence,
				this.transport.reconnect().minBackoff(), this.transport.reconnect().maxBackoff(),
				this.transport.closeTimeout(), server.bufferSize(), this.transport.maxQueued().toBytes());
	}

	/** Includes all known nodes, because some may belong to later configurations. */
	NodeAddresses addresses() {
		return new NodeAddresses(
				this.properties.peers()
					.entrySet()
					.stream()
					.collect(Collectors.toMap((peer) -> new NodeId(peer.getKey()), Map.Entry::getValue)),
				this.properties.peerAddress());
	}

	Map<NodeId, URI> peers() {
		return peers(this.config, this.properties);
	}

	/** Returns the peers in the initial configuration of this node. */
	static Map<NodeId, URI> peers(OmniPaxosConfig config, OmniPaxosProperties properties) {
		Map<NodeId, URI> peers = new HashMap<>();
		for (NodeId peer : config.cluster().peersOf(config.server().pid())) {
			URI address = properties.addressOf(peer.value());
			if (address == null) {
				throw new InvalidConfigurationPropertyValueException("omnipaxos.peers." + peer.value(), null,
						("must be the address of the web server of %s, such as http://kv-%s:8080. Or set"
								+ " 'omnipaxos.peer-address' to the pattern of all addresses")
							.formatted(peer, peer.value()));
			}
			peers.put(peer, address);
		}
		return peers;
	}

}
