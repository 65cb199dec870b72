package io.omnipaxos.test.internal.connectivity;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulationSettings;
import io.omnipaxos.test.internal.simulation.Timespan;

import static io.omnipaxos.test.internal.simulation.Timespan.electionRounds;

/**
 * Measures the time from a power failure of the leader until an append of another node is
 * decided, in election timeouts, with the times of {@link PartialConnectivity}.
 */
public final class FailOver {

	private static final int ELECTION_TICKS = 10;

	private static final int ELECTION_TIMEOUT = ELECTION_TICKS * SimulatedCluster.TICK;

	private static final Timespan A_WHILE = electionRounds(6);

	private final SimulatedCluster cluster;

	private final NodeId follower;

	private final Ballot lost;

	/** Runs a cluster with a leader for a while, and then cuts the leader's power. */
	private FailOver(int nodes, boolean noticed, int seed) {
		this.cluster = SimulatedCluster.of(SimulationSettings.ofNodes(nodes, seed)
			.withServer((server) -> server.withElectionTickTimeout(ELECTION_TICKS)
				.withResendMessageTickTimeout(2 * ELECTION_TICKS)));
		this.follower = new NodeId(1 + (seed + 1) % nodes);
		NodeId leader = new NodeId(1 + seed % nodes);
		this.cluster.ledBy(leader).run(A_WHILE);
		this.cluster.run(Timespan.units(seed % ELECTION_TIMEOUT));
		this.lost = promise();
		this.cluster.crash(leader);
		if (noticed) {
			this.cluster.links().announceLosses();
		}
	}

	/** Prints the table. The argument is the number of seeds for each row. */
	public static void main(String[] args) {
		int seeds = (args.length > 0) ? Integer.parseInt(args[0]) : 1000;
		System.out.println("| from | runs | half | 99% | 99.9% | longest |");
		System.out.println("|---|---|---|---|---|---|");
		for (int nodes : List.of(3, 5)) {
			System.out.println(measure(nodes, true, seeds).row());
			System.out.println(measure(nodes, false, seeds).row());
		}
	}

	/**
	 * Measures the fail-over time.
	 * @param nodes size of the cluster
	 * @param noticed whether the other nodes are notified immediately of the lost
	 * connection to the leader, as with streams, or have to detect it by a timeout
	 * @param seeds number of runs
	 */
	public static Measurement measure(int nodes, boolean noticed, int seeds) {
		Measurement measurement = new Measurement(
				"%s nodes, the loss %s".formatted(nodes, noticed ? "noticed" : "not noticed"));
		for (int seed = 1; seed <= seeds; seed++) {
			measurement.add(new FailOver(nodes, noticed, seed).untilDecided() / (double) ELECTION_TIMEOUT);
		}
		return measurement;
	}

	/**
	 * Counts the ballots until a lost leader is replaced, and no other node tries to
	 * lead.
	 * @param nodes size of the cluster
	 * @param noticed as in {@link #measure}
	 * @param seed which run
	 */
	public static long elections(int nodes, boolean noticed, int seed) {
		FailOver failOver = new FailOver(nodes, noticed, seed);
		failOver.untilDecided();
		failOver.cluster.run(A_WHILE);
		return failOver.promise().n() - failOver.lost.n();
	}

	private long untilDecided() {
		return this.cluster.runUntil(Condition.decided(this.cluster.append(this.follower, "next")), electionRounds(20));
	}

	private Ballot promise() {
		return this.cluster.node(this.follower).core().status().promise();
	}

}
