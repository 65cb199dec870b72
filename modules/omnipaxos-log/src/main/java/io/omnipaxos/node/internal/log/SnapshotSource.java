package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.SnapshotTask;
import io.omnipaxos.core.storage.LogSource;
import io.omnipaxos.node.EntryType;
import org.jspecify.annotations.Nullable;

/** Takes the snapshots of a log. */
@FunctionalInterface
public interface SnapshotSource {

	/**
	 * Takes a requested snapshot. Called outside of the log's thread, and may take long.
	 * An exception ends this attempt.
	 * @param task task of the protocol
	 * @param log the stored log
	 */
	void make(SnapshotTask task, LogSource log);

	/**
	 * Returns the source of a type's snapshots: the state that a {@link StateKeeper}
	 * keeps, or its snapshotter if there is none. Returns {@code null} for a type
	 * without.
	 */
	static @Nullable SnapshotSource of(EntryType<?> type) {
		StateKeeper<?, ?> keeper = StateKeeper.of(type);
		if (keeper != null) {
			return (task, log) -> {
				StateKeeper.State state = keeper.stateAt(task.index(), log.scratchDirectory());
				task.take(state.index(), state.snapshot(), log);
			};
		}
		TypedSnapshotFolder<?, ?> folder = TypedSnapshotFolder.of(type);
		return (folder != null) ? (task, log) -> task.fold(folder, log) : null;
	}

}
