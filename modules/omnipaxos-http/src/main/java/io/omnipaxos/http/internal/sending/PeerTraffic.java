package io.omnipaxos.http.internal.sending;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the data that were sent to a peer and received from it. Thread-safe.
 */
public final class PeerTraffic {

	private final LongAdder sent = new LongAdder();

	private final LongAdder dropped = new LongAdder();

	private final LongAdder bytesSent = new LongAdder();

	private final LongAdder bytesReceived = new LongAdder();

	private volatile long heardNanos = System.nanoTime();

	void sent(int messages, int bytes) {
		this.sent.add(messages);
		this.bytesSent.add(bytes);
	}

	void dropped(int messages) {
		this.dropped.add(messages);
	}

	/** Counts received data. */
	public void received(long bytes) {
		this.bytesReceived.add(bytes);
		this.heardNanos = System.nanoTime();
	}

	/** Returns the time since the last data were received from the peer. */
	long silentNanos() {
		return System.nanoTime() - this.heardNanos;
	}

	long messagesSent() {
		return this.sent.sum();
	}

	long messagesDropped() {
		return this.dropped.sum();
	}

	long bytesSent() {
		return this.bytesSent.sum();
	}

	long bytesReceived() {
		return this.bytesReceived.sum();
	}

}
