package io.omnipaxos.test.internal.chaos;

import io.omnipaxos.test.internal.simulation.InvariantViolation;
import io.omnipaxos.test.internal.simulation.Observer;
import io.omnipaxos.test.internal.simulation.RandomChance;

/**
 * A run whose plan and random decisions come from a seed.
 *
 * @param seed seed of all random decisions
 * @param profile allowed hazards
 * @param nodes size of the cluster, zero for any
 */
public record RandomRun(long seed, Profile profile, int nodes) {

	/**
	 * Executes the run.
	 * @param watchers further observers
	 * @return statistics
	 * @throws InvariantViolation if the protocol violates an invariant
	 */
	public RunResult run(Observer... watchers) {
		return new PlanRun(plan(), new RandomChance(this.seed), watchers).run();
	}

	/**
	 * Executes the run, and explains a failure.
	 * @return statistics
	 * @throws AssertionError with the shortest plan that still fails, its trace, and the
	 * command to repeat it
	 */
	public RunResult runOrExplain() {
		try {
			return run();
		}
		catch (InvariantViolation ex) {
			throw new AssertionError(new Explanation(this, ex).text(), ex);
		}
	}

	Plan plan() {
		return new PlanMaker(this.seed, this.profile, this.nodes).plan();
	}

	/** Returns the arguments of the command that repeats this run. */
	String properties() {
		return "-Domnipaxos.seed=%s -Domnipaxos.nodes=%s -Domnipaxos.profile=%s".formatted(this.seed, this.nodes,
				this.profile.name());
	}

}
