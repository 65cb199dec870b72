package io.omnipaxos.node.internal.shared;

import java.util.concurrent.TimeUnit;

import io.omnipaxos.support.internal.shared.Announcements;

/**
 * Announces the appends of this instance. While the cluster is busy, polls find them as
 * soon and cost less, so only a few announcements remain for instances that disagree
 * about that. Times are those of {@link System#nanoTime()}.
 */
final class Announcer {

	/** A cluster is busy if its batches follow each other faster than this. */
	private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** A burst does not count, as each of its batches may wait for an answer. */
	private static final long BURST_NANOS = 100 * BATCH_NANOS;

	/** The time between two announcements in a small, busy cluster. */
	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private final Announcements announcements;

	/** The first announcement tells the others that this instance has started. */
	private boolean due = true;

	private long announcedAt;

	private long busyUntil;

	private volatile long hurryUntil;

	Announcer(Announcements announcements, long now) {
		this.announcements = announcements;
		this.announcedAt = now;
		this.busyUntil = now - BURST_NANOS;
		this.hurryUntil = now;
	}

	/**
	 * Takes what a read has found. An own batch is not announced earlier, or the others
	 * could stop at a gap before it.
	 */
	void found(LogFeed.News news, long now) {
		this.due |= news.own();
		int batches = news.foreign() + (news.own() ? 1 : 0);
		charge(batches * BATCH_NANOS, now);
	}

	/**
	 * Takes the time of an append and its announcement, which is no pause between
	 * batches. Otherwise, the queries that announcements cause could slow a writer down
	 * so much that it never counts as busy.
	 */
	void appended(long began, long now) {
		charge(Math.min(now - began, INTERVAL_NANOS), now);
	}

	private void charge(long nanos, long now) {
		long ahead = Math.max(this.busyUntil - now, -BURST_NANOS) + nanos;
		this.busyUntil = now + Math.min(ahead, INTERVAL_NANOS);
	}

	boolean isBusy(long now) {
		return now - this.busyUntil < 0;
	}

	/** Delays nothing for a moment, as a caller waits for an answer. For any thread. */
	void hurry(long now) {
		this.hurryUntil = now + INTERVAL_NANOS;
	}

	/** Announces what is due, and returns the nanoseconds until it has more to do. */
	long flush(long now, int instances) {
		return flush(now, instances, false);
	}

	/**
	 * Does the same for a writer that may have its next batch.
	 * @param writing whether it has. In a busy cluster, the round trip would then cost
	 * its callers more than a poll costs those who wait
	 */
	long flush(long now, int instances, boolean writing) {
		long turn = this.announcedAt + PollPace.stretch(INTERVAL_NANOS, instances);
		long rest = (writing || now - this.hurryUntil >= 0) ? Math.min(turn - now, this.busyUntil - now) : 0;
		if (this.due && rest <= 0) {
			this.due = false;
			this.announcedAt = now;
			this.announcements.announce();
		}
		return this.due ? rest : Long.MAX_VALUE;
	}

}
