package io.omnipaxos.node.internal.shared;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.support.internal.shared.Instance;

/**
 * Decides which instances have ended before their leases: those that have been without a
 * connection for longer than a living one takes to open the next. Times are milliseconds
 * of the storage's clock.
 *
 * @param since when each absent instance was first missed
 * @param checked time of the last check
 */
record Absences(Map<NodeId, Long> since, long checked) {

	static final Absences NONE = new Absences(Map.of(), 0);

	static final long GRACE_MILLIS = 500;

	/** Returns the absences after another check. */
	Absences next(Set<NodeId> absent, long now) {
		return new Absences(absent.stream()
			.collect(Collectors.toUnmodifiableMap((id) -> id, (id) -> this.since.getOrDefault(id, now))), now);
	}

	/** An instance that still renews its row lives, whatever its connections show. */
	boolean hasEnded(Instance instance) {
		Long missed = this.since.get(instance.id());
		return missed != null && this.checked - missed >= GRACE_MILLIS && instance.renewed() <= missed;
	}

	boolean areUndecided() {
		return this.since.values().stream().anyMatch((missed) -> this.checked - missed < GRACE_MILLIS);
	}

}
