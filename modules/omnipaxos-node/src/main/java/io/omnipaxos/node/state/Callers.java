package io.omnipaxos.node.state;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.internal.log.AppendBudget;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The callers on this node that wait for results. Thread-safe, unless noted otherwise.
 */
final class Callers {

	/** So many wait for each other's answers at most. */
	private static final int MAX_ANSWERED = 256;

	private final LiveState<?> state;

	private final CommandTypes<?> types;

	private final DefaultReplicatedLog<byte[]> log;

	private final long pid;

	private final long session = new SecureRandom().nextLong();

	private final AtomicLong calls = new AtomicLong();

	/** Ends with the answer, and not when the log has the command. */
	private final AppendBudget budget;

	private final WaitingCalls waiting = new WaitingCalls();

	/**
	 * Those with an answer. Many submit the next command when they are told: so they are
	 * told one right after the other. For the state's thread.
	 */
	private final List<Call<?>> answered = new ArrayList<>();

	/** Creates those of a node. */
	Callers(LiveState<?> state, CommandTypes<?> types, DefaultReplicatedLog<byte[]> log, long pid) {
		this.state = state;
		this.types = types;
		this.log = log;
		this.pid = pid;
		this.budget = new AppendBudget(log.config().server().limits().maxPendingBytes());
	}

	/** Returns where the entry of the next call comes from. */
	Origin next() {
		return origin(this.calls.incrementAndGet());
	}

	/**
	 * Begins a call, or returns one that is refused.
	 * @param origin see {@link #next}
	 * @param type type of its command, if it is one
	 * @param length bytes of its entry
	 */
	<R extends @Nullable Object> Call<R> call(Origin origin, @Nullable CommandType<?> type, int length) {
		Call<R> call = new Call<>(this, origin.call(), type, AppendBudget.sizeOf(length));
		if (this.budget.reserve(call.size())) {
			this.waiting.add(call);
		}
		else {
			call.completeExceptionally(new OverloadedException(
					"The pending commands of this node have reached their limit. Try again later"));
		}
		return call;
	}

	boolean areWaiting() {
		return !this.budget.isUnused();
	}

	/** Returns a call that has to be answered, unless it already was. */
	private @Nullable Call<?> take(long number) {
		Call<?> call = this.waiting.take(number);
		if (call != null) {
			this.budget.release(call.size());
		}
		return call;
	}

	/** Returns where the entry of a call comes from. */
	Origin origin(long call) {
		return new Origin(this.pid, this.session, call, true);
	}

	/** Returns the origin of an entry for which no caller waits. */
	Origin origin() {
		return origin(0);
	}

	boolean isOwn(Origin origin) {
		return origin.pid() == this.pid && origin.session() == this.session;
	}

	/** The entry of a call is decided. */
	void decided(Call<?> call, long index) {
		this.state.decided(call, index);
	}

	/** Ends a call that gets no result. */
	void refuse(Call<?> call, Throwable reason) {
		take(call.number());
		call.completeExceptionally(reason);
	}

	/** Schedules a result for a caller of this node. For the state's thread. */
	void answer(Origin origin, @Nullable Answer answer) {
		Call<?> call = (answer != null && isOwn(origin)) ? take(origin.call()) : null;
		if (call != null && answer != null) {
			call.answer(answer);
			this.answered.add(call);
			if (this.answered.size() == MAX_ANSWERED) {
				tell();
			}
		}
	}

	/** Tells them their answers. For the state's thread. */
	void tell() {
		if (!this.answered.isEmpty()) {
			this.log.gather(() -> this.answered.forEach((call) -> call.tell(this.types)));
			this.answered.clear();
		}
	}

	/**
	 * The state of another node has replaced commands: completes the calls that it
	 * covers.
	 * @param answers results in that state
	 * @param index index of the next entry
	 */
	void restored(Answers answers, long index) {
		for (Call<?> call : this.waiting.all()) {
			if (answers.of(origin(call.number())) != null || (call.index() >= 0 && call.index() < index)) {
				answerKept(call, answers);
			}
		}
	}

	/** Completes a call whose command was applied on another node. */
	void answerKept(Call<?> call, Answers answers) {
		if (take(call.number()) == null) {
			return;
		}
		Answer answer = answers.of(origin(call.number()));
		if (answer != null) {
			call.answer(answer);
			call.tell(this.types);
		}
		else {
			call.completeExceptionally(new AnswerUnknownException(
					"The command was applied, but its result is not known: this node was behind, and got the"
							+ " state from another node, which only keeps the latest results"));
		}
	}

	/** There will be no results. Calls that were not sent yet will be refused. */
	void giveUp(String reason) {
		this.waiting.all()
			.stream()
			.filter(Call::isSent)
			.forEach((call) -> refuse(call, new OutcomeUnknownException(reason)));
	}

}
