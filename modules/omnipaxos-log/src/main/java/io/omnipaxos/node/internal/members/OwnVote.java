package io.omnipaxos.node.internal.members;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.log.Replica;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node has a vote. One that returns with another storage has
 * forgotten its promises, and follows the logs without a vote until the next
 * configuration. Its own logs show that, or peers that knew its storage: a single one is
 * enough, because it may be the only one that knows.
 * <p>
 * A peer with the storage of another cluster is wrong about this. Its heartbeats show
 * that by the log that they name, if a majority has the log of this node. Its report then
 * does not count until it returns with another storage. Thread-safe.
 */
public final class OwnVote {

	private static final Logger logger = LoggerFactory.getLogger(OwnVote.class);

	private final Supplier<Map<String, Replica>> replicas;

	/** By peer, the latest configuration in which this node had another storage. */
	private final Map<NodeId, Integer> reports = new ConcurrentHashMap<>();

	/** Storages of the peers that have one of another cluster. */
	private final Map<NodeId, String> ofAnotherCluster = new ConcurrentHashMap<>();

	public OwnVote(Supplier<Map<String, Replica>> replicas) {
		this.replicas = replicas;
	}

	/**
	 * Compares the storage of this node with those that its logs name. A node that has
	 * lost its storage gets its logs one after the other: as soon as one names another
	 * storage, it votes in none, because those that it does not have yet are not new.
	 */
	public void check(NodeId self, String storageId) {
		for (Replica replica : this.replicas.get().values()) {
			Membership members = replica.view().membership();
			if (members != null && members.excludes(self, storageId)) {
				replaced(NodeId.NONE, members.configuration().configurationId());
			}
		}
	}

	/**
	 * Records the report of a peer that this node had another storage.
	 * @param peer peer that reports it
	 * @param configurationId configuration in which it had that one
	 */
	public void replaced(NodeId peer, int configurationId) {
		this.reports.merge(peer, configurationId, Math::max);
		if (!this.ofAnotherCluster.containsKey(peer)) {
			believe(configurationId);
		}
	}

	private void believe(int configurationId) {
		this.replicas.get().values().forEach((replica) -> replica.becomeLearner(configurationId));
	}

	/** Checks which logs those peers have, according to their heartbeats. */
	public void received(Replica replica, List<Envelope> messages) {
		if (this.reports.isEmpty()) {
			return;
		}
		for (Envelope message : messages) {
			if (message.message() instanceof HeartbeatRequest heartbeat && this.reports.containsKey(message.from())) {
				replica
					.command((core) -> judge(message.from(), heartbeat.storageId(), core.isOfAnotherCluster(message)));
			}
		}
	}

	private void judge(NodeId peer, String storageId, boolean another) {
		if (storageId.equals(this.ofAnotherCluster.get(peer))) {
			return;
		}
		if (another && !storageId.equals(this.ofAnotherCluster.put(peer, storageId))) {
			logger.warn("{} has the storage of another cluster, so its objection to this node's storage is ignored",
					peer);
			this.replicas.get().values().forEach((replica) -> replica.command(this::voteAgain));
		}
		else if (!another && this.ofAnotherCluster.remove(peer) != null) {
			believe(this.reports.getOrDefault(peer, 0));
		}
	}

	/** Unless another peer has reported it meanwhile. */
	private void voteAgain(OmniPaxos core) {
		int present = core.status().configuration().configurationId();
		boolean believed = this.reports.entrySet()
			.stream()
			.anyMatch((report) -> report.getValue() >= present && !this.ofAnotherCluster.containsKey(report.getKey()));
		if (!believed) {
			core.voteAgain();
		}
	}

}
