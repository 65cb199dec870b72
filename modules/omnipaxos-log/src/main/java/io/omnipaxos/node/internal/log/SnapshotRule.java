package io.omnipaxos.node.internal.log;

import java.util.function.LongSupplier;

import io.omnipaxos.node.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * What the settings of a node say about regular snapshots.
 *
 * @param every entries between two snapshots, or {@code null} if that is not set
 * @param bySize whether each plain log with a snapshotter takes them by their size
 */
public record SnapshotRule(@Nullable Long every, boolean bySize) {

	/** Even a small snapshot costs several syncs. */
	private static final long LEAST_INTERVAL = 10_000;

	/**
	 * Returns after how many entries a log is folded, or {@code null} for never. A state
	 * takes snapshots automatically, a snapshotter only if the node is configured to, or
	 * the log has a retention.
	 */
	public @Nullable LongSupplier interval(EntryType<?> type, @Nullable Retention retention) {
		Long configured = this.every;
		if (configured != null && type.snapshots() != null) {
			return () -> configured;
		}
		if (retention != null) {
			return retention::interval;
		}
		StateKeeper<?, ?> keeper = StateKeeper.of(type);
		if (keeper != null) {
			return keeper::every;
		}
		return isBySize(type) ? () -> LEAST_INTERVAL : null;
	}

	/** Returns whether a log waits beyond its interval if its snapshot is large. */
	public boolean considersSize(EntryType<?> type) {
		return this.every == null || isBySize(type);
	}

	/** Returns whether the setting for the size applies to a log. */
	public boolean isBySize(EntryType<?> type) {
		return this.bySize && type.snapshots() != null && StateKeeper.of(type) == null;
	}

}
