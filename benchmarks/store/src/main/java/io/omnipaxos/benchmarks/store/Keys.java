package io.omnipaxos.benchmarks.store;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The keys of a store, which are in no order and all equally likely.
 *
 * @param count how many there are
 */
public record Keys(int count) {

	/** The factor is odd, so different numbers have different keys. */
	public static String of(int number) {
		return "user" + Integer.toUnsignedString(number * 0x9E3779B1);
	}

	public String any() {
		return of(ThreadLocalRandom.current().nextInt(this.count));
	}

}
