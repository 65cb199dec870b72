package io.omnipaxos.test.internal.chaos;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.test.internal.simulation.Chance;
import io.omnipaxos.test.internal.simulation.Condition;
import io.omnipaxos.test.internal.simulation.DiskFaults;
import io.omnipaxos.test.internal.simulation.InvariantViolation;
import io.omnipaxos.test.internal.simulation.LinkFaults;
import io.omnipaxos.test.internal.simulation.Observer;
import io.omnipaxos.test.internal.simulation.SimulatedAppend;
import io.omnipaxos.test.internal.simulation.SimulatedAppend.Outcome;
import io.omnipaxos.test.internal.simulation.SimulatedCluster;
import io.omnipaxos.test.internal.simulation.SimulatedNode;
import io.omnipaxos.test.internal.simulation.Timespan;
import org.jspecify.annotations.Nullable;

/**
 * Executes a plan: first the faults, then the checks of the three liveness guarantees.
 * <ol>
 * <li>While a node is connected to a quorum, appends are decided.
 * <li>Soon there is a leader that is in sync with the nodes to which it is connected, and
 * decides their appends and those of their neighbours. All nodes that are connected to
 * them learn of it.
 * <li>After all links are restored, all nodes get the same log, and nothing remains
 * pending.
 * </ol>
 */
final class PlanRun {

	private static final int ROUNDS_TO_DECIDE = 30;

	private static final int ROUNDS_TO_CONVERGE = 60;

	private static final int RESENDS = 12;

	private static final long UNITS_A_PIECE = 20;

	private final Plan plan;

	private final SimulatedCluster cluster;

	private final Map<NodeId, SimulatedAppend> last = new TreeMap<>();

	/**
	 * Whether a log without entries needs all nodes, as in the first nodes of a cluster.
	 */
	private final boolean beginsWithAll;

	private long unitsToDecide;

	PlanRun(Plan plan, Chance chance, Observer... watchers) {
		this.plan = plan;
		this.beginsWithAll = plan.settings().seed() % 2 == 0;
		this.cluster = SimulatedCluster.of(plan.settings(), chance, this.beginsWithAll
				? Stream.concat(Stream.of(new FirstNodes()), Stream.of(watchers)).toArray(Observer[]::new) : watchers);
	}

	RunResult run() {
		this.plan.steps().forEach((step) -> this.cluster.after(step.at(), () -> step.action().on(this.cluster)));
		this.cluster.run(Timespan.units(this.plan.chaosEnds() + 1));
		endFaults();
		if (!this.plan.silent()) {
			decides();
			servesWhomTheLeaderReaches();
		}
		converges();
		double rounds = this.unitsToDecide
				/ (double) (SimulatedCluster.TICK * longest(ServerConfig::electionTickTimeout));
		return new RunResult(this.cluster.steps(), this.cluster.invariants().chosenEntries(), rounds);
	}

	private void endFaults() {
		this.cluster.links().faults(LinkFaults.NONE);
		for (SimulatedNode node : this.cluster.nodes()) {
			NodeId pid = node.pid();
			node.storage().repair();
			node.diskFaults(DiskFaults.NONE);
			this.cluster.restart(pid);
			this.cluster.resume(pid);
		}
		this.cluster.nodes().forEach((node) -> this.cluster.goOn(node.pid(), false));
		this.cluster.nodes()
			.stream()
			.filter((node) -> !node.isUp())
			.forEach((node) -> this.cluster.beginAnew(node.pid()));
		if (this.cluster.nodes()
			.stream()
			.anyMatch((node) -> lacksTheBeginning(node) || (this.beginsWithAll && FirstNodes.isUntouched(node)))) {
			this.cluster.links().healAll();
			runUntil("a configuration begins as soon as all nodes are there", Condition.oneLeader(),
					patience(ROUNDS_TO_CONVERGE));
		}
		this.cluster.links().keepOnly(this.plan.leftOver()::links);
	}

	/**
	 * Whether a node lacks what was decided before its configuration. It then has to be
	 * connected to a node that knows it, which may be a single one.
	 */
	private static boolean lacksTheBeginning(SimulatedNode node) {
		int configuration = node.cluster().configurationId();
		return configuration > 1 && node.core().status().acceptedRound().configurationId() < configuration;
	}

	/**
	 * Appends at all nodes, as it depends on the leader which append is decided, and not
	 * every node is connected to it.
	 */
	private void decides() {
		long start = this.cluster.now();
		long end = start + patience(ROUNDS_TO_DECIDE);
		while (this.last.values().stream().noneMatch((append) -> append.outcome() == Outcome.DECIDED) && !isStopped()) {
			if (this.cluster.now() > end) {
				throw new InvariantViolation("as long as a node reaches a quorum, appends are decided",
						"nothing was decided for %s units, though %s reaches a quorum%n%s"
							.formatted(this.cluster.now() - start, this.plan.hub(), this.cluster.picture()),
						null);
			}
			this.cluster.nodes().forEach((node) -> this.last.compute(node.pid(), this::appendUnlessPending));
			this.cluster.run(Timespan.units(1));
		}
		this.unitsToDecide = this.cluster.now() - start;
	}

	private SimulatedAppend appendUnlessPending(NodeId node, @Nullable SimulatedAppend last) {
		return (last != null && last.outcome() == Outcome.PENDING) ? last
				: this.cluster.append(node, "after the chaos at %s, %s".formatted(node, this.cluster.now()));
	}

	private void servesWhomTheLeaderReaches() {
		runUntil("the nodes that the leader reaches are served, and those that its followers reach learn of it",
				new Condition("the nodes that a leader reaches are up to date, and all know what they appended",
						(cluster) -> isStopped() || cluster.nodes().stream().anyMatch(this::servesWhomItReaches)),
				patience(ROUNDS_TO_DECIDE));
	}

	private boolean servesWhomItReaches(SimulatedNode leader) {
		ReplicaStatus status = leader.core().status();
		return status.role() == Role.LEADING
				&& this.cluster.nodes()
					.stream()
					.filter((node) -> node == leader || this.plan.leftOver().links(leader.pid(), node.pid()))
					.allMatch((node) -> isServed(node, status.promise()))
				&& this.last.values()
					.stream()
					.noneMatch((append) -> append.outcome() == Outcome.PENDING && hasRelay(append.node(), status))
				&& this.plan.leftOver()
					.reachableFrom(leader.pid(), this.plan.settings().cluster().nodes())
					.stream()
					.allMatch((pid) -> this.cluster.node(pid).core().indexes().decided() == status.indexes().decided());
	}

	/** A node that has promised a higher ballot can't follow the leader. */
	private boolean hasRelay(NodeId node, ReplicaStatus leader) {
		Graph graph = this.plan.leftOver();
		return !this.cluster.node(node).core().status().promise().isHigherThan(leader.promise()) && leader.peers()
			.stream()
			.anyMatch((relay) -> graph.links(node, relay.pid()) && graph.links(relay.pid(), leader.pid()));
	}

	private boolean isServed(SimulatedNode node, Ballot ballot) {
		SimulatedAppend append = this.last.get(node.pid());
		return node.core().status().acceptedRound().equals(ballot)
				&& (append == null || append.outcome() != Outcome.PENDING);
	}

	private boolean isStopped() {
		return this.cluster.node(this.plan.hub()).core().status().isStopped();
	}

	private void converges() {
		this.cluster.links().healAll();
		runUntil("all nodes become equal, and every caller is answered", Condition.converged(),
				patience(ROUNDS_TO_CONVERGE) + timeToSnapshot());
	}

	private void runUntil(String promise, Condition condition, long units) {
		try {
			this.cluster.runUntil(condition, Timespan.units(units));
		}
		catch (InvariantViolation ex) {
			throw ex;
		}
		catch (AssertionError ex) {
			throw new InvariantViolation(promise, String.valueOf(ex.getMessage()), ex);
		}
	}

	/**
	 * Returns a timeout that allows for long logs and snapshots, which are transferred in
	 * small pieces.
	 */
	private long patience(int rounds) {
		long ticks = rounds * longest(ServerConfig::electionTickTimeout)
				+ RESENDS * longest(ServerConfig::resendMessageTickTimeout)
				+ 40 * longest(ServerConfig::flushBatchTickTimeout);
		return ticks * SimulatedCluster.TICK
				+ UNITS_A_PIECE * (this.cluster.invariants().chosenEntries() + piecesOfTheLargestSnapshot());
	}

	/**
	 * One tick for each piece, for a snapshot in progress and another one requested
	 * since.
	 */
	private long timeToSnapshot() {
		long bytes = 0;
		for (SimulatedNode node : this.cluster.nodes()) {
			bytes = Math.max(bytes, node.decided().stream().mapToLong((text) -> text.length() + 1).sum());
		}
		return 2 * SimulatedCluster.TICK * bytes / smallestPiece();
	}

	private long longest(ToLongFunction<ServerConfig> timeout) {
		return this.cluster.nodes().stream().map(SimulatedNode::server).mapToLong(timeout).max().orElseThrow();
	}

	private long piecesOfTheLargestSnapshot() {
		long bytes = this.cluster.nodes()
			.stream()
			.mapToLong((node) -> node.core().indexes().snapshotSize())
			.max()
			.orElse(0);
		return bytes / smallestPiece();
	}

	private long smallestPiece() {
		return -longest((server) -> -server.limits().maxPieceBytes());
	}

}
