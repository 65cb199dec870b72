package io.omnipaxos.node.internal.shared;

import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.internal.shared.Announcements;

/**
 * Announces the appends of this instance. In the long run, it sends one announcement in
 * ten milliseconds, which covers all appends before it. A short burst is not delayed, as
 * each of its appends may wait for an answer. Times are those of
 * {@link System#nanoTime()}.
 */
final class Announcer {

	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final long BURST_NANOS = 100 * INTERVAL_NANOS;

	private final Announcements announcements;

	/** The first announcement tells the others that this instance has started. */
	private boolean due = true;

	private long allowedAt;

	Announcer(Announcements announcements, long now) {
		this.announcements = announcements;
		this.allowedAt = now - BURST_NANOS;
	}

	void appended() {
		this.due = true;
	}

	/** Announces what is due, and returns the nanoseconds until it has more to do. */
	long flush(long now) {
		if (this.due && now - this.allowedAt >= 0) {
			this.due = false;
			this.allowedAt = now - Math.min(now - this.allowedAt, BURST_NANOS) + INTERVAL_NANOS;
			this.announcements.announce();
		}
		return this.due ? this.allowedAt - now : Long.MAX_VALUE;
	}

}
