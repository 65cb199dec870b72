package io.omnipaxos.autoconfigure.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import io.omnipaxos.core.model.NodeId;

/**
 * Says which voter takes the backup of an interval. Intervals are counted from the epoch,
 * so the nodes need no agreement, and a restart does not shift them. Nodes that disagree
 * about a peer only take a backup too many.
 */
record Turns(Duration interval) {

	/** Returns the number of the interval that contains a time. */
	long numberOf(Instant time) {
		return time.getEpochSecond() / this.interval.toSeconds();
	}

	/** Returns the voter whose turn it is, or the next one that is ready. */
	Optional<NodeId> takerAt(Instant time, List<NodeId> voters, Predicate<NodeId> ready) {
		List<NodeId> order = new ArrayList<>(voters);
		order.sort(Comparator.comparingLong(NodeId::value));
		Collections.rotate(order, -Math.floorMod(numberOf(time), order.size()));
		return order.stream().filter(ready).findFirst();
	}

}
