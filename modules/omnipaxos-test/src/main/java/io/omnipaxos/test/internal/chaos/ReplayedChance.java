package io.omnipaxos.test.internal.chaos;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Chance;
import io.omnipaxos.test.internal.simulation.DiskFaults;
import io.omnipaxos.test.internal.simulation.Fate;
import io.omnipaxos.test.internal.simulation.LinkFaults;

/** Repeats recorded decisions, and uses the default for all others. */
final class ReplayedChance implements Chance {

	private final Map<Way, Fate> fates = new HashMap<>();

	private final Map<Way, Integer> delays = new HashMap<>();

	ReplayedChance(List<Luck> luck) {
		for (Luck one : luck) {
			if (one instanceof Luck.OfMessage message) {
				this.fates.put(new Way(message.from(), message.to(), message.number()), message.fate());
			}
			else if (one instanceof Luck.OfDisk use) {
				this.delays.put(new Way(use.node(), NodeId.NONE, use.number()), use.delay());
			}
		}
	}

	@Override
	public Fate message(NodeId from, NodeId to, long number, LinkFaults faults) {
		return this.fates.getOrDefault(new Way(from, to, number), Fate.ARRIVES);
	}

	@Override
	public int disk(NodeId node, long number, DiskFaults faults) {
		return this.delays.getOrDefault(new Way(node, NodeId.NONE, number), 0);
	}

	private record Way(NodeId from, NodeId to, long number) {
	}

}
