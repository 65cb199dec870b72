package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a projection from passing an index, so that its tables can be read there. Queries
 * wait meanwhile, so the fence opens after a second at the latest. Thread-safe.
 */
final class Fence {

	private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

	private static final long OPEN = Long.MAX_VALUE;

	private long limit = OPEN;

	/** Completes when the projection waits at the limit. */
	private CompletableFuture<Long> arrival = new CompletableFuture<>();

	/** Closes the fence at the end of a log, beyond which no batch has been admitted. */
	synchronized long close(LongSupplier length) {
		this.limit = length.getAsLong();
		return this.limit;
	}

	/** Moves the fence, and returns the future of the projection waiting at it. */
	synchronized CompletableFuture<Long> moveTo(long index) {
		this.limit = index;
		this.arrival = new CompletableFuture<>();
		notifyAll();
		return this.arrival;
	}

	synchronized void open() {
		this.limit = OPEN;
		notifyAll();
	}

	/**
	 * Waits until a command may be processed, and returns the first index that may not.
	 */
	synchronized long admit(long index) {
		long end = System.nanoTime() + LONGEST_WAIT.toNanos();
		try {
			while (index >= this.limit && end - System.nanoTime() > 0) {
				this.arrival.complete(index);
				TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (index >= this.limit) {
			open();
		}
		return this.limit;
	}

}
