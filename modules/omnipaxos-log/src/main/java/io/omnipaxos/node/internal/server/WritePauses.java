package io.omnipaxos.node.internal.server;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.PeerExchange;
import io.omnipaxos.node.Transport;

/**
 * Has the appends of all nodes wait for a short time, so that a backup finds a moment at
 * which no log grows. Each node ends its own pause, so a node that fails leaves none
 * behind. Nothing may rely on a pause: requests can be lost. Thread-safe.
 */
public final class WritePauses {

	private static final String TOPIC = "pause-writes";

	/** Limits the harm of a wrong request. */
	private static final Duration LONGEST = Duration.ofSeconds(10);

	/** Nodes without a vote need not know each other, but the voters know them all. */
	private static final byte PASS_ON = 1;

	private static final byte KEEP = 0;

	private final Collection<DefaultReplicatedLog<?>> logs;

	private final Transport transport;

	private final PeerExchange exchange;

	public WritePauses(Collection<DefaultReplicatedLog<?>> logs, Transport transport, PeerExchange exchange) {
		this.logs = logs;
		this.transport = transport;
		this.exchange = exchange;
	}

	/** Follows the requests of other nodes from now on. */
	void answerPeers() {
		this.exchange.answer(TOPIC, (from, question) -> {
			ByteBuffer request = ByteBuffer.wrap(question);
			Duration length = Duration.ofMillis(Math.min(request.getLong(), LONGEST.toMillis()));
			pauseHere(length);
			if (request.get() == PASS_ON) {
				askPeers(length, KEEP);
			}
			return CompletableFuture.completedFuture(new byte[0]);
		});
	}

	/** Begins a pause on this node, and asks the others for one, without waiting. */
	public void begin(Duration length) {
		pauseHere(length);
		askPeers(length, PASS_ON);
	}

	private void pauseHere(Duration length) {
		this.logs.forEach((log) -> log.gate().barrier().pause(length));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void askPeers(Duration length, byte passing) {
		byte[] request = ByteBuffer.allocate(Long.BYTES + 1).putLong(length.toMillis()).put(passing).array();
		this.transport.connections().keySet().forEach((peer) -> this.exchange.ask(peer, TOPIC, request, length));
	}

}
