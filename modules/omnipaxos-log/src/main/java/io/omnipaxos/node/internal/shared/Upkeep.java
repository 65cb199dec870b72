package io.omnipaxos.node.internal.shared;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.internal.shared.Instance;
import io.omnipaxos.core.internal.shared.SharedSnapshot;
import io.omnipaxos.core.internal.shared.SharedStorage;

/**
 * Does what appends must not wait for: renews this instance's row, publishes snapshots,
 * and deletes old entries.
 */
final class Upkeep extends StorageLoop {

	private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(Instance.LEASE_MILLIS / 3);

	private final Roster roster;

	private final Map<String, SnapshotPublisher> publishers;

	private long renewAt = System.nanoTime();

	private volatile @Nullable HistoryLostException loss;

	Upkeep(SharedStorage storage, Roster roster, Map<String, SnapshotPublisher> publishers,
			Consumer<Throwable> failures) {
		super(storage, Duration.ofMillis(Instance.LEASE_MILLIS), failures);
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
		this.roster.renew(this.storage);
		LogMovedException.unlessMoved(this.storage.logs()).forEach((name, log) -> {
			SnapshotPublisher publisher = this.publishers.get(name);
			if (publisher != null) {
				publisher.found(log.snapshot());
			}
		});
		this.renewAt = start + PERIOD_NANOS;
		this.contact.answered();
	}

	@Override
	long round() {
		if (System.nanoTime() - this.renewAt >= 0) {
			renew();
		}
		boolean more = false;
		for (SnapshotPublisher publisher : this.publishers.values()) {
			more |= publisher.step(this.storage);
		}
		this.contact.succeeded();
		return more ? 0 : this.renewAt - System.nanoTime();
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

}
