package io.omnipaxos.simulation.internal.network;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.Transport;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;

/**
 * Transports packets between nodes, which arrive in order and late, or not at all. Only
 * for threads of the same simulation.
 */
public final class SimulatedNetwork {

	private static final Duration USUAL_DELAY = Duration.ofNanos(300_000);

	private final Map<NodeId, SimulatedTransport> nodes = new HashMap<>();

	private final Map<Link, Long> lastArrivals = new HashMap<>();

	/** The cut links. A link that was cut twice has to be restored twice. */
	private final List<Link> cut = new ArrayList<>();

	private final SplittableRandom random;

	private final SimulatedProcess world;

	private Duration delay = USUAL_DELAY;

	private BiPredicate<NodeId, NodeId> route = (from, to) -> true;

	/**
	 * Creates a network.
	 * @param world process that exists as long as the simulation
	 */
	public SimulatedNetwork(SimulatedProcess world, SplittableRandom random) {
		this.world = world;
		this.random = random;
	}

	/** Returns a transport for a process, which ends with the process. */
	public Transport transport(SimulatedProcess process) {
		return new SimulatedTransport(this, process);
	}

	/**
	 * Sets whether the transport of one node has the address of another, as it otherwise
	 * always has.
	 */
	public void route(BiPredicate<NodeId, NodeId> finds) {
		this.route = finds;
	}

	/** Drops all further packets from one node to another. */
	public void cut(NodeId from, NodeId to) {
		this.cut.add(new Link(from, to));
	}

	/** Reverts one call of {@link #cut}. */
	public void mend(NodeId from, NodeId to) {
		this.cut.remove(new Link(from, to));
	}

	/** Adds a delay to all packets. */
	public void slowDown(Duration more) {
		this.delay = USUAL_DELAY.plus(more);
	}

	/** Removes all faults. */
	public void mend() {
		this.cut.clear();
		this.delay = USUAL_DELAY;
	}

	void join(NodeId node, SimulatedTransport transport) {
		this.nodes.put(node, transport);
	}

	/** Sends a packet. It is lost if the link is cut, or the receiver is not running. */
	void send(NodeId from, NodeId to, Packet packet) {
		deliver(from, to, () -> {
			SimulatedTransport receiver = this.nodes.get(to);
			if (receiver != null && this.route.test(from, to)) {
				receiver.arrived(from, packet);
			}
		});
	}

	/**
	 * Sends anything else, which is lost if the link is cut.
	 * @param delivery called when it arrives, and must not block
	 */
	public void deliver(NodeId from, NodeId to, Runnable delivery) {
		Link link = new Link(from, to);
		if (this.cut.contains(link)) {
			return;
		}
		long now = this.world.now();
		long arrival = Math.max(this.lastArrivals.getOrDefault(link, 0L) + 1,
				now + this.random.nextLong(this.delay.toNanos() / 3, this.delay.toNanos()));
		this.lastArrivals.put(link, arrival);
		this.world.at(Duration.ofNanos(arrival - now), () -> {
			if (!this.cut.contains(link)) {
				delivery.run();
			}
		});
	}

	private record Link(NodeId from, NodeId to) {
	}

}
