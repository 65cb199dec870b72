package io.omnipaxos.core.internal.dispatch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replica.PeerStates;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import org.jspecify.annotations.Nullable;

/** Determines which storages a stop-sign names. */
public final class MemberStorages {

	private final LocalReplica local;

	private final PeerStates peers;

	MemberStorages(LocalReplica local, PeerStates peers) {
		this.local = local;
		this.peers = peers;
	}

	/** Returns the storages of the connected nodes that stay in the cluster. */
	public Map<NodeId, String> ofThoseThatRun(ClusterConfig next) {
		return binding(this.peers.storages(), next);
	}

	/**
	 * Returns the storages of all members. If a node were not named, it could vote with a
	 * new storage that does not contain its promises. Those that the present stop-sign
	 * leaves out are in memory.
	 * @throws IllegalArgumentException if the storage of a node is not known
	 */
	public Map<NodeId, String> ofAll(Membership next) {
		Membership present = this.local.log().lineage().latest();
		Map<NodeId, String> storages = new HashMap<>((present != null) ? present.storages() : Map.of());
		storages.putAll(this.peers.storagesHeard());
		storages.putAll(this.local.learners().storages());
		storages.put(this.local.self(), this.local.storageId());
		storages.putAll(next.storages());
		List<NodeId> unknown = next.configuration()
			.nodes()
			.stream()
			.filter((node) -> storages.getOrDefault(node, "").isEmpty() && !isInMemory(node, present))
			.toList();
		if (!unknown.isEmpty() && !this.local.storageId().isEmpty()) {
			throw new IllegalArgumentException(
					"This node has never been connected to %s. Start them, leave them out, or ask another node"
						.formatted(unknown));
		}
		return binding(storages, next.configuration());
	}

	private static boolean isInMemory(NodeId member, @Nullable Membership present) {
		return present != null && present.goesOn() && present.configuration().nodes().contains(member)
				&& !present.storages().containsKey(member);
	}

	/** Leaves out storages in memory, which are always lost when their process ends. */
	private Map<NodeId, String> binding(Map<NodeId, String> storages, ClusterConfig next) {
		storages.putIfAbsent(this.local.self(), this.local.storageId());
		storages.keySet().retainAll(next.nodes());
		storages.values().removeIf((id) -> id.isEmpty() || id.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX));
		return storages;
	}

}
