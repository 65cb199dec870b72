package io.omnipaxos.node.state;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.log.PendingAppend;
import org.jspecify.annotations.Nullable;

/**
 * A call until its answer; itself the future that the caller holds, and what the log
 * tells of its entry.
 *
 * @param <R> type of the answer
 */
final class Call<R extends @Nullable Object> extends CompletableFuture<R> implements PendingAppend {

	private final Callers callers;

	private final long number;

	private final @Nullable CommandType<?> type;

	private final int size;

	private volatile boolean sent;

	/**
	 * Highest possible index of its command: -1 before it is decided, zero if it is only
	 * known that a snapshot covers it.
	 */
	private volatile long index = -1;

	/** What the caller is to be told. For the state's thread. */
	private @Nullable Answer answer;

	/**
	 * Creates a call.
	 * @param callers those who wait at this node
	 * @param number its number
	 * @param type type of its command, if it has one
	 * @param size bytes that it reserves
	 */
	Call(Callers callers, long number, @Nullable CommandType<?> type, int size) {
		this.callers = callers;
		this.number = number;
		this.type = type;
		this.size = size;
	}

	@Override
	public int size() {
		return this.size;
	}

	long number() {
		return this.number;
	}

	/** From now on, its command may be in the log. */
	void send() {
		this.sent = true;
	}

	boolean isSent() {
		return this.sent;
	}

	long index() {
		return this.index;
	}

	@Override
	public void decided(long where) {
		this.index = Math.max(where, 0);
		this.callers.decided(this, where);
	}

	@Override
	public void failed(RuntimeException reason) {
		this.callers.refuse(this, reason);
	}

	/** Sets what the caller is told by {@link #tell}. */
	void answer(Answer given) {
		this.answer = given;
	}

	/**
	 * Tells the caller the answer. The compiler has seen that the command answers with
	 * what the caller expects.
	 */
	@SuppressWarnings("unchecked")
	void tell(CommandTypes<?> types) {
		try {
			switch (Objects.requireNonNull(this.answer)) {
				case Answer.Given value -> complete((R) value.value());
				case Answer.Stored stored -> complete((R) Objects.requireNonNull(this.type).read(stored));
				case Answer.StoredException failure -> completeExceptionally(types.exception(failure));
				case Answer.Thrown thrown -> completeExceptionally(thrown.exception());
			}
		}
		// Others wait for their answers, and may get them.
		catch (RuntimeException | Error ex) {
			completeExceptionally(ex);
		}
	}

}
