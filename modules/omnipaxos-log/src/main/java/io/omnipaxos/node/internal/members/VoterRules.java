package io.omnipaxos.node.internal.members;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * How a cluster whose nodes come and go chooses its voters.
 *
 * @param voters number of voters, if there are enough nodes
 * @param replaceAfter how long a voter may be unreachable before another node votes
 * instead
 * @param machine where this node runs, or {@code null} if that is not known
 * @param deferred whether this node gets no vote before it has accepted one
 */
public record VoterRules(int voters, Duration replaceAfter, @Nullable String machine, boolean deferred) {

	public VoterRules {
		if (voters < 1) {
			throw new IllegalArgumentException("A cluster needs at least one voter, not " + voters);
		}
		if (replaceAfter.isNegative() || replaceAfter.isZero()) {
			throw new IllegalArgumentException(
					"Voters need time to return, so they can't be replaced after " + replaceAfter);
		}
	}

}
