package io.omnipaxos.http.internal.sending;

import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP client that is replaced when its selector thread has ended, as after an
 * {@link OutOfMemoryError}. The JDK starts no other, and on Java 17, later requests just
 * get no answer. Thread-safe.
 */
final class LiveClient implements Supplier<HttpClient> {

	private static final Logger logger = LoggerFactory.getLogger(LiveClient.class);

	private final HttpClient.Builder builder;

	private HttpClient client;

	private Optional<Thread> selector;

	LiveClient(HttpClient.Builder builder) {
		this.builder = builder;
		this.client = builder.build();
		this.selector = selectorOf(this.client);
	}

	@Override
	public synchronized HttpClient get() {
		if (this.selector.filter((thread) -> !thread.isAlive()).isPresent()) {
			this.client = this.builder.build();
			this.selector = selectorOf(this.client);
			logger.warn(
					"The HTTP client for the peers has lost its thread, and was replaced. The heap may have been full");
		}
		return this.client;
	}

	/**
	 * Finds the thread of a client that the caller has just built. It has the number with
	 * which the client's text ends. On a JDK with other names, the client is kept.
	 */
	private static Optional<Thread> selectorOf(HttpClient client) {
		String name = client.toString().replaceFirst(".*\\((\\d+)\\)$", "HttpClient-$1-SelectorManager");
		Thread[] threads = new Thread[2 * Thread.activeCount()];
		return Arrays.stream(threads, 0, Thread.enumerate(threads))
			.filter((thread) -> thread.getName().equals(name))
			.findAny();
	}

}
