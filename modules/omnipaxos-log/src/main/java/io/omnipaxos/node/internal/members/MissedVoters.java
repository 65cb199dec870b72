package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.omnipaxos.core.model.NodeId;

/** The voters that this node can't reach, and since when. Thread-safe. */
final class MissedVoters {

	private final Map<NodeId, Long> sinceNanos = new ConcurrentHashMap<>();

	/** Records which of the voters are reached now. */
	void note(Collection<NodeId> voters, Predicate<NodeId> reached) {
		this.sinceNanos.keySet().retainAll(voters);
		for (NodeId voter : voters) {
			if (reached.test(voter)) {
				this.sinceNanos.remove(voter);
			}
			else {
				this.sinceNanos.putIfAbsent(voter, System.nanoTime());
			}
		}
	}

	/** Returns whether a voter has been missed for some time. */
	boolean contains(NodeId voter, Duration time) {
		Long since = this.sinceNanos.get(voter);
		return since != null && System.nanoTime() - since >= time.toNanos();
	}

	/** Returns for how many milliseconds each has been missed, by node ID. */
	Map<Long, Long> millis() {
		long now = System.nanoTime();
		Map<Long, Long> missed = new HashMap<>();
		this.sinceNanos.forEach((node, since) -> missed.put(node.value(), TimeUnit.NANOSECONDS.toMillis(now - since)));
		return missed;
	}

}
