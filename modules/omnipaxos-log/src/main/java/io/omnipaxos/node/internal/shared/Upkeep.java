package io.omnipaxos.node.internal.shared;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.support.internal.shared.Announcements;
import io.omnipaxos.support.internal.shared.Attendance;
import io.omnipaxos.support.internal.shared.Instance;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;

/**
 * Does what appends must not wait for: renews this instance's row, watches the other
 * instances, publishes snapshots, and deletes old entries. In between, it receives
 * announcements.
 */
final class Upkeep extends StorageLoop {

	private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(Instance.LEASE_MILLIS / 3);

	/** Nothing can wake this thread while it waits for announcements. */
	private static final long LISTEN_MILLIS = 100;

	/** Limits the renewals that announcements of unknown instances cause. */
	private static final long MIN_PERIOD_NANOS = PERIOD_NANOS / 20;

	private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(Absences.GRACE_MILLIS);

	private final Attendance attendance;

	private final Announcements announcements;

	private final Runnable announced;

	private final Roster roster;

	private final Map<String, SnapshotPublisher> publishers;

	private long renewAt = System.nanoTime();

	private long renewedAt = this.renewAt;

	private long checkedAt = this.renewAt - PERIOD_NANOS;

	private volatile @Nullable Watch watch;

	private volatile @Nullable HistoryLostException loss;

	Upkeep(SharedStorage storage, Roster roster, Map<String, SnapshotPublisher> publishers, Runnable announced,
			Consumer<Throwable> failures) {
		super(storage, Duration.ofMillis(Instance.LEASE_MILLIS), failures);
		this.attendance = storage.attendance(roster.self(), Attendance.Line.UPKEEP);
		this.announcements = storage.announcements(roster.self());
		this.announced = announced;
		this.roster = roster;
		this.publishers = publishers;
	}

	/** Takes a snapshot that a replica has installed. May be called by any thread. */
	void offer(String log, SharedSnapshot snapshot) {
		publisher(log).offer(snapshot);
		wake();
	}

	/** Has a snapshot published even if another instance leads. For any thread. */
	void order(String log, long index) {
		publisher(log).order(index);
		wake();
	}

	/** Does {@link Instances#watchOthers}. For any thread. */
	void watch(Runnable ended) {
		long now = System.nanoTime();
		boolean begins = !isWatching(now);
		this.watch = new Watch(now, ended);
		if (begins) {
			wake();
		}
	}

	private SnapshotPublisher publisher(String log) {
		return Objects.requireNonNull(this.publishers.get(log));
	}

	/**
	 * Has the row of this instance report a loss after it has stopped. For any thread.
	 */
	void report(HistoryLostException found) {
		this.loss = found;
	}

	void renew() {
		long start = System.nanoTime();
		this.attendance.attend();
		this.roster.renew(this.storage, this.announcements.listen());
		Map<String, SharedLog> logs = LogMovedException.unlessMoved(this.storage.logs());
		if (!logs.isEmpty()) {
			keepFormatLevel(SharedLog.formatLevelOf(logs.values()));
		}
		logs.forEach((name, log) -> {
			SnapshotPublisher publisher = this.publishers.get(name);
			if (publisher != null) {
				publisher.found(log.snapshot());
			}
		});
		this.renewedAt = start;
		this.renewAt = start + PERIOD_NANOS;
		this.checkedAt = start - PERIOD_NANOS;
		this.contact.answered();
	}

	/** A level that a fail-over of the database has lost is stored again. */
	private void keepFormatLevel(int found) {
		FormatLevel level = this.roster.formatLevel();
		int next = level.next(Math.max(found, level.stored().orElse(found)), this.roster.lowestRelease());
		if (next > found) {
			this.storage.raiseFormatLevel(next);
		}
		level.update(next);
	}

	@Override
	long round() {
		if (System.nanoTime() - this.renewAt >= 0) {
			renew();
		}
		this.attendance.attend();
		if (untilCheck(System.nanoTime()) <= 0) {
			check();
		}
		boolean more = false;
		for (SnapshotPublisher publisher : this.publishers.values()) {
			more |= publisher.step(this.storage);
		}
		this.contact.succeeded();
		long now = System.nanoTime();
		long pause = more ? 0 : Math.min(this.renewAt - now, untilCheck(now));
		if (!this.announcements.listen()) {
			return pause;
		}
		receive((int) Math.min(LISTEN_MILLIS, TimeUnit.NANOSECONDS.toMillis(Math.max(0, pause)) + 1));
		return 0;
	}

	private long untilCheck(long now) {
		long pause = this.roster.isInDoubt() ? GRACE_NANOS / 4 : (isWatching(now) ? GRACE_NANOS : PERIOD_NANOS);
		return this.checkedAt + pause - now;
	}

	private boolean isWatching(long now) {
		Watch latest = this.watch;
		return latest != null && now - latest.since() < PERIOD_NANOS;
	}

	private void check() {
		Watch latest = this.watch;
		if (this.roster.check(this.attendance) && latest != null && isWatching(System.nanoTime())) {
			latest.ended().run();
		}
		this.checkedAt = System.nanoTime();
	}

	private void receive(int millis) {
		for (NodeId sender : this.announcements.receive(millis)) {
			this.announced.run();
			if (!this.roster.knows(sender)) {
				this.renewAt = this.renewedAt + MIN_PERIOD_NANOS;
			}
		}
	}

	@Override
	void finish() {
		HistoryLostException found = this.loss;
		if (found != null) {
			this.roster.leave(this.storage, found);
		}
		else {
			this.roster.leave(this.storage);
		}
	}

	private record Watch(long since, Runnable ended) {
	}

}
