package io.omnipaxos.node.internal.log;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a peer whose heartbeat replies keep arriving after their round. The protocol
 * ignores such replies, so the peer would seem to be down for no reason. Thread-safe.
 */
final class LateReplies {

	static final int TOLERATED_ROUNDS = 10;

	private static final Logger logger = LoggerFactory.getLogger(LateReplies.class);

	private final String log;

	private final Map<NodeId, Streak> streaks = new ConcurrentHashMap<>();

	private final Repetitions repetitions = new Repetitions();

	private volatile long round;

	LateReplies(String log) {
		this.log = log;
	}

	void sent(List<Envelope> envelopes) {
		for (Envelope envelope : envelopes) {
			if (envelope.message() instanceof HeartbeatRequest request) {
				this.round = request.round();
			}
		}
	}

	void received(List<Envelope> envelopes) {
		for (Envelope envelope : envelopes) {
			if (envelope.message() instanceof HeartbeatReply reply) {
				replied(envelope.from(), reply.round());
			}
		}
	}

	private void replied(NodeId peer, long answered) {
		long current = this.round;
		if (answered >= current) {
			this.streaks.remove(peer);
			return;
		}
		Streak streak = this.streaks.merge(peer, new Streak(current, 1), (before, first) -> before.in(current));
		if (streak.rounds() > TOLERATED_ROUNDS && this.repetitions.isDue(peer, "late")) {
			logger
				.warn("Log {}: {} replies to heartbeats only after the election timeout, and so counts as disconnected."
						+ " Unless a node is overloaded, raise that timeout on all nodes, to at least three round trips",
						this.log, peer);
		}
	}

	/** A peer that has paused replies to many rounds at once, which only counts once. */
	private record Streak(long lastRound, long rounds) {

		Streak in(long round) {
			return (round == this.lastRound) ? this : new Streak(round, this.rounds + 1);
		}

	}

}
