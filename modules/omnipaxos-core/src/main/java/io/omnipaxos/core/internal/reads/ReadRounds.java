package io.omnipaxos.core.internal.reads;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

import io.omnipaxos.core.internal.replica.LocalReplica;
import io.omnipaxos.core.message.ReadMessage.BarrierAnswer;
import io.omnipaxos.core.message.ReadMessage.BarrierRequest;
import io.omnipaxos.core.message.ReadMessage.ReadProbe;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;

/**
 * Proves that no later leader had been elected when a barrier was requested, as a write
 * quorum still obeys this one. The requests of one drain share a round, which does not
 * wait for earlier rounds. An acknowledgement counts for the earlier rounds, too.
 * <p>
 * Raft's {@code ReadIndex} works in the same way.
 */
public final class ReadRounds {

	private final LocalReplica local;

	private final ReadBarriers own;

	private final Ballot ballot;

	/**
	 * Other nodes may have decided the entries below this index although this one has
	 * not: a previous leader, or a follower that knows that this leader has accepted
	 * them.
	 */
	private long decidedElsewhere;

	/** Answers that wait for their round, for each node from its oldest request on. */
	private final Map<NodeId, ArrayDeque<Unproven>> waiting = new LinkedHashMap<>();

	/** Highest round that each peer has acknowledged. */
	private final Map<NodeId, Long> acknowledged = new HashMap<>();

	/** Last round whose probes were sent. */
	private long round;

	private boolean nextRoundDue;

	public ReadRounds(LocalReplica local, ReadBarriers own) {
		this.local = local;
		this.own = own;
		this.ballot = local.log().promise();
		this.decidedElsewhere = local.log().accepted();
	}

	/** Records that a follower may decide the entries below an index before this node. */
	public void mayBeDecided(long index) {
		this.decidedElsewhere = Math.max(this.decidedElsewhere, index);
	}

	/** Answers a request after the next round. */
	public void request(NodeId from, BarrierRequest request) {
		if (this.local.cluster().writeQuorum() == 1) {
			answer(from, request);
			return;
		}
		ArrayDeque<Unproven> answers = this.waiting.computeIfAbsent(from, (node) -> new ArrayDeque<>());
		if (!answers.isEmpty() && answers.getLast().covers(request)) {
			return;
		}
		if (answers.size() == ReadBarriers.MAX_PENDING_REQUESTS) {
			answers.removeLast();
		}
		answers.add(new Unproven(this.round + 1, answerTo(request)));
		this.nextRoundDue = true;
	}

	/**
	 * Answers a request at once, because it was sent while a write quorum obeyed.
	 * @return index of the barrier
	 */
	public long answer(NodeId from, BarrierRequest request) {
		BarrierAnswer answer = answerTo(request);
		send(from, answer);
		return answer.index();
	}

	private BarrierAnswer answerTo(BarrierRequest request) {
		return new BarrierAnswer(request.session(), request.id(),
				Math.max(this.local.log().decided(), this.decidedElsewhere));
	}

	/** Begins a round for the requests since the last one. */
	public void flush() {
		if (this.nextRoundDue) {
			this.nextRoundDue = false;
			this.round++;
			probe();
		}
	}

	public void resend() {
		if (!this.waiting.isEmpty() && !this.nextRoundDue) {
			probe();
		}
	}

	private void probe() {
		ReadProbe probe = new ReadProbe(this.ballot, this.round);
		for (NodeId peer : this.local.peers()) {
			if (this.acknowledged.getOrDefault(peer, 0L) < this.round) {
				this.local.outbox().send(peer, probe);
			}
		}
	}

	public void onAck(NodeId from, long ackedRound) {
		if (ackedRound <= this.round) {
			this.acknowledged.merge(from, ackedRound, Math::max);
			answerWhenProven();
		}
	}

	/** Sends each node its newest proven answer, which also covers the older ones. */
	private void answerWhenProven() {
		Iterator<Map.Entry<NodeId, ArrayDeque<Unproven>>> nodes = this.waiting.entrySet().iterator();
		while (nodes.hasNext()) {
			Map.Entry<NodeId, ArrayDeque<Unproven>> node = nodes.next();
			ArrayDeque<Unproven> answers = node.getValue();
			Unproven newest = null;
			while (!answers.isEmpty() && isProven(answers.element().round())) {
				newest = answers.remove();
			}
			if (newest != null) {
				send(node.getKey(), newest.answer());
			}
			if (answers.isEmpty()) {
				nodes.remove();
			}
		}
	}

	private boolean isProven(long asked) {
		int obeying = 1;
		for (long acked : this.acknowledged.values()) {
			obeying += (acked >= asked) ? 1 : 0;
		}
		return obeying >= this.local.cluster().writeQuorum();
	}

	private void send(NodeId to, BarrierAnswer answer) {
		if (to.equals(this.local.self())) {
			this.own.onAnswer(answer);
		}
		else {
			this.local.outbox().send(to, answer);
		}
	}

	/** An answer that may be sent once a write quorum has acknowledged the round. */
	private record Unproven(long round, BarrierAnswer answer) {

		boolean covers(BarrierRequest request) {
			return this.answer.session() > request.session()
					|| (this.answer.session() == request.session() && this.answer.id() >= request.id());
		}

	}

}
