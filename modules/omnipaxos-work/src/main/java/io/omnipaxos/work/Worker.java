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

	/** The previous release checks that all locks begin like this. */
	private static final String PREFIX = "work/2/";

	Worker(String lock, Set<String> methods) {
		this(lock, methods, new HashSet<>());
	}

	/** Returns a name for the lock of a new worker on a node. */
	static String newLock(NodeId node) {
		return PREFIX + node.value() + "/" + UUID.randomUUID();
	}

	/** Returns its node, unless it has the stored lock of an older release. */
	Optional<NodeId> node() {
		String[] parts = this.lock.split("/", -1);
		return (this.lock.startsWith(PREFIX) && parts.length == 4) ? Optional.of(new NodeId(Long.parseLong(parts[2])))
				: Optional.empty();
	}

}
