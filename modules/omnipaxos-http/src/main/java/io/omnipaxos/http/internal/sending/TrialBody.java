package io.omnipaxos.http.internal.sending;

import java.net.http.HttpRequest.BodyPublisher;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.support.internal.threads.DaemonThread;

/** A body that starts immediately, and ends after a moment. */
final class TrialBody implements BodyPublisher {

	/**
	 * Much longer than random delays between the parts of a body that is not buffered.
	 */
	static final int OPEN_MILLIS = 500;

	@Override
	public long contentLength() {
		return -1;
	}

	@Override
	public void subscribe(Subscriber<? super ByteBuffer> subscriber) {
		AtomicBoolean begun = new AtomicBoolean();
		subscriber.onSubscribe(new Subscription() {

			@Override
			public void request(long n) {
				if (begun.compareAndSet(false, true)) {
					subscriber.onNext(ByteBuffer.wrap(new byte[] { 0 }));
					DaemonThread.after(OPEN_MILLIS, TimeUnit.MILLISECONDS).execute(subscriber::onComplete);
				}
			}

			@Override
			public void cancel() {
				// The end of the body fails if the server no longer reads it, which does
				// not matter.
			}

		});
	}

}
