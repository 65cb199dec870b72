package io.omnipaxos.node.internal.members;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.PeerStorageIds.Recognition;
import io.omnipaxos.core.storage.StorageFactory;

/**
 * Compares the storages that a node remembers of its peers with their actual ones, as
 * long as this node has no data. If a majority has different ones, it is unlikely that
 * all of them have lost theirs: instead, the storage of this node is left over from a
 * test, and the node forgets what it remembers. If fewer have different ones, its
 * information counts, because it may be the only node that knows about a lost storage.
 * <p>
 * Until this is clear, it does not talk to those peers. That delays nothing: with them it
 * could not form a majority in either case. Thread-safe.
 */
final class LeftoverStorage {

	/**
	 * Stands for no node, and is stored while others are being removed. If this node
	 * ended in the middle of that, the remaining ones would cause doubts about single
	 * nodes.
	 */
	private static final NodeId FORGETTING = new NodeId(Long.MAX_VALUE);

	private static final String BEGUN = StorageFactory.IN_MEMORY_ID_PREFIX + "begun";

	private static final String DONE = StorageFactory.IN_MEMORY_ID_PREFIX + "done";

	private final Set<NodeId> known = new HashSet<>();

	/** Peers with a storage other than the remembered one, and that storage. */
	private final Map<NodeId, String> others = new HashMap<>();

	/**
	 * Checks a peer.
	 * @param found result of the memory alone
	 * @param configuration configuration in which both are
	 * @param memory the remembered storages
	 */
	synchronized Recognition judge(NodeId peer, String storageId, Recognition found, ClusterConfig configuration,
			PeerStorageIds memory) {
		boolean forgetting = memory.peerStorageId(FORGETTING).filter(BEGUN::equals).isPresent();
		if (found == Recognition.KNOWN && !forgetting) {
			this.others.remove(peer);
			this.known.add(peer);
			return found;
		}
		this.others.put(peer, storageId);
		int majority = configuration.nodes().size() / 2 + 1;
		if (this.others.size() >= majority || forgetting) {
			memory.rememberPeer(FORGETTING, BEGUN);
			configuration.nodes().forEach((node) -> forget(node, memory));
			memory.rememberPeer(FORGETTING, DONE);
			return Recognition.KNOWN;
		}
		long expected = configuration.nodes().stream().filter((node) -> isExpected(node, memory)).count();
		return (this.others.size() + expected >= majority) ? Recognition.DOUBTFUL : found;
	}

	/** Returns whether a peer is remembered, and has not connected yet. */
	private boolean isExpected(NodeId node, PeerStorageIds memory) {
		return !this.known.contains(node) && !this.others.containsKey(node) && memory.peerStorageId(node).isPresent();
	}

	/**
	 * A peer that has not connected yet may have any storage, like a node with its data
	 * in memory.
	 */
	private void forget(NodeId node, PeerStorageIds memory) {
		String storageId = this.others.remove(node);
		if (storageId != null) {
			memory.rememberPeer(node, storageId);
		}
		else if (isExpected(node, memory)) {
			memory.rememberPeer(node, StorageFactory.IN_MEMORY_ID_PREFIX + "unknown");
		}
	}

}
