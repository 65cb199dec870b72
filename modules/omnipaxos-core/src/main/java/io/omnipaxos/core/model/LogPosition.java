package io.omnipaxos.core.model;

/**
 * Position of a node's log, which decides how up to date it is. A promise reports it, and
 * answers to that promise refer to it.
 *
 * @param acceptedRound ballot of the leader whose log the node has adopted
 * @param acceptedIndex length of the log
 * @param decidedIndex length of the decided prefix
 */
public record LogPosition(Ballot acceptedRound, long acceptedIndex, long decidedIndex) {

	public LogPosition {
		if (decidedIndex < 0 || acceptedIndex < decidedIndex) {
			throw new IllegalArgumentException(
					"No log has decided %s of %s entries".formatted(decidedIndex, acceptedIndex));
		}
	}

	/**
	 * Returns whether a new leader has to prefer this log to {@code other}.
	 */
	public boolean isMoreUpToDateThan(LogPosition other) {
		int order = this.acceptedRound.compareTo(other.acceptedRound);
		return order > 0 || (order == 0 && this.acceptedIndex > other.acceptedIndex);
	}

}
