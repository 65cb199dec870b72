package io.omnipaxos.work.internal.base;

import java.time.Duration;

/** Lets a warning whose cause lasts into the log once in ten minutes. Thread-safe. */
public final class RareWarning {

	private static final long PAUSE_NANOS = Duration.ofMinutes(10).toNanos();

	private long next = System.nanoTime();

	public synchronized boolean isDue() {
		long now = System.nanoTime();
		if (now - this.next < 0) {
			return false;
		}
		this.next = now + PAUSE_NANOS;
		return true;
	}

}
