package io.omnipaxos.core.internal.appends;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.internal.log.EntryWindow;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.ProposalMessage.Expect;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

/**
 * Pending proposals of this node. Each is numbered once. They are sent to the leader in
 * order, and resent until this node sees them in the decided log. The leader admits each
 * only once.
 */
public final class Proposals {

	private final LocalReplica local;

	private long session;

	/**
	 * Proposals {@code [start, end)} of this session, by sequence number. All those below
	 * the start are decided, and the end is the next number to assign.
	 */
	private EntryWindow pending = new EntryWindow(1);

	/**
	 * Next proposal to send: {@code start <= cursor <= end}. Those below it are in flight
	 * to the leader, or in its log.
	 */
	private long cursor = 1;

	/**
	 * Size of the proposals {@code [start, cursor)} that were sent to a leader on another
	 * node.
	 */
	private long bytesUnderWay;

	/**
	 * Start of the pending proposals at the last resend timeout. If it has not changed
	 * since, they count as lost.
	 */
	private long headAtLastResend;

	private boolean sealed;

	public Proposals(LocalReplica local, long session) {
		this.local = local;
		this.session = session;
	}

	public long session() {
		return this.session;
	}

	public int count() {
		return (int) (this.pending.end() - this.pending.start());
	}

	public long bytes() {
		return this.pending.bytes();
	}

	/** Assigns consecutive numbers to entries, either to all of them or to none. */
	public ProposalId propose(List<Payload> payloads) {
		int limit = this.local.limits().maxEntryBytes();
		long bytes = 0;
		for (Payload payload : payloads) {
			checkSize(payload, limit);
			bytes += payload.size() + Entry.OVERHEAD;
		}
		checkOpen(bytes, payloads.size());
		ProposalId first = nextId();
		for (int i = 0; i < payloads.size(); i++) {
			this.pending.add(new Entry.Command((i == 0) ? first : nextId(), payloads.get(i)));
		}
		return first;
	}

	public ProposalId proposeStopSign(Membership next, Payload metadata) {
		checkSize(metadata, this.local.limits().maxEntryBytes());
		ProposalId id = nextId();
		Entry stopSign = new Entry.StopSign(id, next, metadata);
		checkOpen(stopSign.size(), 1);
		this.pending.add(stopSign);
		return id;
	}

	/**
	 * Replaces a pending stop-sign by one that names this configuration, and so has no
	 * effect. As both have the same id, only one of them is ever admitted, even if
	 * messages with the first are still in flight.
	 */
	public void withdraw(ProposalId id) {
		boolean isPending = id.session() == this.session && id.seq() >= this.pending.start()
				&& id.seq() < this.pending.end();
		if (isPending && this.pending.get(id.seq()) instanceof Entry.StopSign) {
			withdrawStopSigns(id.seq(), id.seq() + 1);
		}
	}

	private void withdrawStopSigns(long from, long to) {
		EntryWindow changed = new EntryWindow(this.pending.start());
		for (long seq = this.pending.start(); seq < this.pending.end(); seq++) {
			Entry entry = this.pending.get(seq);
			boolean withdrawn = entry instanceof Entry.StopSign && seq >= from && seq < to;
			changed.add(withdrawn ? nothing(entry.id()) : entry);
		}
		this.pending = changed;
		sendAgain();
	}

	/**
	 * Returns a stop-sign without effect. If the log reached this configuration without a
	 * restart, the stop-sign says so too, because readers skip such stop-signs.
	 */
	private Entry nothing(ProposalId id) {
		return new Entry.StopSign(id, unchanged(), Payload.EMPTY);
	}

	private Membership unchanged() {
		Membership latest = this.local.log().lineage().latest();
		return new Membership(this.local.cluster(), Map.of(), Map.of(), latest != null && latest.goesOn());
	}

	/**
	 * Moves the pending proposals to the next configuration. They are not in its log yet,
	 * and are sent to the next leader under the same numbers. Stop-signs of this node
	 * were not decided and become void.
	 */
	public void goOn() {
		withdrawStopSigns(this.pending.start(), this.pending.end());
	}

	/**
	 * Gives a leader something to decide: an entry without effect, unless other proposals
	 * are pending and there is room for them.
	 */
	public void proposeNothing(EntryIntake intake) {
		if (!intake.hasRoom()) {
			overtake(intake, unchanged());
		}
		else if (this.pending.isEmpty()) {
			this.pending.add(nothing(nextId()));
		}
	}

	/** Passes a stop-sign to this node's own intake, ahead of the pending proposals. */
	public void overtake(EntryIntake intake, Membership next) {
		intake.overtake(next, this.session);
	}

	private ProposalId nextId() {
		return new ProposalId(this.local.self(), this.session, this.pending.end());
	}

	private static void checkSize(Payload payload, int limit) {
		if (payload.size() > limit) {
			throw new IllegalArgumentException(
					"The entry has %s bytes, and the limit is %s".formatted(payload.size(), limit));
		}
	}

	/**
	 * Admits one entry of any size if nothing is pending; others only within the limit.
	 */
	private void checkOpen(long bytes, int entries) {
		if (this.sealed) {
			throw new LogSealedException("The log has ended: start its nodes in the next configuration");
		}
		long limit = this.local.limits().maxPendingBytes();
		boolean alone = this.pending.isEmpty() && entries == 1;
		if (!alone && this.pending.bytes() + bytes > limit) {
			throw new OverloadedException(
					"%s bytes are pending already, and the limit is %s".formatted(this.pending.bytes(), limit));
		}
	}

	/** Returns whether there are proposals that were not sent yet. */
	public boolean hasUnsent() {
		return this.cursor < this.pending.end();
	}

	/** Passes unsent proposals to this node's own intake while it has room. */
	public void letInto(EntryIntake intake) {
		while (this.cursor < this.pending.end() && intake.hasRoom()) {
			intake.take(this.pending.get(this.cursor));
			this.cursor++;
		}
	}

	/** Sends unsent proposals to the leader, as far as the window allows. */
	public void forwardTo(NodeId leader) {
		Limits limits = this.local.limits();
		while (this.cursor < this.pending.end() && this.bytesUnderWay < limits.windowBytes()) {
			long room = Math.min(limits.maxPieceBytes(), limits.windowBytes() - this.bytesUnderWay);
			List<Entry> entries = this.pending.slice(this.cursor, this.pending.end(), room);
			this.local.outbox().send(leader, new Propose(entries));
			this.bytesUnderWay += Entry.sizeOf(entries);
			this.cursor += entries.size();
		}
	}

	/** Treats everything in flight as lost, so that it is sent again. */
	public void sendAgain() {
		this.cursor = this.pending.start();
		this.bytesUnderWay = 0;
	}

	/**
	 * Handles a resend timeout: if no proposal was decided since the last one, all are
	 * sent again.
	 */
	public void resend() {
		if (this.pending.start() == this.headAtLastResend) {
			sendAgain();
		}
		this.headAtLastResend = this.pending.start();
	}

	/** Handles the leader's answer, which names the next proposal that it would admit. */
	public void onExpect(Expect expect) {
		if (expect.session() > this.session) {
			renewSession(expect.session() + 1);
		}
		else if (expect.session() < this.session) {
			sendAgain();
		}
		else if (expect.seq() >= this.pending.start() && expect.seq() <= this.pending.end()) {
			goOnFrom(expect.seq());
		}
	}

	private void goOnFrom(long seq) {
		this.cursor = seq;
		this.bytesUnderWay = 0;
		for (long i = this.pending.start(); i < seq; i++) {
			this.bytesUnderWay += this.pending.get(i).size();
		}
	}

	/**
	 * The leader knows a later session of this node, so this node's session counter has
	 * gone back. It is unknown whether the proposals made since were decided.
	 */
	private void renewSession(long next) {
		for (long seq = this.pending.start(); seq < this.pending.end(); seq++) {
			this.local.outbox().notify(new Notice.ProposalUnknown(this.pending.get(seq).id()));
		}
		this.session = next;
		this.local.log().ballots().startSession(next);
		this.pending = new EntryWindow(1);
		sendAgain();
	}

	/** Removes a decided entry from the pending proposals, if it is one of them. */
	public void decided(ProposalId id) {
		if (id.pid().equals(this.local.self()) && id.session() == this.session) {
			settle(id.seq());
		}
	}

	/** Handles a snapshot that covers the proposals up to those in the table. */
	public void covered(SessionTable sessions) {
		ProposalId last = sessions.of(this.local.self());
		if (last != null) {
			decided(last);
		}
		else if (this.session < sessions.firstSessionOfOthers()) {
			renewSession(sessions.firstSessionOfOthers());
		}
	}

	private void settle(long seq) {
		while (!this.pending.isEmpty() && this.pending.start() <= seq) {
			this.bytesUnderWay = Math.max(0, this.bytesUnderWay - this.pending.get(this.pending.start()).size());
			this.pending.dropBefore(this.pending.start() + 1);
		}
		this.cursor = Math.max(this.cursor, this.pending.start());
	}

	/**
	 * Fails all pending proposals: a decided stop-sign has ended the log, so they will
	 * never be decided.
	 */
	public void sealed() {
		this.sealed = true;
		for (long seq = this.pending.start(); seq < this.pending.end(); seq++) {
			this.local.outbox().notify(new Notice.ProposalRefused(this.pending.get(seq).id()));
		}
		this.pending.dropBefore(this.pending.end());
		this.cursor = this.pending.start();
	}

}
