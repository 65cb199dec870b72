package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.log.RegularSnapshots;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.SnapshotRule;
import io.omnipaxos.node.internal.log.StateKeeper;
import io.omnipaxos.node.internal.log.TemporaryFiles;
import org.jspecify.annotations.Nullable;

/**
 * How much heap the states of a node may take, and when its logs take snapshots.
 * Thread-safe.
 */
public final class StateRules {

	/** The part of the heap for the latest entries of a state whose log is in memory. */
	private static final int ENTRIES_IN_HEAP = 64;

	/** Listeners that run need about this long at most for an event. */
	private static final Duration LEAST_RETENTION = Duration.ofMinutes(1);

	private static final Duration LONGEST_RETENTION = Duration.ofDays(36_500);

	/** The library's events are gone well before the time for erasing has passed. */
	private static final int EVENTS_OF_LIBRARY = 24;

	private final Room room = new Room();

	private final SnapshotRule snapshots;

	private volatile Duration eraseWithin = Duration.ofDays(1);

	/** It is {@code null} if only newer events and results replace old ones. */
	private volatile @Nullable Duration retention;

	StateRules(SnapshotRule snapshots) {
		this.snapshots = snapshots;
	}

	public Room room() {
		return this.room;
	}

	/** Sets the longest time for which the commands of a state stay in the storage. */
	public void eraseWithin(Duration time) {
		if (time.toSeconds() < 1) {
			throw new IllegalArgumentException("Erasing takes at least a second, not " + time);
		}
		this.eraseWithin = time;
	}

	public void retention(Duration time) {
		if (time.compareTo(LEAST_RETENTION) < 0 || time.compareTo(LONGEST_RETENTION) > 0) {
			throw new IllegalArgumentException(
					"Events and results can be kept for one minute to 100 years, and not for " + time);
		}
		this.retention = time;
	}

	/** Takes the times for erasing from another node in this process. */
	public void eraseLike(StateRules other) {
		this.eraseWithin = other.eraseWithin;
		this.retention = other.retention;
	}

	/** Opens a log. If that of a state is in memory, most of it stays out of the heap. */
	Storage open(DefaultReplicatedLog<?> log, StorageFactory factory, int logs) {
		Storage storage = factory.open(log.name());
		StateKeeper<?, ?> keeper = StateKeeper.of(log.type());
		if (keeper != null) {
			keeper.keepHistory(log.name(), this.retention,
					Collections.max(List.of(LEAST_RETENTION, this.eraseWithin.dividedBy(EVENTS_OF_LIBRARY))));
			storage.overflowTo(() -> new TemporaryFiles(null), Math
				.min(Runtime.getRuntime().maxMemory() / ENTRIES_IN_HEAP, RegularSnapshots.room(factory, logs) / 2));
		}
		return storage;
	}

	/**
	 * Returns what a started log has to do at each tick, which is nothing if it takes no
	 * snapshots. The log of a state is only shortened by these, and never by a trim.
	 * @param room bytes that its entries may take
	 */
	List<Runnable> stepsOf(DefaultReplicatedLog<?> log, long room, boolean inMemory) {
		LongSupplier interval = this.snapshots.interval(log.type(), log.retention());
		if (interval == null) {
			return List.of();
		}
		StateKeeper<?, ?> keeper = StateKeeper.of(log.type());
		Replica replica = Objects.requireNonNull(log.replica());
		if (keeper != null) {
			replica.compactions().refuseTrims("its replicated state is loaded from it");
		}
		boolean bySize = this.snapshots.considersSize(log.type());
		RegularSnapshots regular = new RegularSnapshots(log.name(), replica, interval, room, bySize,
				bySize ? keeper : null, () -> keeper == null || isResponsible(log));
		if (this.snapshots.isBySize(log.type())) {
			regular.matchSnapshotSize();
		}
		log.takes(regular);
		return (keeper == null) ? List.of(regular::tick) : List.of(regular::tick,
				new Erasure(log, keeper, this.eraseWithin, inMemory, () -> isResponsible(log))::tick);
	}

	/**
	 * On a shared storage, the other instances get a state's snapshots from the leader.
	 */
	static boolean isResponsible(DefaultReplicatedLog<?> log) {
		return !log.participants().shareStorage() || log.isLeader();
	}

}
