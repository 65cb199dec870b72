package io.omnipaxos.node.internal.follow;

import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.LogListener;
import org.jspecify.annotations.Nullable;

/**
 * What a listener needs from its subscription, and what it counts for. No other class
 * asks for the type of a listener. A listener of the application has none of the five
 * parts, and any other one has exactly one.
 *
 * @param listener the listener
 * @param options what the application has declared
 * @param state a replicated state, which takes pieces and can't be paused
 * @param checkpoint where a projection resumes
 * @param follower reads the events of a state instead of entries
 * @param entryWatch a watch of entries
 * @param eventWatch a watch of the events of a state
 * @param <T> type of the entries
 */
record ListenerProfile<T>(LogListener<T> listener, FollowOptions options, @Nullable PieceListener<T> state,
		@Nullable Supplier<OptionalLong> checkpoint, @Nullable StateFollower<T> follower, @Nullable Watch<T> entryWatch,
		@Nullable EventWatch<T> eventWatch) {

	private static final long PIECE_BYTES = 1 << 20;

	/** Keeps the turns of a watch short, and the memory of many watches small. */
	private static final long PIECE_BYTES_OF_WATCH = 64 << 10;

	static <T> ListenerProfile<T> of(LogListener<T> listener, FollowOptions options) {
		return new ListenerProfile<>(listener, options, (listener instanceof PieceListener<T> state) ? state : null,
				(listener instanceof ResumingListener<T> resuming) ? resuming.checkpoint() : null,
				(listener instanceof StateFollower<T> follower) ? follower : null,
				(listener instanceof Watch<T> entries) ? entries : null,
				(listener instanceof EventWatch<T> events) ? events : null);
	}

	/** Returns whether it takes turns in a pool, instead of having a thread. */
	boolean isWatch() {
		return this.entryWatch != null || this.eventWatch != null;
	}

	/** Returns whether it only needs to know how long the log is. */
	boolean readsEvents() {
		return this.follower != null || this.eventWatch != null;
	}

	/** Returns whether it begins at a position that has to be checked. */
	boolean needsProof() {
		return (this.entryWatch != null && this.entryWatch.hasPosition())
				|| (this.eventWatch != null && this.eventWatch.hasPosition());
	}

	/**
	 * Returns the length of the log that its first index presumes. The position of an
	 * event is within the command at that index.
	 */
	long presumedLength(long from) {
		return (this.eventWatch != null && needsProof()) ? from + 1 : from;
	}

	/** Returns how many bytes of entries to read from the storage at once. */
	long pieceBytes() {
		return isWatch() ? PIECE_BYTES_OF_WATCH : PIECE_BYTES;
	}

	/** A watch with retries is outside the budget, which it could hold for hours. */
	boolean needsSnapshotBudget() {
		return this.entryWatch != null && this.options.firstPause() == null;
	}

	/** Returns the feed of a listener that has its own thread. */
	SubscriptionFeed ownFeed() {
		return readsEvents() ? SubscriptionFeed.ofEvents()
				: SubscriptionFeed.ofEntries((this.state != null) ? this.state::isAwaited : () -> true);
	}

	/** Returns how many attempts have failed at the position, including the latest. */
	int attemptsAfter(int before) {
		return (this.follower != null) ? this.follower.attempts(before) : before + 1;
	}

	/**
	 * Returns what its failure means. The web server takes requests before the
	 * application is ready, so only the thread tells the application's own listeners from
	 * those of its first clients.
	 * @param byMain whether the thread that starts the application adds it
	 * @param ready whether the application has finished its start
	 * @param settingUp tells whether the caller creates a lasting part of the application
	 */
	Standing standing(long from, boolean byMain, boolean ready, BooleanSupplier settingUp) {
		if (this.options.isState() || (byMain && !ready && from == 0 && !this.options.isInBackground())) {
			return Standing.STATE;
		}
		boolean ofLibrary = this.follower != null || this.state != null;
		boolean mayBeOfClient = isWatch() || (ready && !ofLibrary);
		if (!mayBeOfClient || byMain || settingUp.getAsBoolean()) {
			return Standing.SERVICE;
		}
		return isWatch() ? Standing.GUEST : Standing.TASK;
	}

}
