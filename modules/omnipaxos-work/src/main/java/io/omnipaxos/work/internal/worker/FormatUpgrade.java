package io.omnipaxos.work.internal.worker;

import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link FormatLevel} of the cluster in the table, and raises it. Thread-safe.
 */
public final class FormatUpgrade {

	private final Replicated<WorkTable> table;

	private final FormatLevel level;

	/** Whether the table was unused at the first read; {@code null} before that read. */
	private volatile @Nullable Boolean wasUnused;

	public FormatUpgrade(Replicated<WorkTable> table) {
		this.table = table;
		this.level = FormatLevel.of(table.log());
		this.level.expectStore();
	}

	/**
	 * Called before this node joins, so that the first work of a new cluster already runs
	 * at the newest level, and then every second.
	 */
	public CompletableFuture<?> tick() {
		// A node with an empty storage must not take its own table for that of the
		// cluster.
		return ((this.wasUnused == null) ? this.table.read(this::look) : this.table.readLocal(this::look))
			.thenCompose((missing) -> missing.isEmpty() ? CompletableFuture.completedFuture(null)
					: this.table.submit(new RaiseLevel(missing.getAsInt())).thenCompose((raised) -> tick()));
	}

	/** Returns the level to which the table should be raised now, if any. */
	private OptionalInt look(WorkTable works) {
		if (this.wasUnused == null) {
			this.wasUnused = isUnused(works);
		}
		int wanted = this.level.update(works.level(), Boolean.TRUE.equals(this.wasUnused),
				Release.lowest(this.table.log()));
		return (wanted > works.level()) ? OptionalInt.of(wanted) : OptionalInt.empty();
	}

	/**
	 * A shared storage was empty when a new cluster's first node opened it, even if
	 * another node has joined since. With peers, an empty storage proves nothing.
	 */
	private boolean isUnused(WorkTable works) {
		return works.latest == Work.NONE
				&& (works.workers().isEmpty() || Participants.of(this.table.log()).shareStorage());
	}

}
