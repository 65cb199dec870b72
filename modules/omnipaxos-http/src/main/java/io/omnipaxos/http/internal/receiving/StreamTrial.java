package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.omnipaxos.http.internal.recognising.StreamOpening;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tests whether streams arrive. The sender keeps a request open for a moment, and gets
 * the time for which it was open here. If a proxy buffers requests until they have ended,
 * everything arrives at once.
 */
final class StreamTrial {

	private static final Logger logger = LoggerFactory.getLogger(StreamTrial.class);

	private StreamTrial() {
	}

	/**
	 * Reads a trial to its end, and answers it.
	 * @param heard returns the number of the peer's newest stream if it has delivered
	 * data, which proves that streams arrive, even if this node was paused during the
	 * trial
	 */
	static void run(StreamExchange exchange, LongSupplier heard) {
		try {
			InputStream body = exchange.body();
			body.read();
			long begun = System.nanoTime();
			body.transferTo(OutputStream.nullOutputStream());
			long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
			exchange.complete(Map.of(StreamOpening.OPEN_MILLIS, Long.toString(millis), StreamOpening.HEARD,
					Long.toString(heard.getAsLong())));
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("Lost the connection of a stream trial", ex);
			exchange.lose();
		}
	}

}
