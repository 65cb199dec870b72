package io.omnipaxos.test.internal.simulation;

import io.omnipaxos.core.ServerConfig;

/**
 * A duration in simulated time, as the sum of election timeouts, ticks and units.
 *
 * @param electionRounds number of election timeouts
 * @param ticks number of additional ticks
 * @param units number of additional units, with {@link SimulatedCluster#TICK} units per
 * tick
 */
public record Timespan(double electionRounds, long ticks, long units) {

	/**
	 * Returns a duration of some election timeouts, each of which is one heartbeat round.
	 */
	public static Timespan electionRounds(double rounds) {
		return new Timespan(rounds, 0, 0);
	}

	/** Returns a number of ticks. */
	public static Timespan ticks(long ticks) {
		return new Timespan(0, ticks, 0);
	}

	/** Returns a number of units. */
	public static Timespan units(long units) {
		return new Timespan(0, 0, units);
	}

	/** Returns the duration in units of time. */
	long in(ServerConfig server) {
		return this.units + this.ticks * SimulatedCluster.TICK
				+ Math.round(this.electionRounds * server.electionTickTimeout() * SimulatedCluster.TICK);
	}

}
