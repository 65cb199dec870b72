package io.omnipaxos.simulation;

import java.util.function.LongConsumer;
import java.util.stream.LongStream;

import io.omnipaxos.test.internal.Effort;

/**
 * The seeds of a test, from {@code omnipaxos.lives.seed} on.
 */
public final class Seeds {

	private Seeds() {
	}

	/** Simulates so many lives, multiplied by the {@link Effort}. */
	public static void live(int count, LongConsumer life) {
		long first = Long.getLong("omnipaxos.lives.seed", 1);
		LongStream.range(first, first + Effort.times(count)).forEach(life);
	}

}
