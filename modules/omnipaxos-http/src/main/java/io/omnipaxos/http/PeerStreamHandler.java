package io.omnipaxos.http;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.omnipaxos.http.internal.server.JdkPeerRequest;
import io.omnipaxos.http.internal.server.TimeLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the streams of the peers in the JDK's own web server. It has to be registered
 * at {@link StreamSettings#path()}, which {@link PeerStreamServer} does.
 * <p>
 * Streams are read by separate threads, not by those of the server's executor.
 */
final class PeerStreamHandler implements HttpHandler {

	private static final Logger logger = LoggerFactory.getLogger(PeerStreamHandler.class);

	/** Time limit for requests that are not streams, which are short. */
	private static final Duration LIMIT = Duration.ofSeconds(30);

	private final PeerStreams streams;

	private final ExecutorService threads = PeerStreams.threads("omnipaxos-request");

	PeerStreamHandler(PeerStreams streams) {
		this.streams = streams;
	}

	@Override
	public void handle(HttpExchange exchange) {
		try {
			this.threads.execute(() -> receive(exchange));
		}
		catch (OutOfMemoryError ex) {
			// Java reports in this way that a thread can't be started. The peer tries
			// again.
			exchange.close();
		}
	}

	private void receive(HttpExchange exchange) {
		try {
			TimeLimit.run(LIMIT, () -> this.streams.receive(new JdkPeerRequest(exchange)));
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("Request to {} failed", exchange.getRequestURI(), ex);
			exchange.close();
		}
	}

}
