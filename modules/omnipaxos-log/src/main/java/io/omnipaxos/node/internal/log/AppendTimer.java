package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.model.ProposalId;

/**
 * Measures the time from the proposal of an append to its decision. Only one of the
 * pending appends is timed at any moment, which is representative and costs nothing. For
 * the log's thread; the sums may be read by any thread.
 */
final class AppendTimer {

	/** Sequence numbers begin with one. */
	private static final long NONE = 0;

	private long session;

	private long seq = NONE;

	private long sinceNanos;

	private volatile long count;

	private volatile long nanos;

	void proposed(ProposalId id) {
		if (this.seq == NONE) {
			this.session = id.session();
			this.seq = id.seq();
			this.sinceNanos = System.nanoTime();
		}
	}

	void decided(ProposalId id) {
		if (id.seq() == this.seq && id.session() == this.session) {
			this.nanos = this.nanos + System.nanoTime() - this.sinceNanos;
			this.count = this.count + 1;
			this.seq = NONE;
		}
	}

	/** The measured append may have been refused, or be part of a snapshot. */
	void forget() {
		this.seq = NONE;
	}

	long count() {
		return this.count;
	}

	long nanos() {
		return this.nanos;
	}

}
