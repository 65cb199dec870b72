package io.omnipaxos.work.internal.worker;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.RaiseLevel;

/**
 * Keeps the {@link FormatLevel} of the cluster in the table, and raises it. Thread-safe.
 */
public final class FormatUpgrade {

	private final Replicated<WorkTable> table;

	private final FormatLevel level;

	public FormatUpgrade(Replicated<WorkTable> table) {
		this.table = table;
		this.level = FormatLevel.of(table.log());
		this.level.expectStore();
	}

	/** Completes once the table has the level that a worker needs before it joins. */
	public CompletableFuture<Void> raise() {
		return this.table.read(WorkTable::level).thenCompose((stored) -> {
			this.level.update(stored);
			if (stored >= FormatLevel.NEWEST) {
				return CompletableFuture.allOf();
			}
			if (Release.lowest(this.table.log()) < FormatLevel.NEWEST) {
				throw new IllegalStateException("A node of the cluster is too old for the format level %s. %s"
					.formatted(FormatLevel.NEWEST, Release.REMEDY));
			}
			return this.table.submit(new RaiseLevel(FormatLevel.NEWEST))
				.thenRun(() -> this.level.update(FormatLevel.NEWEST));
		});
	}

}
