package io.omnipaxos.test.internal.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;

/** The links between all nodes. Messages in flight still arrive after a link was cut. */
final class Network {

	private final Map<NodeId, Map<NodeId, Link>> links = new HashMap<>();

	/** Number of lost disks of each node. */
	private final Map<NodeId, Integer> lostDisks = new HashMap<>();

	private final Agenda agenda;

	private final Chance chance;

	private final Consumer<Envelope> receiver;

	Network(List<NodeId> nodes, Agenda agenda, Chance chance, Consumer<Envelope> receiver) {
		this.agenda = agenda;
		this.chance = chance;
		this.receiver = receiver;
		for (NodeId from : nodes) {
			Map<NodeId, Link> ways = new HashMap<>();
			nodes.stream().filter((to) -> !to.equals(from)).forEach((to) -> ways.put(to, new Link()));
			this.links.put(from, ways);
		}
	}

	/** Sends a message and returns its fate. */
	Fate send(Envelope envelope) {
		Link link = link(envelope.from(), envelope.to());
		if (link.isCut() || link.loses(envelope.message())) {
			return Fate.LOST;
		}
		Fate fate = this.chance.message(envelope.from(), envelope.to(), link.count(), link.faults());
		if (!fate.isLost()) {
			deliver(envelope, link, fate.delay());
			if (fate.isDuplicated()) {
				deliver(envelope, link, fate.copyDelay());
			}
		}
		return fate;
	}

	private void deliver(Envelope envelope, Link link, int delay) {
		long now = this.agenda.now();
		int before = lostDisks(envelope.to());
		this.agenda.in(link.arrival(now + delay) - now, () -> {
			if (lostDisks(envelope.to()) == before) {
				this.receiver.accept(envelope);
			}
		});
	}

	private int lostDisks(NodeId node) {
		return this.lostDisks.getOrDefault(node, 0);
	}

	/**
	 * Replaces the disk of a node. Messages in flight to it are lost, because connections
	 * end with the process.
	 */
	void loseDisk(NodeId node) {
		this.lostDisks.merge(node, 1, Integer::sum);
	}

	Link link(NodeId from, NodeId to) {
		Map<NodeId, Link> ways = this.links.get(from);
		Link link = (ways != null) ? ways.get(to) : null;
		if (link == null) {
			throw new InvariantViolation("messages go from one member to another",
					"there is no link from %s to %s".formatted(from, to), null);
		}
		return link;
	}

	/** Calls a function for each direction between two nodes. */
	void eachWay(BiConsumer<NodeId, NodeId> what) {
		new TreeMap<>(this.links)
			.forEach((from, links) -> links.keySet().stream().sorted().forEach((to) -> what.accept(from, to)));
	}

}
