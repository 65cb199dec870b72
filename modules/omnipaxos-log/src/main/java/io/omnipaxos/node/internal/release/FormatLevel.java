package io.omnipaxos.node.internal.release;

import java.util.Collection;
import java.util.OptionalInt;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.support.internal.format.FormatLevels;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node knows about the {@linkplain FormatLevels format level} of its cluster, and
 * which level its operator has asked for. The level never falls. Thread-safe.
 * <p>
 * Nodes learn a level at different moments. So it only decides what a node may write, and
 * never how something is read or applied: a new stored form has to show that it is one.
 */
public final class FormatLevel {

	public static final String PROPERTY = "omnipaxos.cluster.format-level";

	/** An obsolete value that settings may still have. Every cluster is above it. */
	private static final int BELOW_FIRST = FormatLevels.FIRST - 1;

	private static final Logger logger = LoggerFactory.getLogger(FormatLevel.class);

	private volatile OptionalInt requested = OptionalInt.empty();

	private volatile OptionalInt stored = OptionalInt.empty();

	/** The stored level, or 0 while that is unknown or only expected. */
	private volatile int certain;

	/** Returns that of a log's node. The level of a log without a node is unknown. */
	public static FormatLevel of(ReplicatedLog<?> log) {
		return (log instanceof Source source) ? source.formatLevel() : new FormatLevel();
	}

	/** Returns that of the node that has these logs. */
	public static FormatLevel of(Collection<? extends ReplicatedLog<?>> logs) {
		return logs.stream().findFirst().map(FormatLevel::of).orElseGet(FormatLevel::new);
	}

	/**
	 * Records the level that the operator asks for.
	 * @throws IllegalArgumentException if this release does not have that level
	 */
	public void request(int level) {
		if (level == BELOW_FIRST) {
			logger.warn("The setting '{}={}' counts as {}, which is the lowest format level of this release", PROPERTY,
					level, FormatLevels.FIRST);
		}
		else if (level != FormatLevels.FIRST && level != FormatLevels.NEWEST) {
			throw new IllegalArgumentException(
					"The format level must be %s or %s in this release of OmniPaxos, and is %s"
						.formatted(FormatLevels.FIRST, FormatLevels.NEWEST, level));
		}
		this.requested = OptionalInt.of(Math.max(level, FormatLevels.FIRST));
	}

	/** Asks for the same level as another node of this process. */
	public void requestLike(FormatLevel other) {
		this.requested = other.requested;
	}

	/** Returns the level at which a new cluster begins. */
	public int ofNewCluster() {
		return this.requested.orElse(FormatLevels.NEWEST);
	}

	/**
	 * Returns the level that an existing cluster should have.
	 * @param found the level that it has
	 * @param lowestRelease lowest release of all its nodes
	 */
	public int next(int found, int lowestRelease) {
		int wanted = this.requested.orElse(found);
		return (wanted <= lowestRelease) ? Math.max(wanted, found) : found;
	}

	/**
	 * Returns the level for operators, which may only be {@linkplain #expect expected}.
	 * It is empty until this node has learnt one.
	 */
	public OptionalInt stored() {
		return this.stored;
	}

	/** Returns whether the cluster is known to have a level. Once it is, it stays so. */
	public boolean allows(int level) {
		return Math.max(this.certain, FormatLevels.FIRST) >= level;
	}

	int certain() {
		return this.certain;
	}

	/** Returns whether the previous release is known to read the cluster's level. */
	public boolean allowsRollback() {
		return this.stored.orElse(Release.CURRENT) <= Release.PREVIOUS;
	}

	/** Records a level that this node's storage has. */
	public synchronized void update(int level) {
		if (level > this.certain) {
			this.stored = OptionalInt.of(level);
			this.certain = level;
			logger.info("{}", describe());
		}
	}

	/** Records the level of a cluster that seems to be new. It allows nothing yet. */
	void expect(int level) {
		this.stored = OptionalInt.of(level);
	}

	/**
	 * Returns why a node can't be part of this cluster, or {@code null} if it can.
	 * @param node the other node, as the subject of a sentence
	 */
	public @Nullable String objectionTo(String node, long release) {
		int level = this.certain;
		return (release < level)
				? "%s runs a release of OmniPaxos that can't read the cluster's format level %s".formatted(node, level)
				: null;
	}

	/** Returns the level, and what it means for a rollback. */
	public String describe() {
		if (this.stored.isEmpty()) {
			return "The format level is not known until this node has reached its cluster";
		}
		int level = this.stored.getAsInt();
		if (level > Release.PREVIOUS) {
			return "The cluster has the format level %s, so it can't go back to OmniPaxos %s".formatted(level,
					Release.PREVIOUS_NAME);
		}
		String rise = (this.requested.orElse(level) > level)
				? "It rises to %s once all nodes are up and run this release".formatted(this.requested.getAsInt())
				: "When you no longer need a rollback, set '%s=%s'".formatted(PROPERTY, FormatLevels.NEWEST);
		return "The cluster has the format level %s, which OmniPaxos %s can read. %s".formatted(level,
				Release.PREVIOUS_NAME, rise);
	}

	/** A log that knows the format level of its node. */
	public interface Source {

		FormatLevel formatLevel();

	}

}
