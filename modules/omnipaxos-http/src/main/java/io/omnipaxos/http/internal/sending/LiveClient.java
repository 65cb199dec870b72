package io.omnipaxos.http.internal.sending;

import java.net.http.HttpClient;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP client that is replaced when its selector thread has ended, as after an
 * {@link OutOfMemoryError}. The JDK starts no other, so all later requests would fail.
 * Thread-safe.
 */
final class LiveClient implements Supplier<HttpClient> {

	private static final Logger logger = LoggerFactory.getLogger(LiveClient.class);

	private final HttpClient.Builder builder;

	private HttpClient client;

	LiveClient(HttpClient.Builder builder) {
		this.builder = builder;
		this.client = builder.build();
	}

	@Override
	public synchronized HttpClient get() {
		if (this.client.isTerminated()) {
			this.client = this.builder.build();
			logger.warn(
					"The HTTP client for the peers has lost its thread, and was replaced. The heap may have been full");
		}
		return this.client;
	}

}
