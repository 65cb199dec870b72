package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.OptionalLong;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Ages.Mark;
import io.omnipaxos.node.state.internal.FewEvents;
import org.jspecify.annotations.Nullable;

/**
 * Limits the past events and the results of requests in all copies of a state on one
 * node, by their size and their age. No command reads them, so nodes may differ in that.
 * Thread-safe.
 */
final class History {

	/** Bytes of events, and of results, that a state keeps however full the heap is. */
	static final long ALWAYS = 2 << 20;

	/** From this part of the room on, they stop growing, and leave the rest to others. */
	private static final double TIGHT = 0.9;

	private static final long UNLIMITED = Long.MAX_VALUE;

	private volatile long eventBytes = UNLIMITED;

	private volatile long resultCharacters = UNLIMITED;

	/** It is {@code null} if only newer ones replace them. */
	private volatile @Nullable Duration retention;

	long eventBytes() {
		return this.eventBytes;
	}

	long resultCharacters() {
		return this.resultCharacters;
	}

	/** Follows the use of the room. For the state's thread. */
	void fit(StateMachine<?> machine, Room room) {
		if (room.used() < TIGHT * room.limit()) {
			this.eventBytes = UNLIMITED;
			this.resultCharacters = UNLIMITED;
		}
		else if (this.eventBytes == UNLIMITED) {
			this.eventBytes = Math.max(ALWAYS, machine.events().heapBytes());
			this.resultCharacters = Math.max(ALWAYS, machine.answers().lengthOfLong());
		}
	}

	void retention(@Nullable Duration time) {
		this.retention = time;
	}

	boolean expires() {
		return this.retention != null;
	}

	/**
	 * Erases what has expired.
	 * @return the time at which it did, if there was anything
	 */
	OptionalLong erase(StateMachine<?> machine, long now) {
		Duration time = this.retention;
		if (time == null) {
			return OptionalLong.empty();
		}
		return machine.look((same) -> {
			long before = now - time.toMillis();
			Mark stored = machine.ages().takeBefore(before);
			Mark mark = (machine.time() < before) ? machine.mark() : stored;
			if (mark == null) {
				return OptionalLong.empty();
			}
			boolean events = machine.events().eraseBefore(mark.index());
			boolean results = erasesResults(machine) && machine.answers().eraseBefore(mark.requests());
			return (events || results) ? OptionalLong.of(mark.time() + time.toMillis()) : OptionalLong.empty();
		});
	}

	/** Returns whether a state has anything that will expire. */
	boolean willExpire(StateMachine<?> machine) {
		return expires() && (machine.events().hasAny() || (erasesResults(machine) && machine.answers().hasAny()));
	}

	/** The library's states need their results for longer than their events. */
	private static boolean erasesResults(StateMachine<?> machine) {
		return !(machine.state() instanceof FewEvents);
	}

}
