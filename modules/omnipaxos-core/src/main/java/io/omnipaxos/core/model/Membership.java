package io.omnipaxos.core.model;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A configuration as a stop-sign names it: its nodes, and the storages of those that were
 * running when the previous configuration ended. Such a node only votes if it still has
 * that storage. All other nodes are new and may have any storage.
 *
 * @param configuration the configuration
 * @param storages identities of the known storages, in the order of the pids
 * @param addresses addresses of the nodes, in the format of their transport, in the order
 * of the pids; nodes without one are reached at the address in the settings
 * @param goesOn whether the log continues in this configuration without a restart.
 * Otherwise it has ended until its nodes are started with the configuration in their
 * settings
 */
public record Membership(ClusterConfig configuration, Map<NodeId, String> storages, Map<NodeId, String> addresses,
		boolean goesOn) {

	/** Maximum number of characters of an address. */
	public static final int MAX_ADDRESS_LENGTH = 2048;

	/** Overhead of a storage identity or an address in bytes. */
	private static final int TEXT_OVERHEAD = 32;

	public Membership {
		storages = checked("storages", storages, configuration);
		addresses = checked("addresses", addresses, configuration);
		for (String address : addresses.values()) {
			if (address.length() > MAX_ADDRESS_LENGTH) {
				throw new IllegalArgumentException(
						"An address has at most %s characters, not %s".formatted(MAX_ADDRESS_LENGTH, address.length()));
			}
		}
	}

	/** Creates a membership that starts when its nodes are started with it. */
	public Membership(ClusterConfig configuration, Map<NodeId, String> storages) {
		this(configuration, storages, Map.of(), false);
	}

	private static Map<NodeId, String> checked(String what, Map<NodeId, String> texts, ClusterConfig configuration) {
		if (!configuration.nodes().containsAll(texts.keySet())) {
			throw new IllegalArgumentException(
					"The %s are for %s, which are not all in %s".formatted(what, texts.keySet(), configuration));
		}
		return Collections.unmodifiableMap(new TreeMap<>(texts));
	}

	/**
	 * Returns whether a node does not vote with a storage, because the stop-sign names
	 * another one.
	 * @param node one of the nodes
	 * @param storageId identity of its storage, empty if it has none
	 */
	public boolean excludes(NodeId node, String storageId) {
		String named = this.storages.get(node);
		return named != null && !storageId.isEmpty() && !named.equals(storageId);
	}

	/** Returns the size that limits count, in bytes. */
	public int size() {
		int size = Entry.NODE_OVERHEAD * this.configuration.nodes().size();
		for (String storage : this.storages.values()) {
			size += sizeOf(storage);
		}
		for (String address : this.addresses.values()) {
			size += sizeOf(address);
		}
		return size;
	}

	/** Returns the size that an identity or address adds to a membership, in bytes. */
	public static int sizeOf(String text) {
		return TEXT_OVERHEAD + text.length();
	}

}
