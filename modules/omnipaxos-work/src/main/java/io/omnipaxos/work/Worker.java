package io.omnipaxos.work;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import io.omnipaxos.core.model.NodeId;

/**
 * A node that runs works, for as long as it holds its lock.
 *
 * @param lock name of the lock
 * @param methods names of the methods that it has; none once it is stopping
 * @param works ids of the works that it has to run
 */
record Worker(String lock, Set<String> methods, Set<String> works) {

	/** The locks of the previous release begin with "work/" and a UUID. */
	private static final String UPGRADED = "work/2/";

	Worker(String lock, Set<String> methods) {
		this(lock, methods, new HashSet<>());
	}

	/** Returns a name for the lock of a new worker on a node. */
	static String newLock(NodeId node) {
		return UPGRADED + node.value() + "/" + UUID.randomUUID();
	}

	/** Returns its node, which the previous release does not tell. */
	Optional<NodeId> node() {
		String[] parts = this.lock.split("/", -1);
		return (isUpgraded() && parts.length == 4) ? Optional.of(new NodeId(Long.parseLong(parts[2])))
				: Optional.empty();
	}

	/** Returns whether its node can apply a {@link NewerCommand}. */
	boolean isUpgraded() {
		return this.lock.startsWith(UPGRADED);
	}

}
