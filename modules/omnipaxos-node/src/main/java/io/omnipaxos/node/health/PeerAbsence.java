package io.omnipaxos.node.health;

/**
 * Tells peers that lack a log from those that it has not found yet. A log misses ticks
 * while it catches up, so it may find its peers seconds later than the idle logs do. An
 * absence is therefore measured in the log's own ticks. Thread-safe.
 */
final class PeerAbsence {

	/** The rest of the current round, a whole one, and one that may be missed. */
	private static final int ROUNDS = 3;

	private static final long NONE = Long.MAX_VALUE;

	private final long patience;

	private long sinceTick = NONE;

	/** Stays set, because an election in the other logs hides the absence for a while. */
	private boolean confirmed;

	PeerAbsence(int ticksPerRound) {
		this.patience = (long) ROUNDS * ticksPerRound;
	}

	/**
	 * Records whether peers seem to lack the log, and returns whether they do.
	 * @param tick number of ticks that the log has taken
	 */
	synchronized boolean confirm(boolean suspected, long tick) {
		this.sinceTick = suspected ? Math.min(this.sinceTick, tick) : NONE;
		this.confirmed |= tick - this.sinceTick >= this.patience;
		return suspected && this.confirmed;
	}

}
