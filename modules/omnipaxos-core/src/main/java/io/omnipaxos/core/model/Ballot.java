package io.omnipaxos.core.model;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Identifies one attempt of a node to lead the log. Ballots are totally ordered by
 * configuration, number, priority and pid. A node that has promised a ballot obeys no
 * lower one.
 * <p>
 * The order is consistent with {@code equals}, and the ballots of a later configuration
 * are higher than those of all earlier ones. The Rust library ignores the configuration
 * in the order, but not in equality.
 *
 * @param configurationId configuration the ballot belongs to, zero only in {@link #NONE}
 * @param n number of the attempt
 * @param priority priority that the operator has given to the node, fixed when the ballot
 * is created; the higher one wins if the numbers are equal
 * @param pid node that would lead; decides if the other parts are equal
 */
public record Ballot(int configurationId, long n, int priority, NodeId pid) implements Comparable<Ballot> {

	/** Lower than any other ballot; means that nothing was promised yet. */
	public static final Ballot NONE = new Ballot(0, 0, 0, NodeId.NONE);

	public Ballot {
		if (configurationId < 0 || n < 0 || priority < 0) {
			throw new IllegalArgumentException(
					"Parts of a ballot must not be negative: c%s n%s p%s".formatted(configurationId, n, priority));
		}
	}

	/**
	 * Returns a ballot that is lower than all those that nodes use in a configuration,
	 * and higher than those of earlier configurations. It stands for the log as earlier
	 * configurations left it.
	 */
	public static Ballot beginning(int configurationId) {
		return new Ballot(configurationId, 0, 0, NodeId.NONE);
	}

	public boolean isHigherThan(Ballot other) {
		return compareTo(other) > 0;
	}

	/** Returns the higher of two ballots. */
	public static Ballot max(Ballot a, Ballot b) {
		return a.isHigherThan(b) ? a : b;
	}

	@Override
	public int compareTo(Ballot other) {
		int order = Integer.compare(this.configurationId, other.configurationId);
		if (order == 0) {
			order = Long.compare(this.n, other.n);
		}
		if (order == 0) {
			order = Integer.compare(this.priority, other.priority);
		}
		return (order != 0) ? order : this.pid.compareTo(other.pid);
	}

	// Fast path, as ballots are compared for every message and are mostly the same
	// object.
	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof Ballot that && compareTo(that) == 0);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.configurationId, this.n, this.priority, this.pid);
	}

	@Override
	public String toString() {
		return "(c%s, %s, p%s, %s)".formatted(this.configurationId, this.n, this.priority, this.pid);
	}

}
