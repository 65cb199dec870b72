package io.omnipaxos.http.internal.recognising;

import java.util.stream.Collectors;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;

/**
 * Text form of a cluster's nodes and quorums, which is the same on all nodes: the pids in
 * ascending order, followed by the sizes of the prepare and the write quorum.
 */
public final class Members {

	private Members() {
	}

	/** Returns a text such as {@code 1,2,3 2/2}. */
	public static String of(ClusterConfig cluster) {
		String pids = cluster.nodes()
			.stream()
			.mapToLong(NodeId::value)
			.sorted()
			.mapToObj(Long::toString)
			.collect(Collectors.joining(","));
		return "%s %s/%s".formatted(pids, cluster.prepareQuorum(), cluster.writeQuorum());
	}

}
