package io.omnipaxos.http.internal.sending;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.omnipaxos.core.message.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * The body of a request to a peer, which stays open until this node ends it.
 * <p>
 * It is written by the thread that finds the stream idle: that of a log that adds a
 * message, or that of the client that requests more data. Writing never waits for the
 * network, because the client only requests a slice after the previous one was sent.
 */
final class OutgoingStream implements Outgoing, BodyPublisher, Subscription {

	private final Backlog backlog;

	private final Consumer<OutgoingStream> onOpen;

	private final AtomicBoolean subscribed = new AtomicBoolean();

	private final AtomicInteger work = new AtomicInteger();

	private final AtomicLong demand = new AtomicLong();

	private volatile @Nullable Subscriber<? super ByteBuffer> subscriber;

	private volatile @Nullable IOException failure;

	private volatile boolean finishing;

	private volatile boolean ended;

	private volatile long progressNanos = System.nanoTime();

	/**
	 * Creates a stream.
	 * @param backlog waiting messages
	 * @param onOpen called once when messages can be sent
	 */
	OutgoingStream(Backlog backlog, Consumer<OutgoingStream> onOpen) {
		this.backlog = backlog;
		this.onOpen = onOpen;
	}

	@Override
	public boolean offer(String log, Envelope envelope) {
		return !this.ended && !this.finishing && this.backlog.offer(log, envelope);
	}

	@Override
	public void flush() {
		if (this.work.getAndIncrement() != 0) {
			return;
		}
		try {
			int missed = 1;
			while (missed != 0) {
				writeWhatIsWanted();
				missed = this.work.addAndGet(-missed);
			}
		}
		catch (Error ex) {
			// No other thread would ever find the stream idle again.
			this.failure = new IOException("Writing to the stream failed", ex);
			this.work.set(0);
			flush();
			throw ex;
		}
	}

	private void writeWhatIsWanted() {
		Subscriber<? super ByteBuffer> target = this.subscriber;
		if (target != null && !this.ended) {
			writeTo(target);
		}
		if (this.ended) {
			this.backlog.clear();
		}
	}

	private void writeTo(Subscriber<? super ByteBuffer> target) {
		try {
			write(target);
		}
		catch (RuntimeException ex) {
			// The calling thread may belong to a log, which must not fail because of
			// this.
			this.failure = new IOException("Writing to the stream failed", ex);
		}
		IOException reason = this.failure;
		if (reason != null) {
			this.ended = true;
			target.onError(reason);
		}
	}

	private void write(Subscriber<? super ByteBuffer> target) {
		while (this.demand.get() > 0 && !this.ended && this.failure == null) {
			ByteBuffer slice = this.backlog.nextSlice();
			if (slice == null) {
				break;
			}
			this.demand.decrementAndGet();
			this.progressNanos = System.nanoTime();
			target.onNext(slice);
		}
		if (this.finishing && !this.ended && this.backlog.isEmpty()) {
			this.ended = true;
			target.onComplete();
		}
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
		this.failure = new IOException(reason);
		flush();
	}

	@Override
	public long stuckNanos() {
		return (this.backlog.isEmpty() || this.demand.get() > 0) ? 0 : System.nanoTime() - this.progressNanos;
	}

	@Override
	public void clear() {
		this.ended = true;
		flush();
	}

	@Override
	public long contentLength() {
		return -1;
	}

	@Override
	public void subscribe(Subscriber<? super ByteBuffer> subscriber) {
		if (this.subscribed.compareAndSet(false, true)) {
			subscriber.onSubscribe(this);
			this.subscriber = subscriber;
			this.onOpen.accept(this);
			flush();
		}
		else {
			// The client would repeat a request that failed early, without the data that
			// were already sent.
			subscriber.onSubscribe(new NoSubscription());
			subscriber.onError(new IOException("A peer stream can't be sent again"));
		}
	}

	@Override
	public void request(long n) {
		this.progressNanos = System.nanoTime();
		this.demand.addAndGet(n);
		flush();
	}

	@Override
	public void cancel() {
		this.ended = true;
	}

	private static final class NoSubscription implements Subscription {

		@Override
		public void request(long n) {
			// The client sends nothing.
		}

		@Override
		public void cancel() {
			// There is nothing to cancel.
		}

	}

}
