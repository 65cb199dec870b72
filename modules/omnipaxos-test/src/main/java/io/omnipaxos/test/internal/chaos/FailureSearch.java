package io.omnipaxos.test.internal.chaos;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Locale;

import io.omnipaxos.test.internal.simulation.InvariantViolation;
import io.omnipaxos.test.internal.simulation.Observer;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import org.jspecify.annotations.Nullable;

/** Searches for a seed that fails, without explaining the failure. */
public final class FailureSearch {

	private FailureSearch() {
	}

	/**
	 * Runs one seed after the other until one fails.
	 * @param profile name of a profile, or hazards
	 * @param seconds limit of the processor time, so that the result does not depend on
	 * the load of the machine
	 * @return the seed, the number of events until the failure and the violated rule,
	 * separated by tabs; only the number of seeds if none has failed
	 */
	public static String search(String profile, long seconds) {
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		long end = threads.getCurrentThreadCpuTime() + Duration.ofSeconds(seconds).toNanos();
		Profile hazards = Profile.named(profile);
		long events = 0;
		long seed = 0;
		while (threads.getCurrentThreadCpuTime() < end) {
			seed++;
			StepCount run = new StepCount();
			try {
				new RandomRun(seed, hazards, 0).run(run);
				events += run.steps();
			}
			catch (InvariantViolation ex) {
				return String.format(Locale.ROOT, "%d\t%d\t%s", seed, events + run.steps(), ex.rule());
			}
		}
		return Long.toString(seed);
	}

	/** Counts the events of a run, even if it fails. */
	private static final class StepCount implements Observer {

		private @Nullable SimulatedCluster cluster;

		@Override
		public void begins(SimulatedCluster cluster) {
			this.cluster = cluster;
		}

		long steps() {
			return (this.cluster != null) ? this.cluster.steps() : 0;
		}

	}

}
