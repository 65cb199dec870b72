package io.omnipaxos.node.internal.server;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.PeerExchange;

/**
 * Keeps connections alive while all logs are idle, with a question from time to time: a
 * transport closes a connection without messages.
 */
final class IdleConnections {

	/**
	 * The name is that of the question in the two previous releases. They regard a node
	 * that does not answer as one of the first release, and send its format.
	 */
	private static final String TOPIC = "release";

	/** A transport closes a stream without messages after some seconds. */
	private static final Duration LONGEST_SILENCE = Duration.ofSeconds(1);

	private static final byte[] NOTHING = {};

	private final PeerExchange exchange;

	private final Duration period;

	private long askedNanos;

	/**
	 * Answers the other nodes from now on.
	 * @param exchange asks the other nodes
	 * @param period time between two questions to a node, if that is short enough
	 */
	IdleConnections(PeerExchange exchange, Duration period) {
		this.exchange = exchange;
		this.period = (period.compareTo(LONGEST_SILENCE) < 0) ? period : LONGEST_SILENCE;
		this.askedNanos = System.nanoTime() - this.period.toNanos();
		exchange.answer(TOPIC, (from, question) -> CompletableFuture.completedFuture(NOTHING));
	}

	/** Asks these nodes, if it is time. Called by one thread at a time. */
	void tick(Collection<NodeId> idle) {
		if (!idle.isEmpty() && System.nanoTime() - this.askedNanos >= this.period.toNanos()) {
			this.askedNanos = System.nanoTime();
			idle.forEach((peer) -> this.exchange.ask(peer, TOPIC, NOTHING, this.period));
		}
	}

}
