package io.omnipaxos.node.internal.release;

import java.util.OptionalInt;

import io.omnipaxos.node.ReplicatedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node knows and decides about the format level of its cluster: the number of the
 * oldest {@link Release} that can read the cluster's data. Every command and stored form
 * that a release adds waits for that release's level. The level never falls.
 * <p>
 * A command stores the level in the log of the workflows, which alone has formats above
 * {@link #FIRST}. So the level is decided in order with the commands that depend on it,
 * and is part of every backup and move. Thread-safe.
 */
public final class FormatLevel {

	/** The level of a cluster that has never stored one. */
	public static final int FIRST = Release.V0_0_7;

	/** Every cluster rises to this level by itself, as no older release can join it. */
	public static final int OLDEST = Release.PREVIOUS;

	public static final int NEWEST = Release.CURRENT;

	public static final String PROPERTY = "omnipaxos.cluster.format-level";

	/** What the newest level brings, for the application log. */
	private static final String BENEFITS = "keeps the queues in the cluster, lets any waiting workflow leave the heap,"
			+ " stores more kinds of events, and lets children and retried workflows keep the order of their key";

	private static final Logger logger = LoggerFactory.getLogger(FormatLevel.class);

	private volatile OptionalInt requested = OptionalInt.empty();

	/** Whether this node has found entries at its start, or has met an older node. */
	private volatile boolean preceded;

	/** Empty until the log that stores the level has been read. */
	private volatile OptionalInt stored = OptionalInt.of(FIRST);

	/** The level that the cluster has or is about to get, as far as that is known. */
	private volatile int expected = NEWEST;

	private volatile boolean hasStore;

	private String reported = "";

	/** Returns that of a log's node. A log without a node has one that nothing raises. */
	public static FormatLevel of(ReplicatedLog<?> log) {
		return (log instanceof Source source) ? source.formatLevel() : new FormatLevel();
	}

	/**
	 * Asks for a level. A cluster that has a higher one keeps it.
	 * @throws IllegalArgumentException if this release does not have that level
	 */
	public void request(int level) {
		if (level < FIRST || level > NEWEST) {
			throw new IllegalArgumentException(
					"The format level must be from %s to %s in this release of OmniPaxos, and is %s".formatted(FIRST,
							NEWEST, level));
		}
		this.requested = OptionalInt.of(level);
	}

	/** Records that the cluster is older than this node, and so may need a rollback. */
	public void markAsExisting() {
		this.preceded = true;
	}

	/** Announces that a log of this node stores the level, and will report it. */
	public void expectStore() {
		this.hasStore = true;
		this.stored = OptionalInt.empty();
	}

	/** Returns the level of the cluster, which is empty while the node starts. */
	public OptionalInt stored() {
		return this.stored;
	}

	/** Returns whether the cluster is known to have a level. Once it is, it stays so. */
	public boolean allows(int level) {
		return this.stored.orElse(FIRST) >= level;
	}

	/**
	 * Returns whether the cluster is known to stay below a level for now. A refusal uses
	 * this, so that it does not hit a node that is starting, or a new cluster.
	 */
	public boolean staysBelow(int level) {
		return this.expected < level;
	}

	/**
	 * Records the stored level, and returns the level that the cluster should have now.
	 * @param level what the log stores
	 * @param wasUnused whether the log had no sign of earlier use when this node started
	 * @param lowestRelease see {@link Release#lowest}
	 */
	public synchronized int update(int level, boolean wasUnused, int lowestRelease) {
		int present = Math.max(level, this.stored.orElse(FIRST));
		int wanted = Math.max(OLDEST, this.requested.orElse((wasUnused && !this.preceded) ? NEWEST : OLDEST));
		this.stored = OptionalInt.of(present);
		int next = Math.max(present, Math.min(wanted, lowestRelease));
		if (present >= wanted || this.preceded) {
			this.expected = next;
			report();
		}
		return next;
	}

	private void report() {
		String now = describe();
		if (!now.equals(this.reported)) {
			this.reported = now;
			logger.info("{}", now);
		}
	}

	/** Returns the level, whether a rollback is possible, and what an operator can do. */
	public String describe() {
		if (this.stored.isEmpty()) {
			return "The format level is not known until this instance has read the log of the workflows";
		}
		if (allows(NEWEST)) {
			return "The cluster has the format level %s, so it can't be rolled back to OmniPaxos %s".formatted(NEWEST,
					Release.PREVIOUS_NAME);
		}
		String present = "The cluster has the format level %s, so it can be rolled back to OmniPaxos %s. "
			.formatted(OLDEST, Release.PREVIOUS_NAME);
		if (!this.hasStore) {
			return present
					+ "Level %s only changes workflows and jobs, and this application has none".formatted(NEWEST);
		}
		return present + ((this.requested.orElse(OLDEST) == NEWEST)
				? "It rises to %s once no instance of that release is left".formatted(NEWEST)
				: "Level %s %s. Set '%s=%s' once you need no rollback".formatted(NEWEST, BENEFITS, PROPERTY, NEWEST));
	}

	/** A log that knows the format level of its node. */
	public interface Source {

		FormatLevel formatLevel();

	}

}
