package io.omnipaxos.test.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

import io.omnipaxos.core.CompactionException;
import io.omnipaxos.core.Effects;
import io.omnipaxos.core.Limits;
import io.omnipaxos.core.LogSealedException;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageConfigurationException;
import io.omnipaxos.test.internal.simulation.WholeContentFolder;

/**
 * Replicas that may be in different configurations, with disks that survive restarts, and
 * links that lose, duplicate and reorder messages until the faults end. If the log does
 * not continue without a restart, nodes that were started with different members for the
 * same configuration do not communicate, like peer streams.
 */
final class MovingCluster {

	private static final double CRASHES = 0.002;

	/** Each message causes only a few others, and none in the end. */
	private static final int MOST_IN_A_TICK = 100_000;

	private static final Limits LOW = new Limits(1000, 100_000, 2000, 100, 400, 100);

	private final Random random;

	private final DecidedLog log;

	private final Map<Integer, Disk> disks = new TreeMap<>();

	private int disksMade;

	private final Map<Integer, Running> nodes = new TreeMap<>();

	private final List<Packet> net = new ArrayList<>();

	private BiPredicate<Integer, Integer> links = (from, to) -> true;

	private final boolean goesOn;

	private boolean calm;

	MovingCluster(Random random, DecidedLog log, boolean goesOn) {
		this.random = random;
		this.log = log;
		this.goesOn = goesOn;
	}

	/** Creates a cluster whose nodes have to be restarted for a new configuration. */
	MovingCluster(Random random, DecidedLog log) {
		this(random, log, false);
	}

	/** Returns a configuration that decides by majorities, or by other quorums. */
	static ClusterConfig configuration(int id, Set<Integer> members, Random random) {
		int nodes = members.size();
		int write = Math.min(nodes, 2) + ((nodes > 2) ? random.nextInt(nodes / 2) : 0);
		FlexibleQuorum quorums = new FlexibleQuorum(Math.max(write, nodes + 1 - write), write);
		return new ClusterConfig(id, members.stream().map(NodeId::new).toList(), random.nextBoolean() ? quorums : null);
	}

	/** Returns a running replica. */
	OmniPaxos core(int pid) {
		return running(pid).core();
	}

	/** Returns the identity of a node's disk. */
	String diskOf(int pid) {
		return disk(pid).id();
	}

	private Disk disk(int pid) {
		return this.disks.computeIfAbsent(pid, (unknown) -> Disk.empty(nextDisk(), 0));
	}

	/** Whether a node is running, and all its requests are complete. */
	boolean isServed(int pid) {
		return running(pid).core().status().pending() == 0 && running(pid).barriers().isEmpty();
	}

	/** Ends all faults. */
	void calmDown() {
		this.calm = true;
		links((from, to) -> true);
	}

	void links(BiPredicate<Integer, Integer> wanted) {
		this.links = wanted;
	}

	boolean isIn(int pid, ClusterConfig configuration) {
		Running node = this.nodes.get(pid);
		return node != null && node.configuration().isSameAs(configuration);
	}

	/**
	 * Whether a node has adopted a leader's log in its configuration, according to its
	 * disk.
	 */
	boolean isInStep(int pid, ClusterConfig configuration) {
		return isIn(pid, configuration)
				&& this.disks.get(pid).storage().load().acceptedRound().configurationId() == configuration
					.configurationId();
	}

	ClusterConfig configurationOf(int pid) {
		return running(pid).configuration();
	}

	private Running running(int pid) {
		Running node = this.nodes.get(pid);
		if (node == null) {
			throw new IllegalArgumentException("Node %d does not run".formatted(pid));
		}
		return node;
	}

	boolean runs(int pid) {
		return this.nodes.containsKey(pid);
	}

	void stop(int pid) {
		this.nodes.remove(pid);
	}

	/** Replaces the disk of a node by an empty one. */
	void replaceDisk(int pid, long lastSession) {
		stop(pid);
		this.disks.put(pid, Disk.empty(nextDisk(), lastSession));
	}

	/** Replaces the disk of a node by one with another log. */
	void bringForeignDisk(int pid, ClusterConfig latest, boolean ended) {
		stop(pid);
		this.disks.put(pid, Disk.foreign(nextDisk(), new NodeId(pid), latest, ended, this.random));
	}

	/** Replaces the disk of a node by one that was used in a test. */
	void bringTriedDisk(int pid, ClusterConfig settings) {
		stop(pid);
		this.disks.put(pid, Disk.tried(nextDisk(), new NodeId(pid), settings));
	}

	boolean hasForeignDisk(int pid) {
		Disk disk = this.disks.get(pid);
		return disk != null && disk.foreign();
	}

	/** Whether a node would have an empty log if it was started now. */
	boolean isEmpty(int pid) {
		return disk(pid).storage().load().acceptedIndex() == 0;
	}

	private String nextDisk() {
		return "disk " + this.disksMade++;
	}

	/**
	 * Whether a node's disk contains how the configuration before the latest one ended.
	 */
	boolean knowsLatest(NodeId node) {
		int pid = (int) node.value();
		return runs(pid) && !hasForeignDisk(pid)
				&& this.disks.get(pid).storage().load().decidedIndex() >= this.log.begin();
	}

	/** Whether a node has lost the disk that its configuration names. */
	boolean isReplaced(int pid) {
		return runs(pid) && running(pid).core().status().replaced();
	}

	/**
	 * Starts or restarts a node, and returns whether its log allows the configuration.
	 */
	boolean start(int pid, ClusterConfig configuration) {
		return start(pid, configuration, 1);
	}

	/** Starts a node with the configuration in which its log was created. */
	boolean start(int pid, ClusterConfig configuration, int begunIn) {
		stop(pid);
		Disk disk = disk(pid);
		if (!disk.foreign()) {
			this.log.mustCover(disk.storage());
		}
		ServerConfig server = ServerConfig.of(new NodeId(pid))
			.withElectionTickTimeout(5)
			.withResendMessageTickTimeout(10)
			.withFirstConfigurationId(begunIn)
			.withLimits(LOW);
		try {
			OmniPaxos core = new OmniPaxos(configuration, server, disk.storage(), disk.id(),
					new WholeContentFolder(pid));
			this.nodes.put(pid, new Running(core.status().configuration(), core, new ArrayList<>()));
		}
		catch (StorageConfigurationException ex) {
			return false;
		}
		settle(pid);
		return true;
	}

	/** Passes an input to a node if it is running. The node may refuse it. */
	void tell(int pid, Consumer<OmniPaxos> input) {
		Running node = this.nodes.get(pid);
		if (node == null) {
			return;
		}
		try {
			input.accept(node.core());
		}
		catch (LogSealedException | OverloadedException | CompactionException ex) {
			// A documented exception, after which nothing has changed.
		}
		boolean sharesTheNextWrite = !this.calm && this.random.nextInt(3) == 0;
		if (!sharesTheNextWrite) {
			settle(pid);
		}
	}

	void askBarrier(int pid) {
		tell(pid, (core) -> running(pid).barriers().add(new Barrier(core.readBarrier(), this.log.reported())));
	}

	private void settle(int pid) {
		Running node = running(pid);
		while (node.core().hasEffects()) {
			Effects effects = node.core().drain();
			effects.messages().forEach((message) -> send(node, message));
			effects.notices().forEach((notice) -> noticed(node, pid, notice));
			boolean crashes = !this.calm && this.random.nextDouble() < CRASHES;
			if (!effects.writes().isEmpty() && !(crashes && this.random.nextBoolean())) {
				this.disks.get(pid).storage().write(effects.writes());
			}
			if (crashes) {
				stop(pid);
				return;
			}
			node.core().written();
			effects.readings()
				.forEach((reading) -> reading.read(this.disks.get(pid).storage())
					.ifPresent((message) -> send(node, message)));
		}
	}

	private void noticed(Running node, int pid, Notice notice) {
		DecidedLog.check(!(hasForeignDisk(pid) && notice instanceof Notice.Decided), "n%d decides with another log: %s",
				pid, notice);
		this.log.noticed(notice);
		if (notice instanceof Notice.BarrierReached reached) {
			node.barriers().removeIf((barrier) -> {
				boolean is = barrier.id() <= reached.upTo();
				DecidedLog.check(!is || reached.index() >= barrier.least(), "%s is reached at %d", barrier,
						reached.index());
				return is;
			});
		}
	}

	private void send(Running from, Envelope message) {
		boolean linked = this.links.test((int) message.from().value(), (int) message.to().value());
		if (linked && (this.calm || this.random.nextInt(100) > 0)) {
			this.net.add(new Packet(from.configuration(), message));
		}
	}

	private void deliver() {
		int next = this.calm ? 0 : this.random.nextInt(Math.min(this.net.size(), 8));
		boolean comesAgain = !this.calm && this.random.nextInt(100) == 0;
		Packet packet = comesAgain ? this.net.get(next) : this.net.remove(next);
		int to = (int) packet.message().to().value();
		if (runs(to) && (this.goesOn || !contradicts(configurationOf(to), packet.configuration()))) {
			tell(to, (core) -> core.onMessage(packet.message()));
		}
	}

	private static boolean contradicts(ClusterConfig one, ClusterConfig other) {
		return one.configurationId() == other.configurationId() && !one.isSameAs(other);
	}

	/** Runs a tick on each node, and delivers the messages that arrive in it. */
	void tick() {
		for (int pid : List.copyOf(this.nodes.keySet())) {
			if (this.calm || this.random.nextInt(4) > 0) {
				tell(pid, OmniPaxos::tick);
			}
		}
		int arriving = this.calm ? MOST_IN_A_TICK : this.random.nextInt(60);
		for (int i = 0; i < arriving && !this.net.isEmpty(); i++) {
			deliver();
		}
		DecidedLog.check(!this.calm || this.net.isEmpty(), "nodes answer each other for ever: %s", this.net);
	}

	void pass(int ticks) {
		for (int i = 0; i < ticks; i++) {
			tick();
		}
	}

	@Override
	public String toString() {
		Map<Integer, String> all = new HashMap<>();
		this.nodes.forEach((pid, node) -> all.put(pid, node.configuration() + ": " + node.core().status()));
		return all.toString();
	}

	private record Running(ClusterConfig configuration, OmniPaxos core, List<Barrier> barriers) {
	}

	private record Packet(ClusterConfig configuration, Envelope message) {
	}

	/** A barrier, and the decided index that had been reported when it was requested. */
	private record Barrier(long id, long least) {
	}

}
