package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;

/**
 * Keeps the hub from waiting for a connection that {@linkplain Connection#mayBlock may
 * block}. Its calls run in their order, on other threads.
 */
final class BlockingConnection implements Connection, Connection.Listener {

	private static final Logger logger = LoggerFactory.getLogger(BlockingConnection.class);

	private final Connection target;

	private final Executor threads;

	private final Supplier<Listener> listener;

	private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);

	private volatile boolean ready = true;

	/** Whether the system has not taken the last write yet. For the calls. */
	private boolean writing;

	BlockingConnection(Connection target, Executor threads, Supplier<Listener> listener) {
		this.target = target;
		this.threads = threads;
		this.listener = listener;
	}

	@Override
	public boolean isReady() {
		return this.ready;
	}

	@Override
	public boolean showsProgress() {
		return this.target.showsProgress();
	}

	@Override
	public void write(byte[] bytes) {
		this.ready = false;
		later(() -> {
			this.target.write(bytes);
			this.writing = true;
			check();
		});
	}

	private void check() throws IOException {
		if (this.writing && this.target.isReady()) {
			this.writing = false;
			this.ready = true;
			this.listener.get().onReady();
		}
	}

	@Override
	public void close() {
		later(this.target::close);
	}

	@Override
	public void refuse(HttpStatus status, String reason) {
		later(() -> this.target.refuse(status, reason));
	}

	@Override
	public void abort() {
		later(this.target::abort);
	}

	@Override
	public void onReady() {
		later(this::check);
	}

	@Override
	public void onEnd() {
		this.listener.get().onEnd();
	}

	private synchronized void later(Call call) {
		this.latest = this.latest.thenRunAsync(() -> {
			try {
				call.run();
			}
			catch (IOException | RuntimeException ex) {
				logger.debug("The client of a stream has left", ex);
				onEnd();
				this.target.abort();
			}
		}, this.threads);
	}

	@FunctionalInterface
	private interface Call {

		void run() throws IOException;

	}

}
