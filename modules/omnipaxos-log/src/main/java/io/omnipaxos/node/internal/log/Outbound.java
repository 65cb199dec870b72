package io.omnipaxos.node.internal.log;

import java.util.List;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.node.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transport for one log. If it throws an exception, the messages are lost, and the
 * protocol sends them again. Thread-safe.
 */
public final class Outbound {

	private static final Logger logger = LoggerFactory.getLogger(Outbound.class);

	private final String log;

	private final Transport transport;

	private volatile boolean failing;

	public Outbound(String log, Transport transport) {
		this.log = log;
		this.transport = transport;
	}

	void send(List<Envelope> messages) {
		try {
			this.transport.send(this.log, messages);
			this.failing = false;
		}
		catch (Exception ex) {
			if (!this.failing) {
				this.failing = true;
				logger.warn("Log {}: the transport has failed to send messages", this.log, ex);
			}
		}
	}

}
