package io.omnipaxos.work;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;

/** What keeps the works of a node within its heap. */
record WorkRoom(Admission admission, Backpressure backpressure, RetentionSettings retention, FinishedShare finished) {

	static WorkRoom of(Replicated<WorkTable> table, InstantSource clock) {
		return new WorkRoom(new Admission(Room.of(table.log())), new Backpressure(table),
				new RetentionSettings(table, clock), new FinishedShare(table, clock));
	}

	/**
	 * Called every second.
	 * @param hasTable whether finished works can leave for the database
	 */
	CompletableFuture<Void> tick(boolean hasTable) {
		return CompletableFuture.allOf(this.backpressure.tick(), this.retention.tick()
			.thenCompose((kept) -> hasTable ? CompletableFuture.allOf() : this.finished.tick()));
	}

}
