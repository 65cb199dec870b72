package io.omnipaxos.core;

import java.util.List;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Folds decided entries into a snapshot, by means of the user's snapshotter. Must be
 * deterministic. An exception only fails the current snapshot.
 */
public interface SnapshotFolder {

	/**
	 * Starts a fold.
	 * @param base snapshot to continue from, or {@code null} to start empty
	 * @return fold that contains the base
	 */
	Fold begin(@Nullable Payload base);

	/**
	 * Continues from a snapshot that this folder has created itself, so that its bytes
	 * need not be read.
	 * @param former id of that snapshot
	 * @return fold, or {@code null} if the folder does not have it in memory, for example
	 * after a restart; then {@link #begin} is called
	 */
	default @Nullable Fold resume(SnapshotId former) {
		return null;
	}

	/** A fold in progress. */
	interface Fold {

		/** Adds the next entries, in log order. */
		void add(List<Payload> entries);

		/**
		 * Returns whether the snapshot keeps nothing of its entries. It then also stands
		 * for those that were trimmed before, so that an empty node can begin with it.
		 */
		default boolean discardsEntries() {
			return false;
		}

		/** Returns the snapshot of all added entries. */
		Payload finish();

		/**
		 * Same as {@link #finish()}; the folder may keep the result for
		 * {@link SnapshotFolder#resume}.
		 * @param id id of the snapshot
		 */
		default Payload finish(SnapshotId id) {
			return finish();
		}

	}

}
