package io.omnipaxos.work.internal.worker;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.client.Timetable;
import io.omnipaxos.work.internal.heap.FinishedShare;
import io.omnipaxos.work.internal.heap.RetentionSettings;
import io.omnipaxos.work.internal.run.Backpressure;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * What a worker does every second for the whole cluster, whichever works it holds.
 *
 * @param timetables the schedules, by the names of their methods
 */
public record Chores(Replicated<WorkTable> table, Backpressure backpressure, RetentionSettings retention,
		FinishedShare finished, Lookups lookups, Map<String, Timetable> timetables) {

	CompletableFuture<Void> tick(long worker) {
		Stream<CompletableFuture<?>> tasks = Stream.of(this.backpressure.tick(), limitFinished(), this.lookups.tick());
		return CompletableFuture.allOf(Stream
			.concat(tasks, this.timetables.values().stream().map((timetable) -> timetable.startDue(this.table, worker)))
			.toArray(CompletableFuture<?>[]::new));
	}

	/** With a table, finished works leave for the database instead. */
	private CompletableFuture<?> limitFinished() {
		boolean hasTable = this.lookups.hasTable;
		return this.retention.tick().thenCompose((kept) -> hasTable ? CompletableFuture.allOf() : this.finished.tick());
	}

}
