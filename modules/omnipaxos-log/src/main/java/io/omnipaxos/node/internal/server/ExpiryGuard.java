package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.internal.follow.Subscriptions;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.log.Retention;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guards the listeners of a log whose retention deletes entries. It holds back expiry for
 * a listener that asks for the whole history, and warns of one that seems to need it.
 * Thread-safe.
 */
final class ExpiryGuard {

	private static final Logger logger = LoggerFactory.getLogger(ExpiryGuard.class);

	/** An application that works in a runner never becomes ready. */
	private static final Duration LONGEST_START = Duration.ofMinutes(5);

	private final Retention retention;

	private final Subscriptions<?> subscriptions;

	private final LongAdder ownEntries = new LongAdder();

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile boolean awaitsApplication;

	private volatile boolean lazy;

	/** When the wait for listeners ends, or {@code null} before the log has started. */
	private volatile @Nullable Long deadlineNanos;

	ExpiryGuard(Retention retention, Subscriptions<?> subscriptions) {
		this.retention = retention;
		this.subscriptions = subscriptions;
	}

	/**
	 * Announces, before the log starts, that the application will say when it is ready.
	 * @param lazy whether it only creates its parts afterwards, at their first use
	 */
	void awaitApplication(boolean lazy) {
		this.lazy = lazy;
		this.awaitsApplication = true;
	}

	/**
	 * A program without such a signal gets a moment to follow a log that it had stored.
	 */
	void starting(ReplicaView view) {
		Duration moment = (view.indexes().accepted() > this.retention.entries()) ? view.tolerance() : Duration.ZERO;
		if (this.deadlineNanos == null) {
			this.deadlineNanos = System.nanoTime() + (this.awaitsApplication ? LONGEST_START : moment).toNanos();
		}
	}

	/** Waits no longer for a listener, because a compaction was asked for. */
	void endWait() {
		this.deadlineNanos = System.nanoTime();
	}

	/**
	 * Returns whether the process should let entries expire before it stops. Otherwise, a
	 * log would grow without end if each of its writers exits during the wait.
	 */
	boolean isOverdue(LogIndexes indexes) {
		return this.ownEntries.sum() > 0 && mayHaveBeenHeld(indexes) && this.subscriptions.keepingHistory() == null;
	}

	void appending(int entries) {
		this.ownEntries.add(entries);
	}

	/** Returns whether no entry of a replica may expire now. */
	boolean holds(LogIndexes indexes, boolean full) {
		// The wait is a guess, so it must not block writes to a full storage.
		// In the other order, a listener could be missed that is added as the start ends.
		return (isStarting() && !full && mayHaveBeenHeld(indexes)) || this.subscriptions.keepingHistory() != null;
	}

	private boolean isStarting() {
		Long deadline = this.deadlineNanos;
		boolean incomplete = this.lazy || !this.subscriptions.isApplicationReady();
		return deadline == null || (incomplete && System.nanoTime() - deadline < 0);
	}

	/** Such a log has more entries of other processes than regular expiry leaves. */
	private boolean mayHaveBeenHeld(LogIndexes indexes) {
		long usual = this.retention.entries() + ((indexes.compacted() > 0) ? 2 * this.retention.interval() : 0);
		return indexes.accepted() - indexes.compacted() - this.ownEntries.sum() > usual;
	}

	/** Logs the warning once, because each client may add a listener. */
	void warnOnce() {
		String warning = this.warned.get() ? null : warning();
		if (warning != null && this.warned.compareAndSet(false, true)) {
			logger.warn("Log {}: {}", this.retention.type().name(), LogLines.escape(warning));
		}
	}

	/** Returns how the retention conflicts with a listener, or {@code null}. */
	@Nullable String warning() {
		String keeping = this.subscriptions.keepingHistory();
		if (keeping != null && this.subscriptions.isHistoryKeptLate()) {
			return ("The listener %s needs the whole history, but was added after the application was ready, so entries"
					+ " may expire at a restart. Remove the retention, or create its bean with @Lazy(false)")
				.formatted(keeping);
		}
		if (keeping != null) {
			return ("The listener %s needs the whole history, so no entries expire, and the log keeps growing."
					+ " Give the log a snapshotter, or remove its retention")
				.formatted(keeping);
		}
		String replaying = this.subscriptions.replaying();
		if (replaying == null) {
			return null;
		}
		return ("The listener %s reads from index 0, but the retention deletes all except the last %s entries, so it"
				+ " will miss the others after a restart. If it needs them, remove the retention, or let it follow"
				+ " with FollowOptions.keepingHistory(). Otherwise, use FollowOptions.inBackground()")
			.formatted(replaying, this.retention.entries());
	}

}
