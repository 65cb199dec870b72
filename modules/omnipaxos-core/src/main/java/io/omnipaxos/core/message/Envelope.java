package io.omnipaxos.core.message;

import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;

/**
 * A message with its sender, receiver, configuration and log. A receiver does not obey
 * messages of another configuration or another log.
 *
 * @param from sender
 * @param to receiver
 * @param configurationId configuration of the sender
 * @param log identity of the sender's log, as in {@link Lineage#log()}
 * @param message content
 */
public record Envelope(NodeId from, NodeId to, int configurationId, long log, Message message) {

	/** Creates an envelope of a sender whose log has no identity. */
	public Envelope(NodeId from, NodeId to, int configurationId, Message message) {
		this(from, to, configurationId, Lineage.UNKNOWN.log(), message);
	}

	@Override
	public String toString() {
		return this.from + " -> " + this.to + "  " + this.message;
	}

}
