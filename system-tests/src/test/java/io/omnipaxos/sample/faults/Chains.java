package io.omnipaxos.sample.faults;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

/**
 * A durable method whose steps each add a random link to a chain, and print the chain
 * that they were given. If the result of a step were lost after the next one has begun,
 * the output would have a chain with which the final one does not begin.
 */
class Chains {

	private static final int LINKS = 4;

	/** Long enough that a fault usually interrupts a step. */
	private static final Duration STEP = Duration.ofMillis(200);

	@Durable
	String forge(String id, Steps steps) {
		String chain = id;
		for (int link = 0; link < LINKS; link++) {
			String given = chain;
			chain = steps.run("link " + link, String.class, (key) -> {
				System.out.println("Chain: " + given);
				LockSupport.parkNanos(STEP.toNanos());
				return given + "/" + UUID.randomUUID();
			});
		}
		return chain;
	}

}
