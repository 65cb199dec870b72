package io.omnipaxos.simulation;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import org.slf4j.LoggerFactory;

/**
 * The seeds of a test, from {@code omnipaxos.lives.seed} on. They don't depend on the
 * speed of the machine, unless {@code omnipaxos.lives.seconds} is set.
 */
public final class Seeds {

	private Seeds() {
	}

	/** Simulates some lives, or as many as fit in the time that is set. */
	public static void live(int count, LongConsumer life) {
		long first = Long.getLong("omnipaxos.lives.seed", 1);
		Long seconds = Long.getLong("omnipaxos.lives.seconds");
		long begin = System.nanoTime();
		long lives = 0;
		do {
			life.accept(first + lives++);
		}
		while ((seconds != null) ? System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(seconds) : lives < count);
		LoggerFactory.getLogger(Seeds.class).warn("{} lives from seed {} on", lives, first);
	}

}
