package io.omnipaxos.work.internal.state;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;

/**
 * A node that runs works, for as long as it holds its lock.
 *
 * @param lock name of the lock
 * @param methods names of the methods that it has; none once it is stopping
 * @param works ids of the works that it has to run
 */
public record Worker(String lock, Set<String> methods, Set<String> works) {

	/** The previous release checks that all locks begin like this. */
	private static final String PREFIX = "work/2/";

	private static final int HALF_A_UUID = 18;

	public Worker(String lock, Set<String> methods) {
		this(lock, methods, new HashSet<>());
	}

	/**
	 * Returns a name for the lock of a new worker on a node.
	 * @param release checksum of the application, which is the first half of the UUID
	 */
	public static String newLock(NodeId node, long release) {
		return PREFIX + node.value() + "/" + new UUID(release, UUID.randomUUID().getLeastSignificantBits());
	}

	/** Returns the workers with a method that have joined after the one with a number. */
	public static Stream<Worker> after(long number, String method, WorkTable table) {
		return table.workers()
			.entrySet()
			.stream()
			.filter((one) -> one.getKey() > number)
			.map(Map.Entry::getValue)
			.filter((one) -> one.methods.contains(method));
	}

	boolean isOn(long node) {
		return this.lock.startsWith(PREFIX + node + "/");
	}

	public boolean hasReleaseOf(Worker other) {
		return this.lock.regionMatches(this.lock.lastIndexOf('/') + 1, other.lock, other.lock.lastIndexOf('/') + 1,
				HALF_A_UUID);
	}

	/** Returns its node, unless it has the stored lock of an older release. */
	public Optional<NodeId> node() {
		String[] parts = this.lock.split("/", -1);
		return (this.lock.startsWith(PREFIX) && parts.length == 4) ? Optional.of(new NodeId(Long.parseLong(parts[2])))
				: Optional.empty();
	}

}
