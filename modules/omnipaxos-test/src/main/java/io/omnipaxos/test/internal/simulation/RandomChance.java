package io.omnipaxos.test.internal.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import io.omnipaxos.core.model.NodeId;

/**
 * Makes all decisions from a single seed. Each link and each disk has its own sequence of
 * random numbers, so that events on one do not influence the others.
 */
public final class RandomChance implements Chance {

	private final long seed;

	private final Map<Way, SplittableRandom> streams = new HashMap<>();

	public RandomChance(long seed) {
		this.seed = seed;
	}

	@Override
	public Fate message(NodeId from, NodeId to, long number, LinkFaults faults) {
		if (faults == LinkFaults.NONE) {
			return Fate.ARRIVES;
		}
		SplittableRandom random = stream(from, to);
		if (random.nextDouble() < faults.loss()) {
			return Fate.LOST;
		}
		int delay = delay(random, faults);
		int copyDelay = (random.nextDouble() < faults.duplication()) ? delay(random, faults) : -1;
		return (delay == 1 && copyDelay < 0) ? Fate.ARRIVES : new Fate(delay, copyDelay);
	}

	@Override
	public int disk(NodeId node, long number, DiskFaults faults) {
		if (faults == DiskFaults.NONE) {
			return 0;
		}
		SplittableRandom random = stream(node, NodeId.NONE);
		return (random.nextDouble() < faults.slow()) ? 1 + random.nextInt(faults.maxDelay()) : 0;
	}

	private static int delay(SplittableRandom random, LinkFaults faults) {
		return (random.nextDouble() < faults.delay()) ? 1 + random.nextInt(faults.maxDelay()) : 1;
	}

	private SplittableRandom stream(NodeId from, NodeId to) {
		return this.streams.computeIfAbsent(new Way(from, to),
				(way) -> new SplittableRandom(scatter(scatter(scatter(this.seed) + from.value()) + to.value())));
	}

	/**
	 * Spreads the seeds. All instances of {@link SplittableRandom} follow the same
	 * sequence with the same step, so those with seeds that are a few steps apart would
	 * return the same numbers.
	 */
	private static long scatter(long seed) {
		return new SplittableRandom(seed).nextLong();
	}

	private record Way(NodeId from, NodeId to) {
	}

}
