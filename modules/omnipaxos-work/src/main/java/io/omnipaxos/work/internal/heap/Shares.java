package io.omnipaxos.work.internal.heap;

import java.time.Duration;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * How much of the works stays in the heap before the rest goes to the database. No
 * command depends on it.
 *
 * @param bytes finished works may take so many, and those that wait twice as many
 * @param works so many works may have finished
 * @param lookahead a work returns so long before its timer
 */
public record Shares(long bytes, int works, Duration lookahead) {

	/** More would only make the {@code Lines} slow to read. */
	private static final long MAX_BUDGET = 32 << 20;

	public static Shares of(Room room) {
		return new Shares(room.limit() / 12, 2000, Duration.ofSeconds(30));
	}

	/** Returns the bytes that the {@code Lines} share. */
	public long budget() {
		return Math.min(2 * this.bytes, MAX_BUDGET);
	}

	/** Returns whether a line can exceed its share, which needs no look at the works. */
	public boolean mayBeExceeded(WorkTable table) {
		return table.footprint.ofOpen() > budget() / 2;
	}

}
