package io.omnipaxos.work.internal.heap;

import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.state.Footprint;
import io.omnipaxos.work.internal.state.UserCommand.Start;

/**
 * Limits the starts that transactions and bulks keep in the heap of this instance until
 * the cluster has them. They may exceed the limit of the states, because they enter the
 * table as it gets room. The application's own objects are unknown, so this only refuses
 * what would not even fit without them. Thread-safe.
 */
public final class StartBudget {

	/** The id of a start, the key of its row, and its futures. */
	private static final int IN_TRANSACTION = 430;

	/** What the starts of one call share in a transaction. */
	private static final int CALL = 200;

	/** A start and its id. */
	private static final int IN_BULK = 170;

	/** Passing starts on needs as much again, for their works, entries and rows. */
	private static final int WHILE_PASSED = 2;

	/** Starts are few if the heap could hold them so many times. */
	private static final int FEW = 25;

	private final Room room;

	private final long usable;

	/** The bytes of each transaction, by the future that releases them. */
	private final IdentityHashMap<CompletableFuture<?>, Long> reserved = new IdentityHashMap<>();

	private long total;

	public StartBudget(Room room, long heap) {
		this.room = room;
		this.usable = Room.usableIn(heap);
	}

	/** Without a transaction, nothing copies the texts of the trace. */
	public static long bytesOf(Start start, boolean inTransaction) {
		return inTransaction ? IN_TRANSACTION + Footprint.ofTexts(start)
				: IN_BULK + (long) Footprint.ofText(start.argument());
	}

	/** Few starts are never refused here, so that a bulk stops no ordinary request. */
	public boolean areFew(long bytes) {
		return bytes <= this.usable / FEW;
	}

	/** Throws unless a bulk of so many bytes fits next to all reservations. */
	public synchronized void check(long bytes, boolean inTransaction) {
		check(bytes, inTransaction, this.total);
	}

	/** Adds the bytes of a call to those of its transaction, or throws. */
	@SuppressWarnings("FutureReturnValueIgnored")
	public synchronized void reserve(long bytes, CompletableFuture<?> until) {
		long before = this.reserved.getOrDefault(until, 0L);
		long after = before + CALL + bytes;
		check(after, true, this.total - before);
		this.total += after - before;
		if (this.reserved.put(until, after) == null) {
			until.whenComplete((result, failure) -> release(until));
		}
	}

	private synchronized void release(CompletableFuture<?> until) {
		this.total -= Objects.requireNonNull(this.reserved.remove(until));
	}

	private void check(long bytes, boolean inTransaction, long ofOthers) {
		long left = Math.max(0, this.usable - this.room.used() - ofOthers);
		if (!areFew(bytes) && (inTransaction ? WHILE_PASSED : 1) * bytes > left) {
			String message = "This call starts nothing, because the starts of one %1$s need more than the %2$s that"
					+ " are left of the heap. Divide them among several %1$ss, pass less in their arguments and the"
					+ " MDC, or give the instance a larger heap";
			throw new WorkRefusedException(message.formatted(inTransaction ? "transaction" : "call", Room.text(left)));
		}
	}

}
