package io.omnipaxos.playground.launcher;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for other processes, which send no notice. */
final class Waits {

	private static final Duration PAUSE = Duration.ofMillis(100);

	private Waits() {
	}

	/** Returns whether a condition has become true before a deadline. */
	static boolean until(Instant deadline, BooleanSupplier condition) {
		while (!condition.getAsBoolean()) {
			if (Instant.now().isAfter(deadline)) {
				return false;
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
		return true;
	}

}
