package io.omnipaxos.core.internal.appends;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.internal.replica.TickTimer;
import io.omnipaxos.core.message.ProposalMessage.Expect;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries a leader appends to its log: proposals in the order of their
 * session, as long as the undecided entries are within their limit and the storage has
 * room, and none after a stop-sign. Collects them in batches if these are configured.
 */
public final class EntryIntake {

	/**
	 * The bit in which the node ID of a leader's second proposer differs from its own.
	 */
	private static final long SECOND_PROPOSER = 1L << 62;

	private final LocalReplica local;

	private final EntryAdmission admission;

	private final TickTimer flushTimer;

	private final Set<NodeId> turnedAway = new LinkedHashSet<>();

	/** Last proposal of each node that was refused because of its size. */
	private final Map<NodeId, ProposalId> tooLong = new HashMap<>();

	private final List<Entry> batch = new ArrayList<>();

	private long batchBytes;

	public EntryIntake(LocalReplica local) {
		this.local = local;
		this.admission = new EntryAdmission(local.log());
		this.flushTimer = new TickTimer(local.server().flushBatchTickTimeout());
	}

	boolean hasRoom() {
		return this.local.log().stopSign() == null && this.local.log().hasRoom()
				&& this.local.log().undecidedBytes() + this.batchBytes < this.local.limits().maxUndecidedBytes();
	}

	public Expect expected(NodeId proposer) {
		return this.admission.expected(proposer);
	}

	/**
	 * Admits proposals of another node while there is room.
	 * @return the proposal that the proposer has to send next, or {@code null} if nothing
	 * is missing
	 */
	public @Nullable Expect take(NodeId from, List<Entry> entries) {
		for (Entry entry : entries) {
			if (!hasRoom()) {
				this.turnedAway.add(from);
				return null;
			}
			if (!entry.id().pid().equals(from)) {
				return null;
			}
			if (isTooLong(from, entry)) {
				this.tooLong.put(from, entry.id());
				return null;
			}
			take(entry);
			if (this.admission.leavesGap(entry.id())) {
				boolean tells = !followsTooLong(entry.id()) && this.admission.mayTell(from);
				return tells ? this.admission.expected(from) : null;
			}
		}
		return null;
	}

	/**
	 * Whether an entry exceeds this node's limit. The proposer has a higher limit, so it
	 * keeps sending the entry, and its later proposals wait for that. So the owner of
	 * this replica is notified.
	 */
	private boolean isTooLong(NodeId from, Entry entry) {
		int limit = this.local.limits().maxEntryBytes();
		boolean tooLong = entry.contentSize() > limit;
		if (tooLong) {
			this.local.outbox()
				.notify(new Notice.MessageRefused(from, "Propose",
						"an entry of %s bytes, which exceeds this node's limit of %s: set the same limit on all nodes"
							.formatted(entry.contentSize(), limit)));
		}
		return tooLong;
	}

	/**
	 * Whether the proposal that is missing before this one was refused for its size.
	 * Requesting it again would be useless.
	 */
	private boolean followsTooLong(ProposalId id) {
		ProposalId refused = this.tooLong.get(id.pid());
		return refused != null && refused.session() == id.session() && this.admission.isNext(refused);
	}

	/** Admits a proposal if it is the next one of its session. */
	public void take(Entry entry) {
		if (!this.admission.admit(entry.id())) {
			return;
		}
		if (this.local.server().batchSize() == 1) {
			this.local.log().append(entry);
			return;
		}
		this.batch.add(entry);
		this.batchBytes += entry.size();
		if (this.batch.size() >= this.local.server().batchSize() || !canGrow(entry)) {
			closeBatch();
		}
	}

	/**
	 * Admits a stop-sign of the leader although there may be no room, unless the log has
	 * one. The leader's own proposals have to stay in their order, so it gets the ID of a
	 * second proposer. That ID has to be unique: if this is the first entry, it becomes
	 * the identity of the log.
	 * @param session session of the leader
	 */
	void overtake(Membership next, long session) {
		if (this.local.log().stopSign() != null) {
			return;
		}
		NodeId proposer = new NodeId(this.local.self().value() ^ SECOND_PROPOSER);
		Expect expected = expected(proposer);
		ProposalId id = (expected.session() < session) ? new ProposalId(proposer, session, 1)
				: new ProposalId(proposer, expected.session(), expected.seq());
		take(new Entry.StopSign(id, next, Payload.EMPTY));
	}

	private boolean canGrow(Entry last) {
		return hasRoom() && !(last instanceof Entry.StopSign);
	}

	public void tick() {
		this.admission.tick();
		if (this.flushTimer.tick()) {
			closeBatch();
		}
	}

	/**
	 * Returns the nodes whose proposals were refused for lack of room, once there is room
	 * again.
	 */
	public List<NodeId> toBeAskedAgain() {
		if (this.turnedAway.isEmpty() || !hasRoom()) {
			return List.of();
		}
		List<NodeId> proposers = this.turnedAway.stream().filter(this.admission::mayTell).toList();
		this.turnedAway.clear();
		return proposers;
	}

	private void closeBatch() {
		this.batch.forEach(this.local.log()::append);
		this.batch.clear();
		this.batchBytes = 0;
	}

}
