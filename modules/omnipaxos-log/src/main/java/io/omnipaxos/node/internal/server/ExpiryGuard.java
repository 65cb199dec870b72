package io.omnipaxos.node.internal.server;

import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.internal.follow.Subscriptions;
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

	private final Retention retention;

	private final Subscriptions<?> subscriptions;

	private final AtomicBoolean warned = new AtomicBoolean();

	ExpiryGuard(Retention retention, Subscriptions<?> subscriptions) {
		this.retention = retention;
		this.subscriptions = subscriptions;
	}

	/** Returns whether no entry may expire. */
	boolean holds() {
		return this.subscriptions.keepingHistory() != null;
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
