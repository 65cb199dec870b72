package io.omnipaxos.test.internal.simulation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorage;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of replicas in a single thread, with simulated time, links and disks. The
 * same settings and the same calls always give the same run. The {@link Invariants} of
 * the protocol are checked continuously: if one is violated, the run ends with an
 * {@link InvariantViolation}.
 * <p>
 * Time only passes in {@link #run} and {@link #runUntil}. By default, a message takes one
 * unit of time, and a tick is {@link #TICK} units. Not thread-safe.
 */
public final class SimulatedCluster {

	/** Units of time per tick. */
	public static final int TICK = 10;

	private static final Timespan LONG_ENOUGH_TO_ELECT = Timespan.electionRounds(20);

	private final Agenda agenda = new Agenda();

	private final Map<NodeId, SimulatedNode> nodes = new TreeMap<>();

	private final Observers observers = new Observers();

	private final FoldFaults folds = new FoldFaults();

	private final Invariants invariants;

	private final Network network;

	private final SimulationSettings settings;

	private SimulatedCluster(SimulationSettings settings, Chance chance) {
		this.settings = settings;
		ClusterConfig cluster = settings.cluster();
		this.invariants = new Invariants(settings);
		this.observers.add(this.invariants);
		this.network = new Network(cluster.nodes(), this.agenda, chance, this::receive);
		NodeSurroundings surroundings = new NodeSurroundings(cluster, settings.snapshots() ? this.folds : null,
				this.agenda, chance, this.network, this.observers);
		SplittableRandom random = new SplittableRandom(settings.seed());
		for (NodeId pid : cluster.nodes()) {
			SimulatedNode node = new SimulatedNode(settings.server(pid),
					new SimulatedStorage(new MemoryStorage(), settings.readsAtOnce()), surroundings);
			this.nodes.put(pid, node);
			this.agenda.in(1 + random.nextInt(TICK), () -> tick(node));
		}
	}

	/** Returns a running cluster of the nodes 1 to {@code nodes}. */
	public static SimulatedCluster ofNodes(int nodes, long seed) {
		return of(SimulationSettings.ofNodes(nodes, seed));
	}

	/**
	 * Returns a running cluster whose random decisions come from the seed in the
	 * settings.
	 */
	public static SimulatedCluster of(SimulationSettings settings, Observer... watchers) {
		return of(settings, new RandomChance(settings.seed()), watchers);
	}

	/**
	 * Returns a running cluster.
	 * @param settings settings of the cluster
	 * @param chance makes the random decisions; must not be shared with other clusters if
	 * it stores its decisions
	 * @param watchers further observers
	 */
	public static SimulatedCluster of(SimulationSettings settings, Chance chance, Observer... watchers) {
		SimulatedCluster cluster = new SimulatedCluster(settings, chance);
		for (Observer watcher : watchers) {
			cluster.observers.add(watcher);
			watcher.begins(cluster);
		}
		cluster.nodes().forEach(SimulatedNode::start);
		return cluster;
	}

	private void tick(SimulatedNode node) {
		this.agenda.in(TICK, () -> tick(node));
		node.tick();
	}

	private void receive(Envelope envelope) {
		node(envelope.to()).receive(envelope);
	}

	/**
	 * Runs until {@code leader} leads. It is told to take over if it does not become the
	 * leader on its own.
	 */
	public SimulatedCluster ledBy(NodeId leader) {
		runUntil(Condition.oneLeader(), LONG_ENOUGH_TO_ELECT);
		if (node(leader).core().status().role() != Role.LEADING) {
			tell(leader, "take over", OmniPaxos::tryBecomeLeader);
			runUntil(Condition.leaderIs(leader), LONG_ENOUGH_TO_ELECT);
			runUntil(Condition.oneLeader(), LONG_ENOUGH_TO_ELECT);
		}
		return this;
	}

	/** Returns the settings of the cluster. */
	public SimulationSettings settings() {
		return this.settings;
	}

	/** Returns all nodes, in the order of their pids. */
	public Collection<SimulatedNode> nodes() {
		return this.nodes.values();
	}

	/** Returns the running nodes that are not paused. */
	public List<SimulatedNode> runningNodes() {
		return this.nodes.values().stream().filter(SimulatedNode::isRunning).toList();
	}

	/** Returns a node. */
	public SimulatedNode node(NodeId pid) {
		SimulatedNode node = this.nodes.get(pid);
		if (node == null) {
			throw new IllegalArgumentException(pid + " is not one of " + this.nodes.keySet());
		}
		return node;
	}

	/** Returns the running node that leads in the highest ballot, or {@code null}. */
	public @Nullable SimulatedNode leader() {
		SimulatedNode leader = null;
		for (SimulatedNode node : runningNodes()) {
			if (node.core().status().role() == Role.LEADING && (leader == null
					|| node.core().status().promise().isHigherThan(leader.core().status().promise()))) {
				leader = node;
			}
		}
		return leader;
	}

	/** Returns the checked invariants with their statistics. */
	public Invariants invariants() {
		return this.invariants;
	}

	/** Returns the time, in units. */
	public long now() {
		return this.agenda.now();
	}

	/** Returns the number of executed events. */
	public long steps() {
		return this.agenda.done();
	}

	/** Appends an entry, which must be a single line, at a node. */
	public SimulatedAppend append(NodeId at, String text) {
		SimulatedAppend append = new SimulatedAppend(at, text);
		this.observers.asked(node(at), "append [" + text + "]");
		node(at).append(append, Payload.ofText(text));
		return append;
	}

	/** Proposes a stop-sign at a node. */
	public SimulatedAppend reconfigure(NodeId at, ClusterConfig next, String metadata) {
		SimulatedAppend append = new SimulatedAppend(at, AppliedLog.STOP_SIGN);
		this.observers.asked(node(at), "reconfigure to " + next);
		node(at).propose(append, (replica) -> replica.reconfigure(next, Payload.ofText(metadata)));
		return append;
	}

	/** Requests a read barrier at a node. */
	public SimulatedBarrier readBarrier(NodeId at) {
		SimulatedBarrier barrier = new SimulatedBarrier(at);
		this.observers.asked(node(at), "read barrier");
		node(at).askBarrier(barrier);
		return barrier;
	}

	/** Passes any other input to a node, as soon as its disk is idle. */
	public void tell(NodeId node, String what, Consumer<OmniPaxos> input) {
		this.observers.asked(node(node), what);
		node(node).give(input);
	}

	/**
	 * Requests a trim or a snapshot at a node, whose completion is expected.
	 * @param node node that receives the request
	 * @param what description for the trace
	 * @param snapshot whether it is a snapshot
	 * @param request makes the request, and returns the index that will be reached
	 */
	public void compact(NodeId node, String what, boolean snapshot, ToLongFunction<OmniPaxos> request) {
		this.observers.asked(node(node), what);
		node(node).askCompaction(snapshot, request);
	}

	/** Schedules an action. */
	public void after(long units, Runnable what) {
		this.agenda.in(units, what);
	}

	/** Lets time pass. */
	public void run(Timespan time) {
		long end = now() + time.in(this.settings.server());
		boolean more = true;
		while (more) {
			more = this.agenda.runNext(end);
		}
	}

	/**
	 * Lets time pass until a condition is met.
	 * @return elapsed time in units
	 * @throws AssertionError if the condition is not met in time
	 */
	public long runUntil(Condition condition, Timespan atMost) {
		long start = now();
		long end = start + atMost.in(this.settings.server());
		while (!condition.test().test(this)) {
			if (!this.agenda.runNext(end)) {
				throw new AssertionError("Not within %s units of time: %s%n%s".formatted(end - start,
						condition.description(), picture()));
			}
		}
		return now() - start;
	}

	/** Returns the state of all nodes as text for a message. */
	public String picture() {
		return new ClusterPicture(this).toString();
	}

	/** Returns the links, which can be cut or made unreliable. */
	public SimulatedLinks links() {
		return new SimulatedLinks(this, this.network);
	}

	/** Drops the next message of a kind in one direction. */
	public void loseNext(NodeId from, NodeId to, Class<? extends Message> kind) {
		this.network.link(from, to).loseNext(kind);
	}

	/** Stops a node like a power failure. A pending write is lost. */
	public void crash(NodeId node) {
		node(node).crash(false);
	}

	/** Stops a node like a power failure. A pending write is completed. */
	public void crashAfterWriting(NodeId node) {
		node(node).crash(true);
	}

	/**
	 * Stops a node and deletes its storage. Does nothing if the other nodes need the
	 * storage, as decided entries could be lost.
	 * @return whether the storage was deleted
	 */
	public boolean loseStorage(NodeId pid) {
		SimulatedNode node = node(pid);
		if (!this.invariants.forget(node)) {
			return false;
		}
		this.observers.asked(node, "lose the storage");
		node.crash(false);
		loseDisk(node);
		return true;
	}

	private void loseDisk(SimulatedNode node) {
		node.storage().lose();
		this.network.loseDisk(node.pid());
	}

	/**
	 * Starts a node in the next configuration, if there is one. An operator who does not
	 * wait for other nodes can do this as soon as a single node knows the configuration.
	 * @param anew whether the node gets an empty disk, which requires that another node
	 * knows the configuration
	 */
	public void goOn(NodeId pid, boolean anew) {
		SimulatedNode node = node(pid);
		ClusterConfig next = this.invariants.following(node, anew);
		if (next == null) {
			return;
		}
		this.observers.asked(node, "continue in" + next + (anew ? " with an empty disk" : ""));
		if (anew) {
			node.crash(false);
			emptyDisk(node);
		}
		restartIn(pid, next);
	}

	/**
	 * Replaces the disk of a node that refuses to start because it does not know how the
	 * previous configuration ended. This is what its error message recommends.
	 */
	public void beginAnew(NodeId pid) {
		SimulatedNode node = node(pid);
		this.observers.asked(node, "begin with an empty disk");
		emptyDisk(node);
		restart(pid);
	}

	private void emptyDisk(SimulatedNode node) {
		this.invariants.replace(node);
		loseDisk(node);
	}

	/** Starts a node in any configuration, as an operator might by mistake. */
	public void restartIn(NodeId pid, ClusterConfig configuration) {
		crash(pid);
		node(pid).goOnIn(configuration);
		restart(pid);
	}

	/** Starts a stopped node with the data on its disk. */
	public void restart(NodeId node) {
		node(node).start();
	}

	/** Pauses a node. Messages that arrive have to wait. */
	public void pause(NodeId node) {
		node(node).pause();
	}

	/** Resumes a paused node. */
	public void resume(NodeId node) {
		node(node).resume();
	}

	/**
	 * Makes a node's snapshotter throw an exception once, after the given number of
	 * calls.
	 */
	public void failSnapshotter(NodeId node, int calls) {
		this.folds.failAfter(node, calls);
	}

}
