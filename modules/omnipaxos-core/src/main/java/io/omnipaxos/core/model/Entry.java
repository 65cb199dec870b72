package io.omnipaxos.core.model;

import java.util.List;
import java.util.Map;

/**
 * An entry of the replicated log. Sent and stored as it was proposed.
 */
public sealed interface Entry {

	/** Overhead of an entry in bytes, which all limits on bytes include. */
	int OVERHEAD = 64;

	/** Overhead of a node that a stop-sign names, in bytes. */
	int NODE_OVERHEAD = 32;

	/** Returns the id of the proposal. */
	ProposalId id();

	/** Returns the size of the user's data in bytes. */
	int contentSize();

	/**
	 * Returns the size that limits count, in bytes: the user's data and
	 * {@link #OVERHEAD}.
	 */
	int size();

	/** Returns the total size of several entries. */
	static long sizeOf(List<Entry> entries) {
		long bytes = 0;
		// Avoids an iterator, as this runs for every message.
		for (int i = 0; i < entries.size(); i++) {
			bytes += entries.get(i).size();
		}
		return bytes;
	}

	/**
	 * An entry that a user has appended.
	 *
	 * @param id id of the proposal
	 * @param payload data, as encoded by the log's codec
	 */
	record Command(ProposalId id, Payload payload) implements Entry {

		@Override
		public int contentSize() {
			return this.payload.size();
		}

		@Override
		public int size() {
			return OVERHEAD + this.payload.size();
		}

	}

	/**
	 * Ends a configuration and names the next one. Always the last entry of its
	 * configuration.
	 *
	 * @param id id of the proposal
	 * @param next next configuration
	 * @param metadata data that the user wants to be decided together with the stop-sign
	 * @param storages storages that nodes of the next configuration must have, as
	 * described in {@link Membership}
	 * @param addresses addresses of the nodes in the next configuration
	 * @param goesOn whether the log continues in the next configuration without a restart
	 */
	record StopSign(ProposalId id, ClusterConfig next, Payload metadata, Map<NodeId, String> storages,
			Map<NodeId, String> addresses, boolean goesOn) implements Entry {

		public StopSign {
			Membership named = new Membership(next, storages, addresses, goesOn);
			storages = named.storages();
			addresses = named.addresses();
		}

		/**
		 * Creates a stop-sign after which the log waits until its nodes are restarted.
		 */
		public StopSign(ProposalId id, ClusterConfig next, Payload metadata, Map<NodeId, String> storages) {
			this(id, next, metadata, storages, Map.of(), false);
		}

		/** Creates a stop-sign for a membership. */
		public StopSign(ProposalId id, Membership next, Payload metadata) {
			this(id, next.configuration(), metadata, next.storages(), next.addresses(), next.goesOn());
		}

		/** Creates a stop-sign whose nodes may all have new storages. */
		public StopSign(ProposalId id, ClusterConfig next, Payload metadata) {
			this(id, next, metadata, Map.of());
		}

		/** Returns the next configuration with the storages of its nodes. */
		public Membership membership() {
			return new Membership(this.next, this.storages, this.addresses, this.goesOn);
		}

		@Override
		public int contentSize() {
			return this.metadata.size();
		}

		@Override
		public int size() {
			return OVERHEAD + membership().size() + this.metadata.size();
		}

	}

}
