package io.omnipaxos.work.internal.heap;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.state.Footprint;
import io.omnipaxos.work.internal.state.Levels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses what callers would add to the table while the heap has no room for it. That
 * happens before a command is submitted, so commands don't depend on a heap. Thread-safe.
 */
public final class Admission {

	private static final Logger logger = LoggerFactory.getLogger(Admission.class);

	/** A step that waits always gets a value of so many characters. */
	private static final int SHORT = 256;

	private final Room room;

	/** Bytes that the commands will add which are not applied yet. */
	private final AtomicLong pending = new AtomicLong();

	private final RareWarning warning = new RareWarning();

	private final RareWarning turnWarning = new RareWarning();

	public Admission(Room room) {
		this.room = room;
	}

	/** Returns whether less of the room is taken than one of the {@link Levels}. */
	public boolean isBelow(int level) {
		// Bytes move from pending to used, so this order of reading misses none.
		return 100 * (this.pending.get() + this.room.used()) / this.room.limit() < level;
	}

	/** Counts a value until its command has ended, because callers need not wait. */
	public <R> CompletableFuture<R> count(String json, CompletableFuture<R> command) {
		return count(Footprint.ofNew(json), command);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	public <R> CompletableFuture<R> count(long bytes, CompletableFuture<R> command) {
		this.pending.addAndGet(bytes);
		command.whenComplete((result, failure) -> this.pending.addAndGet(-bytes));
		return command;
	}

	/**
	 * Throws if there is no room for a message or an answer.
	 * @param awaited whether a step waits for it
	 * @param level the one that applies otherwise
	 */
	public void checkValue(String id, String json, boolean awaited, int level) {
		if (!(awaited && json.length() <= SHORT) && !isBelow(awaited ? Levels.AWAITED_VALUE : level)) {
			throw refusal("The message or answer for '%s' is refused".formatted(ForeignText.of(id)));
		}
	}

	/** Throws if there is no room for a work that waits in the database. */
	public void checkReturn(String what) {
		if (!isBelow(Levels.AWAITED_VALUE)) {
			throw refusal(what);
		}
	}

	/** A turn without room stays due, and is made up as after an outage. */
	public boolean admitsTurn(String method) {
		boolean admitted = isBelow(Levels.START);
		if (!admitted && this.turnWarning.isDue()) {
			logger.warn("{}", explain("The turns of %s wait".formatted(method)));
		}
		return admitted;
	}

	public WorkRefusedException refusalOfStart(String id) {
		return refusal("The workflow '%s' is not started".formatted(ForeignText.of(id)));
	}

	/** Like an outage, this has the start repeated before later ones. */
	public OverloadedException delayOfStart(String id) {
		return new OverloadedException(explain("The workflow '%s' can't start yet".formatted(ForeignText.of(id))));
	}

	/** Also logs it, because a caller may never look at its future. */
	private WorkRefusedException refusal(String what) {
		String message = explain(what);
		if (this.warning.isDue()) {
			logger.warn("{}", message);
		}
		return new WorkRefusedException(message);
	}

	private String explain(String what) {
		return "%s, because the heap has no room until workflows end or are cancelled. %s".formatted(what,
				this.room.describe());
	}

}
