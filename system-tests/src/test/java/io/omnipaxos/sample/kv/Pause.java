package io.omnipaxos.sample.kv;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Time in which nothing happens in the test itself. */
final class Pause {

	private Pause() {
	}

	static void of(Duration time) {
		long end = System.nanoTime() + time.toNanos();
		for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

}
