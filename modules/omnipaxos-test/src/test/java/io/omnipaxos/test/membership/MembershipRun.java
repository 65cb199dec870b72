package io.omnipaxos.test.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;

/**
 * A random history of a log whose members change. Operators follow the documentation, but
 * in any order: they start nodes at any time, in any configuration that a stop-sign has
 * named, and occasionally in one that does not exist. At the end, all nodes of the latest
 * configuration are running and connected, and have to decide an entry.
 */
final class MembershipRun {

	private static final int PIDS = 7;

	/** Ticks in which a cluster without faults decides appended entries. */
	private static final int PATIENCE = 400;

	private final Random random;

	private final DecidedLog log;

	private final MovingCluster cluster;

	/**
	 * Latest configuration in which each pid was started, and in which it must not get a
	 * new disk.
	 */
	private final Map<Integer, Integer> startedIn = new HashMap<>();

	/**
	 * Configuration in which each node got its latest disk, and before which it must not
	 * return.
	 */
	private final Map<Integer, Integer> newIn = new HashMap<>();

	/** Latest configuration in which no more disks may be lost. */
	private int lostIn;

	/** Configuration for which the log of another cluster has ended, too. */
	private int endedElsewhere;

	private int texts;

	MembershipRun(long seed) {
		this.random = new Random(seed);
		this.log = new DecidedLog(draw(1, 1, List.of()));
		this.cluster = new MovingCluster(this.random, this.log);
	}

	DecidedLog run() {
		startAll(this.log.latest());
		for (int episode = 5 + this.random.nextInt(20); episode > 0; episode--) {
			Set<Integer> side = (this.random.nextInt(5) < 2) ? someOf(pids()) : Set.of();
			this.cluster.links((from, to) -> side.contains(from) == side.contains(to));
			for (int tick = this.random.nextInt(150); tick > 0; tick--) {
				if (this.random.nextInt(8) == 0) {
					act(1 + this.random.nextInt(PIDS));
				}
				this.cluster.tick();
			}
		}
		this.cluster.calmDown();
		settleDown();
		return this.log;
	}

	private static List<Integer> pids() {
		return IntStream.rangeClosed(1, PIDS).boxed().toList();
	}

	private Set<Integer> someOf(List<Integer> all) {
		return all.stream().filter((pid) -> this.random.nextInt(5) < 2).collect(Collectors.toSet());
	}

	/**
	 * Returns a configuration with the given node that usually keeps most members.
	 */
	private ClusterConfig draw(int id, int member, List<NodeId> before) {
		Set<Integer> members = new TreeSet<>(Set.of(member));
		int size = 1 + this.random.nextInt(5);
		if (this.random.nextInt(4) > 0) {
			before.stream().limit(size - 1).forEach((node) -> members.add((int) node.value()));
		}
		while (members.size() < size) {
			members.add(1 + this.random.nextInt(PIDS));
		}
		return MovingCluster.configuration(id, members, this.random);
	}

	private void act(int pid) {
		ClusterConfig latest = this.log.latest();
		switch (this.random.nextInt(23)) {
			case 0 -> this.cluster.stop(pid);
			case 1 -> startSomewhere(pid);
			case 2, 3 -> toOneOf(latest, (node, any) -> true, this::join);
			case 4 -> toSome(latest, this::join);
			case 5 -> toSome(draw(latest.configurationId() + 1, pid, latest.nodes()), this::start);
			case 6, 7 -> endConfiguration(pid);
			case 8 -> this.cluster.tell(pid, (core) -> core.snapshot(null, this.random.nextBoolean()));
			case 9 -> this.cluster.tell(pid, OmniPaxos::tryBecomeLeader);
			case 10 -> this.cluster.askBarrier(pid);
			case 11 -> toOneOf(latest, this::mayComeAnew, this::renewDisk);
			case 12 -> toOneOf(latest, this::mayBeLost, this::loseDisk);
			case 13 -> toOneOf(latest, this::mayComeAnew, this::bringForeignDisk);
			default -> append(pid, "entry " + this.texts++);
		}
	}

	private void append(int pid, String text) {
		this.cluster.tell(pid, (core) -> core.append(Payload.ofText(text)));
	}

	private void endConfiguration(int pid) {
		if (this.cluster.runs(pid)) {
			ClusterConfig ending = this.cluster.configurationOf(pid);
			ClusterConfig next = draw(ending.configurationId() + 1, pid, ending.nodes());
			boolean thinksBetterOfIt = this.random.nextInt(4) == 0;
			this.cluster.tell(pid, (core) -> {
				ProposalId stopSign = core.reconfigure(next, Payload.EMPTY);
				if (thinksBetterOfIt) {
					core.withdraw(stopSign);
				}
			});
		}
	}

	/**
	 * Applies an event to a random node of the latest configuration that meets a
	 * condition.
	 */
	private void toOneOf(ClusterConfig latest, BiPredicate<Integer, ClusterConfig> may,
			BiConsumer<Integer, ClusterConfig> happens) {
		List<Integer> able = latest.nodes()
			.stream()
			.map((node) -> (int) node.value())
			.filter((pid) -> may.test(pid, latest))
			.toList();
		if (!able.isEmpty()) {
			happens.accept(able.get(this.random.nextInt(able.size())), latest);
		}
	}

	/**
	 * Applies an event to some nodes, because not all are started at once, and some only
	 * get other settings.
	 */
	private void toSome(ClusterConfig configuration, BiConsumer<Integer, ClusterConfig> happens) {
		configuration.nodes()
			.stream()
			.filter((node) -> this.random.nextInt(3) > 0)
			.forEach((node) -> happens.accept((int) node.value(), configuration));
	}

	/** Starts a new node, which may have a disk with old data. */
	private void join(int pid, ClusterConfig latest) {
		if (mayComeAnew(pid, latest) && this.random.nextInt(3) == 0) {
			bringForeignDisk(pid, latest);
		}
		else {
			start(pid, latest);
		}
	}

	private void renewDisk(int pid, ClusterConfig latest) {
		this.cluster.replaceDisk(pid, 1000L * ++this.texts);
		this.newIn.put(pid, latest.configurationId());
		start(pid, latest);
	}

	/**
	 * Whether a node may join with a new disk: its pid was never started in that
	 * configuration, and another node has started there.
	 */
	private boolean mayComeAnew(int pid, ClusterConfig latest) {
		boolean known = latest.peersOf(new NodeId(pid)).stream().anyMatch((node) -> isInStep(node, latest));
		boolean isNew = this.startedIn.getOrDefault(pid, 0) < latest.configurationId();
		return known && isNew && !this.log.isNamed(new NodeId(pid)) && this.endedElsewhere < latest.configurationId();
	}

	/**
	 * Whether a disk may be lost: the stop-sign names it, and the other nodes do not need
	 * it.
	 */
	private boolean mayBeLost(int pid, ClusterConfig latest) {
		boolean spared = latest.peersOf(new NodeId(pid)).size() >= latest.prepareQuorum()
				&& latest.peersOf(new NodeId(pid)).stream().anyMatch(this.cluster::knowsLatest);
		return spared && this.log.isNamed(new NodeId(pid)) && this.lostIn < latest.configurationId();
	}

	/** Deletes a disk. The node may then only be connected to nodes that join late. */
	private void loseDisk(int pid, ClusterConfig latest) {
		this.lostIn = latest.configurationId();
		if (this.random.nextBoolean()) {
			List<NodeId> inStep = latest.nodes().stream().filter((node) -> isInStep(node, latest)).toList();
			inStep.forEach((node) -> this.cluster.stop((int) node.value()));
			latest.nodes()
				.stream()
				.filter((node) -> !inStep.contains(node))
				.forEach((node) -> start((int) node.value(), latest));
		}
		renewDisk(pid, latest);
	}

	/** Gives a node a disk of another cluster by mistake. */
	private void bringForeignDisk(int pid, ClusterConfig latest) {
		this.cluster.bringForeignDisk(pid, latest, mayHaveEnded(pid, latest));
		this.newIn.put(pid, latest.configurationId());
		this.cluster.start(pid, latest);
	}

	private boolean isInStep(NodeId node, ClusterConfig configuration) {
		return this.cluster.isInStep((int) node.value(), configuration);
	}

	/**
	 * Whether the other log may have ended with the same next nodes as this one. Then, if
	 * nodes without either log could continue alone, no node could decide which log is
	 * the right one, and an empty node would take the first one that it receives.
	 */
	private boolean mayHaveEnded(int pid, ClusterConfig latest) {
		List<NodeId> peers = latest.peersOf(new NodeId(pid));
		long knowing = peers.stream().filter((node) -> isInStep(node, latest)).count();
		boolean enough = latest.nodes().size() - knowing < latest.writeQuorum()
				&& peers.stream().noneMatch((node) -> this.cluster.isEmpty((int) node.value()));
		if (!enough || this.lostIn == latest.configurationId() || this.random.nextBoolean()) {
			return false;
		}
		this.lostIn = latest.configurationId();
		this.endedElsewhere = latest.configurationId();
		return true;
	}

	private boolean start(int pid, ClusterConfig configuration) {
		boolean may = mayBeIn(pid, configuration);
		if (may && this.cluster.hasForeignDisk(pid) && this.random.nextBoolean()) {
			// Its operator has followed the error message.
			this.cluster.replaceDisk(pid, 1000L * ++this.texts);
		}
		if (may) {
			this.startedIn.merge(pid, configuration.configurationId(), Math::max);
		}
		return may && this.cluster.start(pid, configuration);
	}

	private boolean mayBeIn(int pid, ClusterConfig configuration) {
		return configuration.nodes().contains(new NodeId(pid))
				&& configuration.configurationId() >= this.newIn.getOrDefault(pid, 0);
	}

	private void startAll(ClusterConfig configuration) {
		configuration.nodes().forEach((node) -> start((int) node.value(), configuration));
	}

	/**
	 * Starts a node, as there must always be a configuration in which that is possible.
	 */
	private void startSomewhere(int pid) {
		List<ClusterConfig> possible = new ArrayList<>(this.log.configurations());
		possible.removeIf((configuration) -> !mayBeIn(pid, configuration));
		Collections.shuffle(possible, this.random);
		boolean started = possible.stream().anyMatch((configuration) -> start(pid, configuration));
		DecidedLog.check(started || possible.isEmpty() || this.cluster.hasForeignDisk(pid),
				"n%d can't be started in any of %s", pid, possible);
	}

	/**
	 * A pending stop-sign may still be decided, or no node may know for certain how the
	 * previous configuration ended. Then its nodes return to it, and find out.
	 */
	private void settleDown() {
		for (int attempt = 0; attempt < 8; attempt++) {
			ClusterConfig latest = this.log.latest();
			for (NodeId node : latest.nodes()) {
				int pid = (int) node.value();
				if (this.cluster.hasForeignDisk(pid)) {
					this.cluster.replaceDisk(pid, 1000L * ++this.texts);
				}
				DecidedLog.check(this.cluster.isIn(pid, latest) || start(pid, latest), "%s can't be started in %s",
						node, latest);
			}
			if (decides(latest, "last " + attempt)) {
				return;
			}
			if (latest == this.log.latest()) {
				boolean begun = latest.nodes().stream().anyMatch((node) -> isInStep(node, latest));
				DecidedLog.check(!begun, "%s has begun and decides nothing: %s", latest, this.cluster);
				List<ClusterConfig> all = this.log.configurations();
				startAll(all.get(all.size() - 2));
				pass();
			}
		}
		DecidedLog.check(false, "%s never begins: %s", this.log.latest(), this.cluster);
	}

	private boolean decides(ClusterConfig latest, String text) {
		pass();
		latest.nodes().forEach((node) -> append((int) node.value(), text));
		pass();
		long able = latest.nodes().stream().filter((node) -> !this.cluster.isReplaced((int) node.value())).count();
		return this.log.count(text) == able;
	}

	private void pass() {
		this.cluster.pass(PATIENCE);
	}

}
