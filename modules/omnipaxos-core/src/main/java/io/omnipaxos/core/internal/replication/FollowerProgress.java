package io.omnipaxos.core.internal.replication;

import io.omnipaxos.core.model.LogPosition;
import org.jspecify.annotations.Nullable;

/**
 * What a leader in the Accept phase knows about a follower.
 * <p>
 * Once the follower is in sync, {@code durablyDecided <= match <= next}. After a lost
 * message, {@code next} is reset to {@code match}.
 * <p>
 * A follower starts as {@code UNKNOWN}: it is asked for its promise and then sent the
 * answer to it. When it is {@code IN_STEP}, it is sent new entries as they are appended.
 * While it is {@code CATCHING_UP}, it fetches decided entries itself.
 */
final class FollowerProgress {

	/**
	 * Log position in the follower's last promise of this ballot, or {@code null} if it
	 * has not promised.
	 */
	private @Nullable LogPosition promise;

	private State state = State.UNKNOWN;

	/**
	 * Whether the follower may have lost entries that it had confirmed, for example after
	 * a lost connection, and has not confirmed anything since.
	 */
	private boolean doubted;

	/**
	 * The entries below this index are on the follower's disk and equal to the leader's,
	 * so the follower votes for them. -1 if it has confirmed nothing in this ballot.
	 */
	private long match = -1;

	/**
	 * Decided index on the follower's disk. Entries below it may be trimmed.
	 */
	private long durablyDecided;

	/** First index that was not sent yet. */
	private long next;

	/** Highest decided index that was sent to the follower. */
	private long toldDecided;

	/**
	 * Value of {@code match} when the last gap was answered, so that each gap is answered
	 * once per resend period.
	 */
	private long gapAnsweredAt = -1;

	/**
	 * Resend periods since the follower last promised or confirmed anything.
	 */
	private int silentPeriods;

	/**
	 * Whether the follower has sent proposals since the leader's log last grew on disk.
	 */
	private boolean proposing;

	private final EntriesInFlight inFlight = new EntriesInFlight();

	boolean isInStep() {
		return this.state != State.UNKNOWN;
	}

	/** The log that the follower promised with last, or {@code null}. */
	@Nullable LogPosition promise() {
		return this.promise;
	}

	/**
	 * Handles a promise of this ballot. A follower that was in sync does not promise
	 * again. So either the message is delayed, or the follower has lost its storage and
	 * everything that it had confirmed.
	 */
	void promised(LogPosition position) {
		this.promise = position;
		this.silentPeriods = 0;
		if (isInStep()) {
			this.state = State.UNKNOWN;
			this.match = -1;
			this.durablyDecided = 0;
			this.next = 0;
			this.inFlight.clear();
		}
	}

	/** Handles confirmed entries: the follower is in sync, and has caught up. */
	void accepted(long acceptedIndex, long decidedIndex) {
		this.silentPeriods = 0;
		this.doubted = false;
		this.state = State.IN_STEP;
		this.match = Math.max(this.match, acceptedIndex);
		this.durablyDecided = Math.max(this.durablyDecided, decidedIndex);
		this.next = Math.max(this.next, this.match);
		this.inFlight.arrived(this.match);
	}

	/**
	 * Handles a gap: the follower has missed a message, so sending restarts after the
	 * last confirmed entry. This happens once for each such index and resend period.
	 */
	void missed() {
		if (this.gapAnsweredAt != this.match) {
			this.gapAnsweredAt = this.match;
			this.next = this.match;
			this.inFlight.clear();
		}
	}

	void resendPeriodOver() {
		this.gapAnsweredAt = -1;
		this.silentPeriods++;
	}

	/** Records that the follower was unreachable, and may have lost its storage since. */
	void doubt() {
		this.doubted = true;
	}

	/**
	 * Whether the follower has the leader's whole log, and the same durably decided
	 * index.
	 */
	boolean hasConfirmed(LogPosition leader) {
		return !this.doubted && this.match >= leader.acceptedIndex() && this.durablyDecided >= leader.decidedIndex();
	}

	/**
	 * Whether the follower has neither promised nor confirmed anything for a whole resend
	 * period.
	 */
	boolean isSilent() {
		return this.silentPeriods > 1;
	}

	/**
	 * Records that the follower was told to fetch decided entries. If it is not in sync,
	 * its state does not change.
	 */
	void sentToCatchUp() {
		this.state = isInStep() ? State.CATCHING_UP : State.UNKNOWN;
	}

	boolean isCatchingUp() {
		return this.state == State.CATCHING_UP;
	}

	void sent(long end, long bytes, long decidedIndex) {
		this.next = end;
		this.toldDecided = decidedIndex;
		if (bytes > 0) {
			this.inFlight.add(end, bytes);
		}
	}

	void proposed() {
		this.proposing = true;
	}

	/** Returns whether the follower has sent proposals since the last call. */
	boolean takeProposed() {
		boolean proposed = this.proposing;
		this.proposing = false;
		return proposed;
	}

	long match() {
		return this.match;
	}

	long durablyDecided() {
		return this.durablyDecided;
	}

	long next() {
		return this.next;
	}

	long toldDecided() {
		return this.toldDecided;
	}

	long bytesUnderWay() {
		return this.inFlight.bytes();
	}

	private enum State {

		UNKNOWN, IN_STEP, CATCHING_UP

	}

}
