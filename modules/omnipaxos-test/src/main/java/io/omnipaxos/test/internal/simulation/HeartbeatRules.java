package io.omnipaxos.test.internal.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatReply;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Checks at the end of a heartbeat round that each node that counts as connected has
 * answered in this round, to a request from the present session.
 */
final class HeartbeatRules {

	private final Map<NodeId, Requests> requests = new HashMap<>();

	void started(SimulatedNode node) {
		this.requests.put(node.pid(), new Requests());
	}

	void sent(SimulatedNode node, Envelope envelope) {
		if (envelope.message() instanceof HeartbeatRequest request) {
			requests(node).ask(request);
		}
	}

	void arrived(SimulatedNode node, Envelope envelope) {
		if (envelope.message() instanceof HeartbeatReply reply) {
			requests(node).answered(envelope.from(), reply);
		}
	}

	void settled(SimulatedNode node, DiskLedger ledger) {
		Set<NodeId> answered = requests(node).takeAnswersOfEndedRound();
		if (answered != null) {
			for (PeerStatus peer : node.core().status().peers()) {
				ledger.must(!peer.connected() || answered.contains(peer.pid()),
						"a node that counts as connected has answered in this round", peer);
			}
		}
	}

	private Requests requests(SimulatedNode node) {
		return this.requests.computeIfAbsent(node.pid(), (pid) -> new Requests());
	}

	/** The requests of a node in one session, and the nodes that have answered. */
	private static final class Requests {

		private @Nullable HeartbeatRequest current;

		private Set<NodeId> answers = new HashSet<>();

		private @Nullable Set<NodeId> answersOfEndedRound;

		void ask(HeartbeatRequest request) {
			if (!isOfThisRound(request.session(), request.round())) {
				this.answersOfEndedRound = this.answers;
				this.answers = new HashSet<>();
				this.current = request;
			}
		}

		void answered(NodeId from, HeartbeatReply reply) {
			if (isOfThisRound(reply.session(), reply.round())) {
				this.answers.add(from);
			}
		}

		private boolean isOfThisRound(long session, long round) {
			HeartbeatRequest asked = this.current;
			return asked != null && session == asked.session() && round == asked.round();
		}

		@Nullable Set<NodeId> takeAnswersOfEndedRound() {
			Set<NodeId> ended = this.answersOfEndedRound;
			this.answersOfEndedRound = null;
			return ended;
		}

	}

}
