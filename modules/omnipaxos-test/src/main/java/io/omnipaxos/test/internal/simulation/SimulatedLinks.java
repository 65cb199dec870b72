package io.omnipaxos.test.internal.simulation;

import java.util.Arrays;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;

/**
 * The links of a simulated cluster, with separate directions. Messages that are sent
 * while a link is cut are lost; those already in flight still arrive.
 */
public final class SimulatedLinks {

	private final SimulatedCluster cluster;

	private final Network network;

	SimulatedLinks(SimulatedCluster cluster, Network network) {
		this.cluster = cluster;
		this.network = network;
	}

	/** Cuts both directions between two nodes. */
	public void cut(NodeId a, NodeId b) {
		cutOneWay(a, b);
		cutOneWay(b, a);
	}

	/** Cuts one direction. */
	public void cutOneWay(NodeId from, NodeId to) {
		this.network.link(from, to).cut(true);
	}

	/** Restores both directions between two nodes. */
	public void heal(NodeId a, NodeId b) {
		healOneWay(a, b);
		healOneWay(b, a);
	}

	/** Restores one direction. */
	public void healOneWay(NodeId from, NodeId to) {
		this.network.link(from, to).cut(false);
	}

	/** Returns whether a direction is cut. */
	public boolean isCut(NodeId from, NodeId to) {
		return this.network.link(from, to).isCut();
	}

	/** Disconnects a node from all others. */
	public void isolate(NodeId node) {
		this.network.eachWay((from, to) -> {
			if (from.equals(node) || to.equals(node)) {
				cutOneWay(from, to);
			}
		});
	}

	/** Keeps the links of one node, and cuts all others. */
	public void keepOnlyThoseOf(NodeId hub) {
		keepOnly((from, to) -> from.equals(hub) || to.equals(hub));
	}

	/** Keeps the links between consecutive nodes of a row, and cuts all others. */
	public void keepOnlyChain(NodeId... row) {
		keepOnly((from, to) -> Math.abs(Arrays.asList(row).indexOf(from) - Arrays.asList(row).indexOf(to)) == 1);
	}

	/**
	 * Divides the nodes into these and all others, and cuts the links between the two
	 * groups.
	 */
	public void partition(NodeId... oneSide) {
		Set<NodeId> side = Arrays.stream(oneSide).collect(Collectors.toSet());
		keepOnly((from, to) -> side.contains(from) == side.contains(to));
	}

	/** Keeps some directions, and cuts all others. */
	public void keepOnly(BiPredicate<NodeId, NodeId> wanted) {
		this.network.eachWay((from, to) -> this.network.link(from, to).cut(!wanted.test(from, to)));
	}

	/** Restores all links, and removes their faults. */
	public void healAll() {
		this.network.eachWay((from, to) -> {
			healOneWay(from, to);
			faults(from, to, LinkFaults.NONE);
		});
	}

	/** Sets the faults of one direction. */
	public void faults(NodeId from, NodeId to, LinkFaults faults) {
		this.network.link(from, to).faults(faults);
	}

	/** Sets the faults of all directions. */
	public void faults(LinkFaults faults) {
		this.network.eachWay((from, to) -> faults(from, to, faults));
	}

	/**
	 * Notifies all nodes of their lost connections, which are those with a cut direction
	 * or a stopped peer.
	 */
	public void announceLosses() {
		this.network.eachWay((from, to) -> {
			if (isCut(from, to) || isCut(to, from) || !this.cluster.node(to).isUp()) {
				announceLoss(from, to);
			}
		});
	}

	/**
	 * Notifies a node of a lost connection to a peer, which need not be true.
	 */
	public void announceLoss(NodeId node, NodeId peer) {
		this.cluster.tell(node, "disconnected " + peer, (replica) -> replica.disconnected(peer));
	}

	/** Notifies both ends of each available link that it is restored. */
	public void announce() {
		this.network.eachWay((from, to) -> {
			if (!isCut(from, to) && !isCut(to, from)) {
				this.cluster.tell(from, "reconnected " + to, (replica) -> replica.reconnected(to));
			}
		});
	}

}
