package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.message.Envelope;
import org.jspecify.annotations.Nullable;

/** Passes what is in the inbox to the protocol. For the thread that empties the inbox. */
final class Inputs {

	/**
	 * Largest number of inputs of each kind in one batch, so that all kinds get their
	 * turn.
	 */
	private static final int MAX_BATCH = 1 << 12;

	private final OmniPaxos core;

	private final Inbox inbox;

	private final ReplicaView view;

	private final ReplicaCounters counters;

	/** Configuration in which this node had another storage, zero for none. */
	private final AtomicInteger replacedIn = new AtomicInteger();

	private final Abstention abstention = new Abstention();

	private final AtomicLong ticksTaken = new AtomicLong();

	private volatile Predicate<Envelope> admitted = (envelope) -> true;

	/** Reported configuration that the log has not reached yet, zero for none. */
	private int replacedAhead;

	private int votesEndedIn;

	Inputs(OmniPaxos core, Inbox inbox, ReplicaView view, ReplicaCounters counters) {
		this.core = core;
		this.inbox = inbox;
		this.view = view;
		this.counters = counters;
	}

	/**
	 * Ends this node's votes in a configuration before the next message. For any thread.
	 */
	void replacedIn(int configurationId) {
		this.replacedIn.accumulateAndGet(configurationId, Math::max);
	}

	void admitOnly(Predicate<Envelope> messages) {
		this.admitted = messages;
	}

	Abstention abstention() {
		return this.abstention;
	}

	private boolean keepsVote() {
		return this.replacedIn.get() == 0 && this.abstention.isApplied();
	}

	/**
	 * Passes on what needs no write.
	 * @return false if the node has lost its vote, so that it must not confirm another
	 * read
	 */
	boolean takeDuringWrite() {
		if (!keepsVote()) {
			return false;
		}
		this.counters.received(this.inbox.lookAhead(
				(message) -> this.admitted.test(message) && keepsVote() && this.core.onMessageDuringWrite(message)));
		takeRequests(this.inbox::pollQueueingRequest);
		return true;
	}

	/**
	 * Passes on one batch, and returns whether it had a tick. Messages go before the last
	 * tick, the only one that may end a heartbeat round. The tick may have arrived while
	 * the thread was blocked, and answers of peers that arrived meanwhile must count for
	 * that round.
	 */
	boolean take(Supplier<@Nullable Request> requests) {
		endVotesIfReplaced();
		this.abstention.applyTo(this.core);
		int ticks = this.inbox.pollTicks();
		for (int i = 1; i < ticks; i++) {
			this.core.tick();
		}
		takeMessages();
		takeRequests(requests);
		boolean ticked = ticks > 0;
		if (ticked) {
			this.core.tick();
			this.ticksTaken.addAndGet(ticks);
		}
		return ticked;
	}

	/** For any thread. */
	long ticksTaken() {
		return this.ticksTaken.get();
	}

	/**
	 * An empty log begins in the first configuration, and regains its vote in each later
	 * one that names no storage for it. So a report holds until the log has caught up.
	 */
	private void endVotesIfReplaced() {
		if (this.replacedIn.get() == 0 && this.replacedAhead == 0) {
			return;
		}
		int reported = this.replacedIn.getAndSet(0);
		int last = Math.max(reported, this.replacedAhead);
		int present = this.core.status().configuration().configurationId();
		if (present <= last && (reported > 0 || present != this.votesEndedIn)) {
			this.core.becomeLearner();
			this.votesEndedIn = present;
		}
		this.replacedAhead = (present < last) ? last : 0;
	}

	private void takeMessages() {
		int count = 0;
		List<Envelope> envelopes = this.inbox.pollMessages();
		while (envelopes != null) {
			// The report may have arrived just before these messages.
			endVotesIfReplaced();
			for (Envelope envelope : envelopes) {
				if (this.admitted.test(envelope)) {
					this.abstention.pass(envelope, this.core);
					endVotesIfReplaced();
				}
			}
			count += envelopes.size();
			envelopes = (count < MAX_BATCH) ? this.inbox.pollMessages() : null;
		}
		if (count > 0) {
			this.counters.received(count);
		}
	}

	private void takeRequests(Supplier<@Nullable Request> requests) {
		int count = 0;
		Request request = requests.get();
		while (request != null) {
			apply(request);
			count++;
			request = (count < MAX_BATCH) ? requests.get() : null;
		}
	}

	private void apply(Request request) {
		try {
			request.applyTo(this.core);
		}
		catch (Throwable ex) {
			request.refuse(this.view.stoppedException());
			throw ex;
		}
	}

}
