package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Executor;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.wire.FrameCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a stream from its request, and answers the request. Handles all errors of the
 * stream.
 */
final class StreamReading {

	private static final Logger logger = LoggerFactory.getLogger(StreamReading.class);

	private final IncomingStreams streams;

	private final IncomingStream stream;

	private final FrameCodec codec;

	StreamReading(IncomingStreams streams, IncomingStream stream, FrameCodec codec) {
		this.streams = streams;
		this.stream = stream;
		this.codec = codec;
	}

	/**
	 * Starts a reading thread. If the system can't start one, which Java reports as an
	 * OutOfMemoryError, the stream ends like after a failed read.
	 */
	void begin(StreamExchange exchange, Executor readers) {
		try {
			readers.execute(() -> run(exchange));
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			end(false, refusing(exchange, ex));
		}
	}

	private void run(StreamExchange exchange) {
		Runnable lost = exchange::lose;
		Runnable ending = lost;
		try {
			this.stream.comesThrough(exchange::cut);
			this.stream.takeAll(exchange.body(), this.codec);
			ending = () -> exchange.complete(Map.of());
		}
		catch (IOException ex) {
			logger.debug("Lost the stream of {}", this.stream.opening().from(), ex);
		}
		catch (StreamRefusedException ex) {
			log(ex);
			ending = () -> exchange.refuse(ex);
		}
		catch (RuntimeException ex) {
			ending = refusing(exchange, ex);
		}
		finally {
			end(ending == lost, ending);
		}
	}

	private Runnable refusing(StreamExchange exchange, Throwable failure) {
		NodeId peer = this.stream.opening().from();
		if (this.streams.repetitions().isDue(peer, failure.toString())) {
			logger.error("Closing the stream of {} after an error on this node", peer, failure);
		}
		return () -> exchange
			.refuse(new StreamRefusedException(500, "This node failed to handle a message", "Check its log."));
	}

	private void end(boolean lost, Runnable ending) {
		this.streams.ended(this.stream, lost);
		ending.run();
	}

	/**
	 * Logs the end of a stream, which may have been replaced while messages were in
	 * flight.
	 */
	private void log(StreamRefusedException refusal) {
		NodeId peer = this.stream.opening().from();
		if (this.stream.isOver()) {
			logger.debug("Ignoring further data in stream {} of {}: {}", this.stream.opening().number(), peer,
					refusal.reason());
		}
		else if (this.streams.repetitions().isDue(peer, refusal.reason())) {
			logger.warn("Closing the stream of {} with status {}: {}. {}", peer, refusal.status(), refusal.reason(),
					refusal.action());
		}
	}

}
