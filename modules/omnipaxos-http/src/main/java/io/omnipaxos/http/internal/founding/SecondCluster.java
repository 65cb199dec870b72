package io.omnipaxos.http.internal.founding;

import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.http.internal.founding.Greeting.Member;
import org.jspecify.annotations.Nullable;

/**
 * Observes whether another cluster of the same name runs. Both have taken writes, which
 * can't be merged automatically. So the one with fewer entries takes no more of them. Its
 * members tell each other, because some may not reach the other one.
 * <p>
 * Time is given in milliseconds. Thread-safe.
 */
final class SecondCluster {

	/** After this, an instance that does not answer does not count. */
	static final long FORGOTTEN = 10_000;

	private final String cluster;

	/** Where this member last found a cluster that takes the writes. */
	private final Map<String, Long> prevailing = new TreeMap<>();

	/** Where other members have found it. */
	private final Map<String, Long> told = new TreeMap<>();

	/** Where this member last found a cluster that takes none. */
	private final Map<String, Long> yielding = new TreeMap<>();

	SecondCluster(String cluster) {
		this.cluster = cluster;
	}

	/**
	 * Takes what an instance says about its cluster.
	 * @param address where that instance is
	 * @return whether it belongs to another cluster
	 */
	synchronized boolean receive(String address, Member own, Member other, long now) {
		boolean another = own.isOfAnotherCluster(other);
		int order = another ? own.compareClusters(other) : 0;
		this.prevailing.remove(address);
		this.yielding.remove(address);
		if (order != 0 && other.serves()) {
			((order > 0) ? this.prevailing : this.yielding).put(address, now);
		}
		else if (!other.second().isEmpty() && another) {
			this.yielding.put(address, now);
		}
		else if (!other.second().isEmpty()) {
			this.told.put(other.second(), now);
		}
		return another;
	}

	/**
	 * Returns where this member finds a cluster that takes the writes, or an empty text.
	 */
	synchronized String prevailing(long now) {
		return first(this.prevailing, now);
	}

	/** Returns why this cluster takes no writes, or {@code null} if it does. */
	synchronized @Nullable String objection(long now) {
		String own = prevailing(now);
		String address = own.isEmpty() ? first(this.told, now) : own;
		return address.isEmpty() ? null
				: ("Two clusters are called '%s'. This one takes no writes while the other one answers at %s. Copy what"
						+ " only this one has, stop its instances, and empty their disks if they have any: they join the other"
						+ " one when they start again")
					.formatted(this.cluster, address);
	}

	/** Returns a warning if the other cluster has to yield, or {@code null}. */
	synchronized @Nullable String warning(long now) {
		String address = first(this.yielding, now);
		return address.isEmpty() ? null
				: ("Two clusters are called '%s'. The other one, at %s, has to yield to this one. Copy what only that"
						+ " one has, stop its instances, and empty their disks if they have any: they join this one when they"
						+ " start again, with discovery and without a fixed node ID")
					.formatted(this.cluster, address);
	}

	private static String first(Map<String, Long> addresses, long now) {
		addresses.values().removeIf((at) -> now - at > FORGOTTEN);
		return addresses.keySet().stream().findFirst().orElse("");
	}

}
