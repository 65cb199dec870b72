package io.omnipaxos.http.internal.sending;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.core.message.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to a peer in a series of short requests. Each one starts after the
 * previous one was answered, and contains the messages that have arrived in the meantime.
 */
final class OutgoingSeries implements Outgoing {

	private final Backlog backlog;

	private final Requests requests;

	private final Executor executor;

	private final CompletableFuture<StreamAnswer> answer = new CompletableFuture<>();

	private final AtomicBoolean flushing = new AtomicBoolean();

	private volatile boolean finishing;

	private volatile long sentNanos;

	/**
	 * The pending request. Only changed by the executor's thread, like all other fields.
	 */
	private volatile @Nullable CompletableFuture<HttpResponse<String>> underWay;

	private long number;

	/**
	 * Creates a series.
	 * @param backlog waiting messages
	 * @param requests sends the requests
	 * @param executor executor with a single thread that sends the requests
	 */
	OutgoingSeries(Backlog backlog, Requests requests, Executor executor) {
		this.backlog = backlog;
		this.requests = requests;
		this.executor = executor;
	}

	/** Completes with the peer's answer to the last request. */
	CompletableFuture<StreamAnswer> answer() {
		return this.answer;
	}

	@Override
	public boolean offer(String log, Envelope envelope) {
		return !this.answer.isDone() && !this.finishing && this.backlog.offer(log, envelope);
	}

	@Override
	public void flush() {
		if (this.flushing.compareAndSet(false, true)) {
			this.executor.execute(() -> {
				this.flushing.set(false);
				send();
			});
		}
	}

	private void send() {
		if (this.underWay != null || this.answer.isDone()) {
			return;
		}
		try {
			ByteBuffer slice = this.backlog.nextSlice();
			boolean last = this.finishing && this.backlog.isEmpty();
			if (slice != null || last) {
				send(bytes(slice), last);
			}
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			this.answer.completeExceptionally(ex);
		}
	}

	private void send(byte[] body, boolean last) {
		this.number++;
		this.sentNanos = System.nanoTime();
		CompletableFuture<HttpResponse<String>> request = this.requests.send(this.number, last, body);
		this.underWay = request;
		request.thenApply(StreamAnswer::of)
			.whenCompleteAsync((taken, failure) -> answered(taken, failure, last), this.executor);
	}

	private void answered(@Nullable StreamAnswer taken, @Nullable Throwable failure, boolean last) {
		this.underWay = null;
		if (taken == null) {
			this.answer.completeExceptionally((failure != null) ? failure : new IOException("No answer"));
		}
		else if (last || !taken.isAccepted()) {
			this.answer.complete(taken);
		}
		else {
			send();
		}
	}

	private static byte[] bytes(@Nullable ByteBuffer slice) {
		byte[] bytes = new byte[(slice != null) ? slice.remaining() : 0];
		if (slice != null) {
			slice.get(bytes);
		}
		return bytes;
	}

	@Override
	public void finish() {
		this.finishing = true;
		flush();
	}

	@Override
	public void leave() {
		this.backlog.endWithRest();
		finish();
	}

	@Override
	public void abort(String reason) {
		this.answer.completeExceptionally(new IOException(reason));
		CompletableFuture<HttpResponse<String>> request = this.underWay;
		if (request != null) {
			request.cancel(true);
		}
	}

	@Override
	public long stuckNanos() {
		return (this.underWay != null) ? System.nanoTime() - this.sentNanos : 0;
	}

	@Override
	public void clear() {
		this.answer.complete(StreamAnswer.NONE);
		this.executor.execute(this.backlog::clear);
	}

	/** Sends the requests of a series. */
	@FunctionalInterface
	interface Requests {

		/**
		 * Sends a request.
		 * @param number number of the request in the series
		 * @param last whether the series ends with this request
		 * @param body content of the request
		 * @return completes with the answer; cancelling it aborts the request
		 */
		CompletableFuture<HttpResponse<String>> send(long number, boolean last, byte[] body);

	}

}
