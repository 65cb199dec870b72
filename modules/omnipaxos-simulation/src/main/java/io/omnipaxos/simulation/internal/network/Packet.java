package io.omnipaxos.simulation.internal.network;

import io.omnipaxos.node.Transport;

/** Content of the simulated network. */
sealed interface Packet {

	/**
	 * Identifies the sender. It is sent repeatedly as long as the sender is running.
	 *
	 * @param life process of the sender, with which its connections end
	 */
	record Hello(SimulatedTransport life, String storageId, Transport.Peers peers) implements Packet {
	}

	/** Reports that the receiver had another storage before. */
	record Replaced(int configurationId) implements Packet {
	}

	/** Messages of the protocol in their binary format. */
	record Frame(SimulatedTransport life, byte[] bytes) implements Packet {
	}

}
