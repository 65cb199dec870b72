package io.omnipaxos.work;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Replicated;

/**
 * What a worker does every second for the whole cluster, whichever works it holds.
 *
 * @param timetables the schedules, by the names of their methods
 */
record Chores(Replicated<WorkTable> table, FormatUpgrade format, Backpressure backpressure, RetentionSettings retention,
		FinishedShare finished, Lookups lookups, Map<String, Timetable> timetables) {

	CompletableFuture<Void> tick(long worker) {
		Stream<CompletableFuture<?>> tasks = Stream.of(this.format.tick(), this.backpressure.tick(), limitFinished(),
				this.lookups.tick());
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
