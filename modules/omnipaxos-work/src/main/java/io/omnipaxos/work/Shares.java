package io.omnipaxos.work;

import java.time.Duration;

import io.omnipaxos.node.internal.heap.Room;

/**
 * How much of the works stays in the heap before the rest goes to the database. No
 * command depends on it.
 *
 * @param bytes the works of all methods may take so many, and again those that have ended
 * @param works so many works of a method may wait for a thread or a limit, and so many
 * may have ended
 * @param settling a work has to wait for so long before it leaves, as its answer may be
 * about to come
 * @param lookahead a work returns so long before its timer, and does not leave for less
 * than four times as long
 */
record Shares(long bytes, int works, Duration settling, Duration lookahead) {

	static Shares of(Room room) {
		return new Shares(room.limit() / 12, 2000, Duration.ofSeconds(3), Duration.ofSeconds(30));
	}

}
