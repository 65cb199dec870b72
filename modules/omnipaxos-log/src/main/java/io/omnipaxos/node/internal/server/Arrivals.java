package io.omnipaxos.node.internal.server;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import io.omnipaxos.core.message.ElectionMessage;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.MemberChanges;
import io.omnipaxos.node.internal.members.OwnVote;

/** Passes messages of peers to the parts of a node. Thread-safe. */
final class Arrivals {

	private static final Runnable NOTHING = () -> {
	};

	private final MessageExchange exchange;

	private final OwnVote vote;

	private final Supplier<Map<String, Replica>> replicas;

	/** One task for all logs, so that their answers leave in one write. */
	private final Runnable answering;

	Arrivals(MessageExchange exchange, OwnVote vote, Transport transport, Supplier<Map<String, Replica>> replicas) {
		this.exchange = exchange;
		this.vote = vote;
		this.replicas = replicas;
		this.answering = () -> transport.gather(() -> replicas.get().values().forEach(Replica::standInBriefly));
	}

	void bring(String log, List<Envelope> messages) {
		bring(log, messages, Replica::received);
	}

	/**
	 * Delivers messages from the reader of a stream, and returns its next task. It only
	 * answers heartbeats itself, because a disk or callback that hangs would block all
	 * later messages of the stream.
	 */
	Runnable bringAndAnswer(String log, List<Envelope> messages) {
		if (!asksOnlyForHeartbeats(messages)) {
			bring(log, messages);
			return NOTHING;
		}
		bring(log, messages, Replica::put);
		return this.answering;
	}

	/** A loop, because this runs for every message. */
	private static boolean asksOnlyForHeartbeats(List<Envelope> messages) {
		boolean asks = false;
		for (Envelope envelope : messages) {
			if (!(envelope.message() instanceof ElectionMessage)) {
				return false;
			}
			asks |= envelope.message() instanceof HeartbeatRequest;
		}
		return asks;
	}

	private void bring(String log, List<Envelope> messages, BiConsumer<Replica, List<Envelope>> way) {
		List<Envelope> meant = this.exchange.takeFrom(messages);
		Map<String, Replica> all = this.replicas.get();
		Replica replica = all.get(log);
		if (replica != null && !meant.isEmpty() && MemberChanges.hears(replica, meant.get(0).from(), all.values())) {
			way.accept(replica, meant);
			this.vote.received(replica, meant);
		}
	}

}
