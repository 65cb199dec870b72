package io.omnipaxos.node.internal.release;

import io.omnipaxos.node.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of this library's releases, which nodes tell each other. Each release has
 * the next number, and works next to the one before and the one after it. A feature that
 * the previous release can't take part in waits for the {@link FormatLevel}.
 */
public final class Release {

	public static final int V0_0_7 = 7;

	public static final int V0_0_8 = 8;

	public static final int CURRENT = 11;

	/** The oldest release that may run next to this one. */
	public static final int PREVIOUS = CURRENT - 1;

	public static final String PREVIOUS_NAME = "0.0.10";

	/** What to do about an {@linkplain #objectionTo objection}. */
	public static final String REMEDY = "Upgrade or roll back one release at a time, or stop all instances first:"
			+ " see docs/operate/upgrading.md.";

	private Release() {
	}

	/**
	 * Returns the lowest release among the nodes of a log's cluster, with or without a
	 * vote, or {@link #PREVIOUS} while this node does not know it. For any thread.
	 * <p>
	 * A node that is down may not count, and the number falls when a node is rolled back.
	 * Nodes may disagree for some seconds, so a command must not depend on it while it is
	 * applied.
	 */
	public static int lowest(ReplicatedLog<?> log) {
		return (log instanceof Source source) ? source.lowestRelease() : PREVIOUS;
	}

	/**
	 * Returns why this node can't work next to another one, or {@code null} if it can.
	 * @param node the other node, as the subject of a sentence
	 */
	public static @Nullable String objectionTo(String node, long release) {
		long distance = Math.abs(release - CURRENT);
		return (distance > 1) ? "%s runs a version of OmniPaxos that is %s releases %s than that of this node"
			.formatted(node, distance, (release < CURRENT) ? "older" : "newer") : null;
	}

	/** Knows the releases in a cluster. */
	public interface Source {

		/** Returns what {@link Release#lowest} describes. */
		int lowestRelease();

	}

}
