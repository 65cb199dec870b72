package io.omnipaxos.node;

import java.time.Duration;

import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;

/** Options for following a log. Immutable; start with {@link #DEFAULT}. */
public final class FollowOptions {

	/**
	 * If the listener throws an exception, its subscription ends. It is named after its
	 * class.
	 */
	public static final FollowOptions DEFAULT = new FollowOptions(null, null, 0, false, false, Purpose.UNDECLARED);

	private final @Nullable String name;

	private final @Nullable Backoff pauses;

	private final int attempts;

	private final boolean keepingEntries;

	private final boolean keepingHistory;

	private final Purpose purpose;

	private FollowOptions(@Nullable String name, @Nullable Backoff pauses, int attempts, boolean keepingEntries,
			boolean keepingHistory, Purpose purpose) {
		this.name = name;
		this.pauses = pauses;
		this.attempts = attempts;
		this.keepingEntries = keepingEntries;
		this.keepingHistory = keepingHistory;
		this.purpose = purpose;
	}

	/** Names the subscription, for health, metrics and log lines. */
	public FollowOptions named(String other) {
		return new FollowOptions(other, this.pauses, this.attempts, this.keepingEntries, this.keepingHistory,
				this.purpose);
	}

	/**
	 * Passes an entry to the listener again if it throws an exception, after pauses that
	 * grow from a second to a minute.
	 */
	public FollowOptions retrying() {
		return retrying(Duration.ofSeconds(1), Duration.ofMinutes(1));
	}

	/**
	 * Passes an entry to the listener again as long as it throws an exception: until a
	 * database is available again, for example, or until this node is upgraded to a
	 * version that can process the entry. Later entries have to wait. An {@link Error}
	 * still ends the subscription. If the log had no leader, the pause ends once it has
	 * one, unless the attempts are limited.
	 * @param first first pause, which doubles each time
	 * @param longest longest pause
	 */
	public FollowOptions retrying(Duration first, Duration longest) {
		if (first.isNegative() || first.isZero() || longest.compareTo(first) < 0) {
			throw new IllegalArgumentException("Pauses must grow: from %s to %s".formatted(first, longest));
		}
		return new FollowOptions(this.name, new Backoff(first, longest), this.attempts, this.keepingEntries,
				this.keepingHistory, this.purpose);
	}

	/**
	 * Limits the attempts to pass an entry to a listener that is {@linkplain #retrying()
	 * retried}. After the last attempt, the listener counts as failed, and receives
	 * nothing until it is {@linkplain ReplicatedLog#resume resumed}, which resets the
	 * number of attempts.
	 * @param most number of attempts; zero for no limit
	 */
	public FollowOptions attempts(int most) {
		if (most < 0) {
			throw new IllegalArgumentException("There can't be %s attempts".formatted(most));
		}
		return new FollowOptions(this.name, this.pauses, most, this.keepingEntries, this.keepingHistory, this.purpose);
	}

	/**
	 * Keeps the entries that the listener has not processed yet, so that it receives them
	 * one by one instead of a snapshot. The node keeps at most the number of entries set
	 * with {@link OmniPaxosNode.Builder#keepForListeners}, and only while its storage has
	 * room. Beyond that, the listener receives a snapshot or a
	 * {@link io.omnipaxos.core.LogEntry.Trimmed}, like any other. The same applies if the
	 * node itself receives a snapshot from its peers because it was down for a long time.
	 */
	public FollowOptions keepingEntries() {
		return new FollowOptions(this.name, this.pauses, this.attempts, true, this.keepingHistory, this.purpose);
	}

	/**
	 * Declares that the listener needs the whole history at each start. Until this node
	 * stops, {@linkplain OmniPaxosNode.Builder#retain a retention} then lets no entry
	 * expire, even after the subscription has ended, and an operator's trim is refused. A
	 * snapshotter still compacts the log, because its snapshot stands for the history.
	 * <p>
	 * The declaration is not stored, so every node has to make it before its log starts.
	 * With Spring Boot, follow in the constructor of a bean that is not lazy. The first
	 * such call of {@code follow} or {@code watch} throws an
	 * {@link IllegalStateException} if it comes later.
	 */
	public FollowOptions keepingHistory() {
		return new FollowOptions(this.name, this.pauses, this.attempts, this.keepingEntries, true, this.purpose);
	}

	/**
	 * Declares that the application does not rebuild its data with this listener, which
	 * only forwards entries, for example. The health of the node then does not wait for
	 * the listener after a start or at an unreadable entry, and stays up if it fails.
	 * Operators may trim the entries that it has processed.
	 * <p>
	 * Health never waits for a listener that is paused, has failed, waits for a retry, or
	 * was added after the application was ready. It also stops waiting for one that has
	 * not returned for six election timeouts, or ten times as long for a snapshot,
	 * because that listener may be waiting for the node to become ready.
	 */
	public FollowOptions inBackground() {
		return new FollowOptions(this.name, this.pauses, this.attempts, this.keepingEntries, this.keepingHistory,
				Purpose.BACKGROUND);
	}

	/**
	 * Declares that the node answers its requests from what this listener builds. The
	 * node is then down if the listener has failed, and while one of its calls or queries
	 * hangs or is retried for more than three times the node's
	 * {@linkplain ManagedNode#tolerance() tolerance}. This is the opposite of
	 * {@link #inBackground()}.
	 * <p>
	 * Without either option, a listener that the application's start lets follow from
	 * index 0 is the node's state during its replay, and once it has been
	 * {@linkplain Subscription#read(java.util.function.Supplier) queried}, except while
	 * it waits for a retry. The start is what the thread that has built the node does
	 * until the application is ready.
	 * <p>
	 * If a failure has ended the subscription, the next one with the same
	 * {@linkplain #named name} takes over, and the node is up once that has caught up.
	 * Without names, the next one has to have the same listener class, or two of these:
	 * the same class declares it, it captures no other types, and it begins at the
	 * position of the failure. Once the failed subscription is closed, only one with this
	 * option takes over.
	 */
	public FollowOptions asState() {
		return new FollowOptions(this.name, this.pauses, this.attempts, this.keepingEntries, this.keepingHistory,
				Purpose.STATE);
	}

	/** Returns whether the listener was declared {@linkplain #asState() as state}. */
	public boolean isState() {
		return this.purpose == Purpose.STATE;
	}

	/**
	 * Returns whether the listener runs {@linkplain #inBackground() in the background}.
	 */
	public boolean isInBackground() {
		return this.purpose == Purpose.BACKGROUND;
	}

	/** Returns whether entries are kept for the listener. */
	public boolean isKeepingEntries() {
		return this.keepingEntries;
	}

	/**
	 * Returns whether the listener {@linkplain #keepingHistory() needs the whole
	 * history}.
	 */
	public boolean isKeepingHistory() {
		return this.keepingHistory;
	}

	/** Returns the name, or {@code null} to use the name of the listener's class. */
	public @Nullable String name() {
		return this.name;
	}

	/** Returns the first pause, or {@code null} if entries are not repeated. */
	public @Nullable Duration firstPause() {
		return (this.pauses != null) ? this.pauses.first() : null;
	}

	/** Returns the maximum number of attempts, or zero for no limit. */
	public int attempts() {
		return this.attempts;
	}

	/** Returns the longest pause. */
	public Duration longestPause() {
		return (this.pauses != null) ? this.pauses.longest() : Duration.ZERO;
	}

	private enum Purpose {

		UNDECLARED, STATE, BACKGROUND

	}

}
