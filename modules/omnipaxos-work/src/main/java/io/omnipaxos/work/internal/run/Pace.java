package io.omnipaxos.work.internal.run;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets steps begin at even intervals. The first one waits, too, because the previous run
 * may just have begun one. Thread-safe.
 */
final class Pace {

	private final long interval;

	private final AtomicInteger waiting = new AtomicInteger();

	private long next;

	Pace(int perSecond) {
		this.interval = TimeUnit.SECONDS.toNanos(1) / perSecond;
		this.next = System.nanoTime() + this.interval;
	}

	/**
	 * Waits until a step may begin.
	 * @param check ends the wait by an exception if the step is not to begin any more
	 */
	void await(Runnable check) {
		this.waiting.incrementAndGet();
		try {
			for (long rest = take(); rest > 0; rest = take()) {
				LockSupport.parkNanos(rest);
				check.run();
			}
		}
		finally {
			this.waiting.decrementAndGet();
		}
	}

	private synchronized long take() {
		long now = System.nanoTime();
		long rest = this.next - now;
		if (rest <= 0) {
			this.next = now + this.interval;
		}
		return rest;
	}

	/** Waits while a further thread could only wait as well. */
	void awaitDemand() {
		while (this.waiting.get() > 0) {
			LockSupport.parkNanos(this.interval / 2);
		}
	}

}
