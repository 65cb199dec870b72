package io.omnipaxos.test.internal.simulation;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;

/** The maximum length of the log that each node has had on its disk in each ballot. */
final class Votes {

	private final Map<Ballot, long[]> lengths = new HashMap<>();

	private final ClusterConfig cluster;

	Votes(ClusterConfig cluster) {
		this.cluster = cluster;
	}

	/**
	 * Records a vote, and returns how much of the log a write quorum has in the ballot.
	 */
	long count(NodeId node, Ballot ballot, long length) {
		long[] votes = this.lengths.computeIfAbsent(ballot, (first) -> new long[this.cluster.nodes().size()]);
		int place = this.cluster.nodes().indexOf(node);
		votes[place] = Math.max(votes[place], length);
		long[] sorted = votes.clone();
		Arrays.sort(sorted);
		return sorted[sorted.length - this.cluster.writeQuorum()];
	}

	/** Removes the votes of a node that has lost its storage. */
	void forget(NodeId node) {
		int place = this.cluster.nodes().indexOf(node);
		this.lengths.values().forEach((votes) -> votes[place] = 0);
	}

}
