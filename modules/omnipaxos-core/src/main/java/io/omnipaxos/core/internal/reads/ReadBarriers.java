package io.omnipaxos.core.internal.reads;

import java.util.ArrayDeque;
import java.util.function.Function;

import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.ReadMessage;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Read barriers that were requested on this node. The barriers of one drain share a
 * request to the leader, which does not wait for earlier requests:
 * {@code answered <= lastAsked}.
 */
public final class ReadBarriers {

	/** Further barriers share one request, which waits for an answer to one of these. */
	static final int MAX_PENDING_REQUESTS = 16;

	private final LocalReplica local;

	private final long session;

	private long lastAsked;

	private long answered;

	/** Highest barrier that was reported as reached. */
	private long reported;

	/** Highest barrier of each request that is not answered yet, in ascending order. */
	private final ArrayDeque<Long> pending = new ArrayDeque<>();

	private boolean unreached;

	private boolean sealed;

	private boolean leaving;

	/**
	 * Answers for which this node has to decide more entries. Later answers have higher
	 * indexes.
	 */
	private final ArrayDeque<Answer> answers = new ArrayDeque<>();

	public ReadBarriers(LocalReplica local, long session) {
		this.local = local;
		this.session = session;
	}

	public long ask() {
		if (this.sealed) {
			throw new LogSealedException(
					"The log has ended here with a stop-sign, and may have continued in the next configuration");
		}
		return ++this.lastAsked;
	}

	/**
	 * Fails all barriers: a stop-sign has ended the log, and this node does not know what
	 * is decided in the next configuration.
	 */
	public void sealed() {
		this.sealed = true;
		this.answers.clear();
	}

	/**
	 * Suspends the barriers while this node enters the next configuration, where more
	 * entries may be decided already.
	 */
	public void leave() {
		this.leaving = true;
		this.answers.clear();
		this.answered = this.reported;
		this.unreached = false;
	}

	/** Requests the barriers again in the new configuration. */
	public void goOn() {
		this.leaving = false;
		this.pending.clear();
	}

	/** Returns whether a request to the leader is due. */
	public boolean isRequestDue() {
		boolean wanted = this.pending.isEmpty() ? this.lastAsked > this.answered || this.unreached
				: this.lastAsked > this.pending.getLast() && this.pending.size() < MAX_PENDING_REQUESTS;
		return wanted && !this.sealed && !this.leaving;
	}

	/** Sends the next request to the leader, if one is due. */
	public void forwardTo(NodeId leader, Function<BarrierRequest, ReadMessage> message) {
		BarrierRequest request = nextRequest();
		if (request != null) {
			this.local.outbox().send(leader, message.apply(request));
		}
	}

	/**
	 * Returns the next request to the leader and marks it as pending, or returns
	 * {@code null} if none is due.
	 */
	public @Nullable BarrierRequest nextRequest() {
		if (!isRequestDue()) {
			return null;
		}
		this.pending.add(this.lastAsked);
		return new BarrierRequest(this.session, this.lastAsked);
	}

	/**
	 * Treats the pending requests as lost, so that one is sent again. Barriers whose
	 * index this node has not reached are requested again, too: the previous leader may
	 * have counted undecided entries that the next one did not adopt.
	 */
	public void sendAgain() {
		this.pending.clear();
		this.unreached = !this.answers.isEmpty();
	}

	/**
	 * Handles an answer. It replaces the answers to earlier barriers that have a higher
	 * index.
	 */
	public void onAnswer(BarrierAnswer answer) {
		boolean credible = answer.session() == this.session && answer.id() >= this.answered
				&& answer.id() <= this.lastAsked;
		if (!credible || this.sealed || this.leaving) {
			return;
		}
		this.answered = answer.id();
		while (!this.pending.isEmpty() && this.pending.element() <= answer.id()) {
			this.pending.remove();
		}
		this.unreached = false;
		while (!this.answers.isEmpty() && this.answers.getLast().index() >= answer.index()) {
			this.answers.removeLast();
		}
		this.answers.add(new Answer(answer.id(), answer.index()));
	}

	/** Reports the barriers whose index this node has decided. */
	public void deliver(long decided) {
		while (!this.answers.isEmpty() && this.answers.element().index() <= decided) {
			Answer reached = this.answers.remove();
			this.reported = reached.upTo();
			this.local.outbox().notify(new Notice.BarrierReached(reached.upTo(), reached.index()));
		}
	}

	/** Barriers up to an id have to see everything below an index. */
	private record Answer(long upTo, long index) {
	}

}
