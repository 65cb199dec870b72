package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Records which events overlapped in a run. */
final class Overlaps {

	private final List<Deed> underWay = new ArrayList<>();

	private final Set<String> pairs = new TreeSet<>();

	void begins(Deed deed) {
		this.underWay.forEach((other) -> this.pairs.add(other + ", then " + deed));
		this.underWay.add(deed);
	}

	void ends(Deed deed) {
		this.underWay.remove(deed);
	}

	/** Returns pairs of events in the order in which they began. */
	Set<String> pairs() {
		return this.pairs;
	}

}
