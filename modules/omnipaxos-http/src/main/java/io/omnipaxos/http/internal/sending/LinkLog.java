package io.omnipaxos.http.internal.sending;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the state of the link to a peer. New problems at each of its addresses are logged
 * immediately, and repeated ones once a minute.
 */
final class LinkLog {

	private static final Logger logger = LoggerFactory.getLogger(LinkLog.class);

	private final NodeId peer;

	private final Repetitions repetitions = new Repetitions();

	/** Last problem at each address since the peer was connected. */
	private final Map<URI, String> known = new HashMap<>();

	private final Supplier<Map<NodeId, String>> names;

	/**
	 * Creates a log.
	 * @param names returns names of nodes that are better than their numbers
	 */
	LinkLog(NodeId peer, Supplier<Map<NodeId, String>> names) {
		this.peer = peer;
		this.names = names;
	}

	private String name() {
		return this.names.get().getOrDefault(this.peer, this.peer.toString());
	}

	void connected(URI address, String means) {
		if (!this.known.isEmpty() || this.repetitions.isDue(this.peer, means)) {
			logger.info("{} at {} is connected through {}", name(), address, means);
		}
		this.known.clear();
	}

	/**
	 * Records a failed attempt.
	 * @param away whether the peer is expected to reconnect itself
	 */
	void missed(URI address, String reason, boolean away) {
		if (!reason.equals(this.known.get(address))
				&& this.repetitions.isDue(this.peer, "%s %s".formatted(address, reason))) {
			this.known.put(address, reason);
			logger.atLevel(away ? Level.INFO : Level.WARN).log("{} at {} {}; trying again", name(), address, reason);
		}
	}

}
