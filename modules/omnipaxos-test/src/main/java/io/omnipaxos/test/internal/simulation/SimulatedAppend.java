package io.omnipaxos.test.internal.simulation;

import java.nio.charset.StandardCharsets;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import org.jspecify.annotations.Nullable;

/** An append or a stop-sign, and its present state. */
public final class SimulatedAppend {

	private final NodeId node;

	private final String text;

	private @Nullable ProposalId id;

	private @Nullable RuntimeException refusal;

	private Outcome outcome = Outcome.PENDING;

	private long index = -1;

	SimulatedAppend(NodeId node, String text) {
		this.node = node;
		this.text = text;
	}

	/** Returns the node at which it was appended. */
	public NodeId node() {
		return this.node;
	}

	/** Returns the appended text. */
	public String text() {
		return this.text;
	}

	int size() {
		return this.text.getBytes(StandardCharsets.UTF_8).length;
	}

	/** Returns the id of the proposal, or {@code null} if it was refused. */
	public @Nullable ProposalId id() {
		return this.id;
	}

	/**
	 * Returns the exception with which the node refused it immediately: too much is
	 * pending, the log has ended, or the entry is too long.
	 */
	public @Nullable RuntimeException refusal() {
		return this.refusal;
	}

	/** Returns the outcome. */
	public Outcome outcome() {
		return this.outcome;
	}

	/** Returns its index in the log, or -1 if that is not known. */
	public long index() {
		return this.index;
	}

	void proposedAs(ProposalId proposal) {
		this.id = proposal;
	}

	void refused(RuntimeException why) {
		this.refusal = why;
		settle(Outcome.REFUSED, -1);
	}

	void settle(Outcome how, long where) {
		if (this.outcome != Outcome.PENDING) {
			throw new InvariantViolation("an append is settled once",
					"%s was %s and is now %s".formatted(this, this.outcome, how), null);
		}
		this.outcome = how;
		this.index = where;
	}

	@Override
	public String toString() {
		return "[%s] of %s (%s)".formatted(this.text, this.node, this.id);
	}

	/** Outcome of an append. */
	public enum Outcome {

		/** Not known yet. */
		PENDING,

		/** Decided. */
		DECIDED,

		/** Not decided, and never will be. */
		REFUSED,

		/** Unknown, because the node that could report it has stopped. */
		UNKNOWN

	}

}
