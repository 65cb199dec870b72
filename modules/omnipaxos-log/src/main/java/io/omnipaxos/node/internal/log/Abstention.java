package io.omnipaxos.node.internal.log;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.message.AcceptMessage;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage.Prepare;
import io.omnipaxos.core.message.PrepareMessage.Promise;
import io.omnipaxos.core.model.ClusterConfig;

/**
 * The configurations of a log in which this node does not vote, because it may have
 * forgotten earlier votes there. A change takes effect before the log's next message.
 * Thread-safe.
 */
public final class Abstention {

	private static final int EVERYWHERE = Integer.MAX_VALUE;

	private volatile int last;

	private volatile boolean watching;

	/** What the protocol was told. For the log's thread. */
	private int applied;

	/**
	 * Has an empty log abstain if it turns out to have begun without this process. A log
	 * begins with the promises of all its nodes, so each of these has promised another
	 * node, or has led, before it sees a trace of the beginning.
	 */
	public void watchBeginning(boolean watches) {
		this.watching = watches;
	}

	/** Abstains in all configurations, until the last one of lost votes is known. */
	public void begin() {
		this.watching = false;
		this.last = EVERYWHERE;
	}

	/** Votes in the configurations after this one. */
	public void endAfter(int configurationId) {
		this.last = configurationId;
	}

	/** Returns whether the abstention has begun, and its end is not known yet. */
	public boolean isOpen() {
		return this.last == EVERYWHERE;
	}

	public boolean covers(ClusterConfig configuration) {
		return configuration.configurationId() <= this.last;
	}

	boolean isApplied() {
		return this.applied == this.last;
	}

	void applyTo(OmniPaxos core) {
		if (!isApplied()) {
			this.applied = this.last;
			core.abstainThrough(this.applied);
		}
	}

	/** Passes a message to the protocol, which abstains first if it has to. */
	void pass(Envelope envelope, OmniPaxos core) {
		endWatchIfFounder(core);
		if (this.watching && showsBeginning(envelope)) {
			begin();
		}
		applyTo(core);
		core.onMessage(envelope);
		// The next tick may replace a promise to another node with this node's own
		// ballot.
		endWatchIfFounder(core);
	}

	private void endWatchIfFounder(OmniPaxos core) {
		if (this.watching) {
			ReplicaStatus own = core.status();
			boolean promised = own.promise().n() > 0 && !own.promise().pid().equals(own.pid());
			if (promised || own.acceptedRound().n() > 0 || own.indexes().accepted() > 0) {
				this.watching = false;
			}
		}
	}

	private static boolean showsBeginning(Envelope envelope) {
		Message message = envelope.message();
		return envelope.log() != 0 || message instanceof AcceptMessage
				|| (message instanceof Prepare prepare && prepare.position().acceptedRound().n() > 0)
				|| (message instanceof Promise promise && promise.position().acceptedRound().n() > 0);
	}

}
