package io.omnipaxos.spring.event;

import java.util.List;

import io.omnipaxos.spring.event.Build.Phase;
import io.omnipaxos.spring.internal.tables.Comparison;
import io.omnipaxos.spring.internal.tables.Comparison.Difference;
import io.omnipaxos.spring.internal.tables.Digests;

/** What a comparison means for one projection on one node. */
enum Verdict {

	/** No node has other rows, so no snapshot has lost any that are still there. */
	UNANIMOUS(""),

	/** This node has the rows of a majority. */
	CONFIRMED("This node has the rows of the majority"),

	/** The nodes that took part are too few to say who is right. */
	UNDECIDED("Too few nodes have taken part to say which is right"),

	NO_MAJORITY("No majority agrees on all tables, so all nodes keep serving. Look for generated IDs, clocks and"
			+ " migrations that change rows, and then raise the version of the projection. If you know which"
			+ " node is wrong, rebuild that one"),

	SURVIVED_REBUILD("A rebuild has not removed the difference, so this node keeps serving. The projection is not"
			+ " deterministic, or the others have rows that its source lacks. Correct that, and raise its version"),

	OUTVOTED_BY_SNAPSHOTS(
			"This node keeps serving, because the others may have filled their tables from a later snapshot,"
					+ " which may lack rows. This node would then have their last copy"),

	OUTVOTED("");

	private final String advice;

	Verdict(String advice) {
		this.advice = advice;
	}

	static Verdict of(Comparison comparison, String projection, long self, Build build) {
		if (comparison.nodes().size() < 2) {
			return UNDECIDED;
		}
		List<Difference> differences = comparison.differencesOf(projection);
		if (differences.isEmpty() && comparison.absent().isEmpty()) {
			return UNANIMOUS;
		}
		if (comparison.majority().isEmpty()) {
			return comparison.absent().isEmpty() ? NO_MAJORITY : UNDECIDED;
		}
		if (differences.stream().noneMatch((one) -> one.nodes().contains(self))) {
			return CONFIRMED;
		}
		if (build.repaired()) {
			return SURVIVED_REBUILD;
		}
		// Tables of unknown origin may have been replayed from the first entry.
		long own = (build.snapshot() == Digests.UNKNOWN) ? 0 : build.snapshot();
		return (comparison.snapshots().getOrDefault(projection, 0L) > own) ? OUTVOTED_BY_SNAPSHOTS : OUTVOTED;
	}

	Build applyTo(Build build) {
		return switch (this) {
			case UNANIMOUS -> Build.serving(build.version(), 0);
			case CONFIRMED -> Build.serving(build.version(), build.snapshot());
			case UNDECIDED -> build;
			case NO_MAJORITY, SURVIVED_REBUILD, OUTVOTED_BY_SNAPSHOTS -> build.in(Phase.SERVING);
			case OUTVOTED -> build.in(Phase.OUTVOTED);
		};
	}

	/** Returns what a node says about a difference while it keeps serving. */
	String advice() {
		return this.advice;
	}

}
