package io.omnipaxos.core;

import java.util.Optional;
import java.util.function.Function;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.LogSource;

/**
 * A piece of the log that a peer has requested and that is not read from the storage yet.
 * <p>
 * The request refers to durable, immutable data. So any thread may read the piece at any
 * time, and the message is valid however late it is sent. If the piece is never read, the
 * peer asks again. Immutable.
 */
public final class PieceReading {

	private final NodeId to;

	private final Function<LogSource, Optional<Envelope>> reading;

	/**
	 * Creates a request.
	 * @param to peer that sent the request
	 * @param reading creates the message from the source, if the source still has the
	 * data
	 */
	public PieceReading(NodeId to, Function<LogSource, Optional<Envelope>> reading) {
		this.to = to;
		this.reading = reading;
	}

	/** Returns the peer that sent the request. */
	public NodeId to() {
		return this.to;
	}

	/**
	 * Reads the piece. Exceptions of the source are passed on.
	 * @param source source of the entries
	 * @return message to send, or empty if the data were compacted in the meantime
	 */
	public Optional<Envelope> read(LogSource source) {
		return this.reading.apply(source);
	}

}
