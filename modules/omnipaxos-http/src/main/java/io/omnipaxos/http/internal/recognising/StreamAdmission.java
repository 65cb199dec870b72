package io.omnipaxos.http.internal.recognising;

import java.net.URI;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.TransportHandler;

/**
 * Decides whether a peer stream belongs to this cluster and to these nodes.
 */
public final class StreamAdmission {

	private final PeerDirectory directory;

	private final LocalNode self;

	private final boolean locked;

	private final TransportHandler handler;

	/**
	 * Creates an admission.
	 * @param directory this node and its peers
	 * @param locked whether only authenticated nodes get this far
	 * @param handler notified of authenticated nodes that are not peers yet
	 */
	public StreamAdmission(PeerDirectory directory, boolean locked, TransportHandler handler) {
		this.directory = directory;
		this.self = directory.self();
		this.locked = locked;
		this.handler = handler;
	}

	/**
	 * Checks the opening of a stream.
	 * @return whether the sender is a peer, and not a {@linkplain #newcomer newcomer}
	 * @throws StreamRefusedException if the stream is for another node, or the sender
	 * can't be a peer
	 */
	public boolean isOfPeer(StreamOpening opening) throws StreamRefusedException {
		if (!opening.cluster().equals(this.self.cluster())) {
			throw new StreamRefusedException(403, "This node belongs to another cluster",
					"Check 'omnipaxos.cluster.name' and 'omnipaxos.peers' on the sender.");
		}
		if (!opening.to().equals(this.self.pid())) {
			throw new StreamRefusedException(421,
					"This is %s, but the stream is for %s".formatted(this.self.pid(), opening.to()),
					this.directory.isFound() ? "That one had this address before, and has ended."
							: "Check 'omnipaxos.peers.%s' on the sender: it contains the address of this node."
								.formatted(opening.to().value()));
		}
		ClusterConfig cluster = this.directory.configuration();
		boolean sameConfiguration = opening.configurationId() == cluster.configurationId();
		boolean peer = this.directory.peers().contain(opening.from());
		if (opening.from().equals(this.self.pid())) {
			throw new StreamRefusedException(403, "%s is not a peer of %s".formatted(opening.from(), this.self.pid()),
					"Name the same 'omnipaxos.cluster.nodes' on every node, and give each its own"
							+ " 'omnipaxos.server.pid'.");
		}
		String members = Members.of(cluster);
		if (sameConfiguration && isOfFirstNodes(cluster) && !opening.members().equals(members)) {
			throw new StreamRefusedException(409,
					"This node has the members and quorums %s, and the sender %s".formatted(members, opening.members()),
					"Name the same 'omnipaxos.cluster.nodes' and 'omnipaxos.cluster.flexible-quorum' on every node;"
							+ " a cluster that has been in use keeps those that it had.");
		}
		return peer;
	}

	/**
	 * Whether settings or founders may have named a configuration, and not a log. After a
	 * node has continued alone, two logs may reach the same number with other members,
	 * and have to connect to find out which of them stops.
	 */
	private boolean isOfFirstNodes(ClusterConfig cluster) {
		return cluster.configurationId() == (this.directory.isFound() ? 1 : this.self.configurationId());
	}

	/** Records the address of an accepted sender, which may have changed. */
	public void welcome(StreamOpening opening) {
		if (this.locked) {
			this.directory.hear(opening.from(), opening.introduction());
		}
	}

	/**
	 * Reports the address of an authenticated peer to which there is no link, such as one
	 * that an operator has added before it started.
	 */
	public void locate(StreamOpening opening) {
		String address = opening.introduction().address();
		if (this.locked && !address.isEmpty()) {
			this.handler.met(opening.from(), address);
		}
	}

	/**
	 * Handles a node that joins, or that is in a later configuration. It is accepted
	 * after this node was notified of it. Without authentication, an operator has to add
	 * it first, so that an unknown client neither gets any data nor makes this node
	 * connect to an address.
	 * @return reason why it is not accepted yet
	 */
	public StreamRefusedException newcomer(StreamOpening opening) {
		NodeId node = opening.from();
		Introduction introduction = opening.introduction();
		if (!this.locked && !this.directory.names(node)) {
			return new StreamRefusedException(403, "%s is not known here, and can't be authenticated".formatted(node),
					("Add it with its address at a node of the cluster: POST {\"add\": \"%s=http://...\"} to"
							+ " /actuator/omnipaxos. Or set 'omnipaxos.transport.secret' on every node.")
						.formatted(node.value()));
		}
		URI address = this.directory.settings().of(node);
		String where = (this.locked && !introduction.address().isEmpty()) ? introduction.address()
				: String.valueOf((address != null) ? address : "");
		if (where.isEmpty()) {
			return new StreamRefusedException(409, "%s does not report its address".formatted(node),
					"On that node, set 'omnipaxos.peers.%s' to the address of its own web server."
						.formatted(node.value()));
		}
		this.handler.met(node, where);
		return new StreamRefusedException(503, "%s is new to this node".formatted(node),
				"Try again: it will be accepted in a moment.");
	}

}
