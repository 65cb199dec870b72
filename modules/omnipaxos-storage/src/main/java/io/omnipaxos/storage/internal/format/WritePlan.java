package io.omnipaxos.storage.internal.format;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * The combined result of a batch of operations, after all of them were checked. Has to be
 * executed in the order of the components, as one atomic change.
 *
 * @param dropBefore index below which stored entries are not needed any more, or zero;
 * they may also be removed later
 * @param cutAt index from which on stored entries have to be removed, or {@link #NOWHERE}
 * @param from index of the first of {@code entries}
 * @param entries entries to add
 * @param snapshots changes of snapshots, in order
 * @param after header after the batch
 * @param staged snapshot that is staged after the batch
 */
public record WritePlan(long dropBefore, long cutAt, long from, List<Entry> entries, List<SnapshotChange> snapshots,
		LogHeader after, @Nullable StoredSnapshot staged) {

	/** An index beyond the end of every log. */
	public static final long NOWHERE = Long.MAX_VALUE;

	/**
	 * Checks and combines the operations of a batch.
	 * @param before stored header
	 * @param staged staged snapshot, or {@code null}
	 * @param ops operations of the batch
	 * @return plan
	 * @throws StorageException if the batch contradicts the stored state
	 */
	public static WritePlan of(LogHeader before, @Nullable StoredSnapshot staged, List<StorageOp> ops) {
		WritePlanner planner = new WritePlanner(before, staged);
		ops.forEach(planner::add);
		return planner.plan();
	}

	/** Returns whether stored entries are removed from the end of the log. */
	public boolean cuts() {
		return this.cutAt != NOWHERE;
	}

	/** A change of the stored snapshots, which are identified by numbers. */
	public sealed interface SnapshotChange {

		/** Removes the snapshots up to a number. */
		record DropUpTo(long number) implements SnapshotChange {
		}

		/** Removes the snapshots above a number. */
		record DropAbove(long number) implements SnapshotChange {
		}

		/** Adds a piece to a snapshot. */
		record Add(long number, long offset, Payload data) implements SnapshotChange {
		}

	}

}
