package io.omnipaxos.autoconfigure.http;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.omnipaxos.autoconfigure.internal.HttpTransport;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Closes the peer streams when the application stops, after its own requests and tasks
 * have ended. Until then they may append entries, which requires the peers. The web
 * server drains its requests at the same time, and would otherwise wait for the streams.
 */
final class StreamsLifecycle implements SmartLifecycle {

	private final HttpTransport transport;

	private final Supplier<CompletableFuture<Void>> end;

	private volatile boolean running;

	/**
	 * Creates a lifecycle.
	 * @param end closes the streams in time, and completes after that
	 */
	StreamsLifecycle(HttpTransport transport, Supplier<CompletableFuture<Void>> end) {
		this.transport = transport;
		this.end = end;
	}

	@Override
	public void start() {
		this.transport.resume();
		this.running = true;
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public void stop(Runnable callback) {
		this.running = false;
		this.end.get().whenComplete((ended, failure) -> callback.run());
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE;
	}

}
