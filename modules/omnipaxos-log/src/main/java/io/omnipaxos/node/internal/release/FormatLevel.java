package io.omnipaxos.node.internal.release;

import java.util.OptionalInt;

import io.omnipaxos.node.ReplicatedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node knows about the format level of its cluster: the number of the oldest
 * {@link Release} that can read the cluster's data. Only a release with a new format adds
 * a level. The level never falls.
 * <p>
 * A command stores the level in the log of the workflows, which alone has formats above
 * {@link #FIRST}. So the level is decided in order with the commands that depend on it,
 * and is part of every backup and move. Thread-safe.
 */
public final class FormatLevel {

	/** The level of a cluster that has never stored one. */
	public static final int FIRST = Release.V0_0_7;

	/** Every cluster rises to this level, because the previous release has it too. */
	public static final int NEWEST = Release.V0_0_8;

	public static final String PROPERTY = "omnipaxos.cluster.format-level";

	private static final Logger logger = LoggerFactory.getLogger(FormatLevel.class);

	/** Empty until the log that stores the level has been read. */
	private volatile OptionalInt stored = OptionalInt.of(NEWEST);

	/** Returns that of a log's node. A log without a node has the newest level. */
	public static FormatLevel of(ReplicatedLog<?> log) {
		return (log instanceof Source source) ? source.formatLevel() : new FormatLevel();
	}

	/**
	 * Checks the level that an application asks for.
	 * @throws IllegalArgumentException if this release does not have that level
	 */
	public void request(int level) {
		if (level < FIRST || level > NEWEST) {
			throw new IllegalArgumentException(
					"The format level must be from %s to %s in this release of OmniPaxos, and is %s".formatted(FIRST,
							NEWEST, level));
		}
		if (level < NEWEST) {
			logger.warn("The setting '{}={}' has no effect, because this release of OmniPaxos needs the level {}."
					+ " Remove the setting", PROPERTY, level, NEWEST);
		}
	}

	/** Announces that a log of this node stores the level, and will report it. */
	public void expectStore() {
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

	/** Returns whether the previous release is known to read the cluster's level. */
	public boolean allowsRollback() {
		return this.stored.orElse(Release.CURRENT) <= Release.PREVIOUS;
	}

	/** Records the level that the log stores. */
	public synchronized void update(int level) {
		boolean reached = level >= NEWEST && !allows(NEWEST);
		this.stored = OptionalInt.of(Math.max(level, this.stored.orElse(FIRST)));
		if (reached) {
			logger.info("{}", describe());
		}
	}

	/** Returns the level, and what it means for a rollback. */
	public String describe() {
		if (this.stored.isEmpty()) {
			return "The format level is not known until this instance has read the log of the workflows";
		}
		return "The cluster has the format level %s, which OmniPaxos %s can read".formatted(this.stored.getAsInt(),
				Release.PREVIOUS_NAME);
	}

	/** A log that knows the format level of its node. */
	public interface Source {

		FormatLevel formatLevel();

	}

}
