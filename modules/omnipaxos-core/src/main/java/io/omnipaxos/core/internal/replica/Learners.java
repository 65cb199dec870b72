package io.omnipaxos.core.internal.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.core.ReplicaStatus.LearnerStatus;
import io.omnipaxos.core.model.NodeId;

/**
 * The learners that are connected to this node, with their progress and the identity of
 * their logs. A learner that is silent for some rounds is removed.
 */
public final class Learners {

	/** Same as the maximum number of proposers of a log. */
	private static final int MOST = 1024;

	private static final int PATIENCE = 5;

	private final Map<NodeId, Learner> all = new TreeMap<>();

	/**
	 * Handles a heartbeat of a learner.
	 * @return whether the learner is new, or has restarted
	 */
	public boolean heard(NodeId pid, long session, String storageId, long learnt) {
		Learner before = this.all.get(pid);
		if (before == null && this.all.size() == MOST) {
			return false;
		}
		this.all.put(pid, new Learner(session, storageId, learnt, 0));
		return before == null || before.session() != session;
	}

	/** Removes a node that votes now, or is no learner of this log any more. */
	public void remove(NodeId pid) {
		this.all.remove(pid);
	}

	public void roundEnded() {
		if (!this.all.isEmpty()) {
			this.all.replaceAll((pid, learner) -> learner.silentOnceMore());
			this.all.values().removeIf((learner) -> learner.silentRounds() > PATIENCE);
		}
	}

	/**
	 * Returns the durably decided index of a learner, or {@code otherwise} if the node is
	 * not a learner.
	 */
	public long learntBy(NodeId pid, long otherwise) {
		Learner learner = this.all.get(pid);
		return (learner != null) ? learner.learnt() : otherwise;
	}

	/**
	 * Returns the lowest durably decided index of all learners, but at most {@code most}.
	 */
	public long learntByAll(long most) {
		long least = most;
		for (Learner learner : this.all.values()) {
			least = Math.min(least, learner.learnt());
		}
		return least;
	}

	/** Returns the storages of the learners that have an identity. */
	public Map<NodeId, String> storages() {
		Map<NodeId, String> storages = new TreeMap<>();
		this.all.forEach((pid, learner) -> storages.put(pid, learner.storageId()));
		return storages;
	}

	public List<NodeId> pids() {
		return this.all.isEmpty() ? List.of() : List.copyOf(this.all.keySet());
	}

	public List<LearnerStatus> status() {
		List<LearnerStatus> status = new ArrayList<>();
		this.all.forEach((pid, learner) -> status.add(new LearnerStatus(pid, learner.learnt(), learner.storageId())));
		return status;
	}

	private record Learner(long session, String storageId, long learnt, int silentRounds) {

		Learner silentOnceMore() {
			return new Learner(this.session, this.storageId, this.learnt, this.silentRounds + 1);
		}

	}

}
