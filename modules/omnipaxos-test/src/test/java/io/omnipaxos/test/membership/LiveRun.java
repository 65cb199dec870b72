package io.omnipaxos.test.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;

/**
 * A random history of a log whose members change without a restart. Any node may be asked
 * for changes at any time, even in several nodes at once: to replace one node, all nodes
 * or the leader, to reduce the cluster to a single node and back, to decide by other
 * quorums, and to give new disks to old pids. Nodes crash at every step, and restart with
 * their first settings. At the end, all nodes are running and connected, and each of them
 * has to work, whether it votes or not.
 */
final class LiveRun {

	private static final int PIDS = 7;

	/** Ticks in which a cluster without faults brings all nodes up to date. */
	private static final int PATIENCE = 600;

	private final Random random;

	private final DecidedLog log;

	private final MovingCluster cluster;

	private final ClusterConfig settings;

	/** Settings of the nodes, as long as they keep their disks. */
	private final Map<String, ClusterConfig> settingsOf = new HashMap<>();

	/** All proposed memberships, any of which may be that of the log, or become it. */
	private final List<Membership> proposed = new ArrayList<>();

	private int texts;

	LiveRun(long seed) {
		this.random = new Random(seed);
		this.settings = MovingCluster.configuration(1, draw(List.of()), this.random);
		this.log = new DecidedLog(this.settings);
		this.cluster = new MovingCluster(this.random, this.log, true);
		this.proposed.add(new Membership(this.settings, disksOf(this.settings)));
	}

	DecidedLog run() {
		this.settings.nodes().forEach((node) -> start((int) node.value()));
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
		Set<Integer> some = new HashSet<>(all);
		some.removeIf((pid) -> this.random.nextInt(5) > 1);
		return some;
	}

	/** Returns the pids of a configuration that usually keeps most members. */
	private Set<Integer> draw(List<NodeId> before) {
		Set<Integer> members = new TreeSet<>();
		int size = 1 + this.random.nextInt(5);
		if (this.random.nextInt(4) > 0) {
			before.stream().limit(size - this.random.nextInt(2)).forEach((node) -> members.add((int) node.value()));
		}
		while (members.size() < size) {
			members.add(1 + this.random.nextInt(PIDS));
		}
		return members;
	}

	private Map<NodeId, String> disksOf(ClusterConfig configuration) {
		Map<NodeId, String> disks = new HashMap<>();
		configuration.nodes().forEach((node) -> disks.put(node, this.cluster.diskOf((int) node.value())));
		return disks;
	}

	private void act(int pid) {
		switch (this.random.nextInt(20)) {
			case 0 -> this.cluster.stop(pid);
			case 1, 2, 3 -> start(pid);
			case 4, 5 -> change(pid);
			case 6 -> this.cluster.tell(pid, (core) -> core.snapshot(null, this.random.nextBoolean()));
			case 7 -> this.cluster.tell(pid, OmniPaxos::tryBecomeLeader);
			case 8, 9 -> this.cluster.askBarrier(pid);
			case 10 -> loseDisk(pid);
			default -> append(pid, "entry " + this.texts++);
		}
	}

	private void append(int pid, String text) {
		this.cluster.tell(pid, (core) -> core.append(Payload.ofText(text)));
	}

	private void change(int pid) {
		if (!this.cluster.runs(pid)) {
			return;
		}
		ClusterConfig present = this.cluster.core(pid).status().configuration();
		int id = present.configurationId() + 1 + this.random.nextInt(2);
		ClusterConfig next = MovingCluster.configuration(id, draw(present.nodes()), this.random);
		Map<NodeId, String> disks = disksOf(next);
		Map<NodeId, String> addresses = new HashMap<>();
		next.nodes().forEach((node) -> addresses.put(node, "address of " + node));
		Membership membership = new Membership(next, disks, addresses, true);
		this.cluster.tell(pid, (core) -> this.log.mayFollow(core.changeMembers(membership, Payload.EMPTY), present));
		this.proposed.add(membership);
	}

	/** Deletes a disk, unless one of the configurations needs it. */
	private void loseDisk(int pid) {
		NodeId node = new NodeId(pid);
		List<ClusterConfig> all = this.log.configurations();
		int before = all.get(Math.max(0, all.size() - 2)).configurationId();
		boolean spared = this.proposed.stream()
			.filter((membership) -> membership.configuration().configurationId() >= before)
			.allMatch((membership) -> canSpare(membership, node));
		if (spared) {
			this.cluster.replaceDisk(pid, 1000L * ++this.texts);
			start(pid);
		}
	}

	private boolean canSpare(Membership membership, NodeId node) {
		ClusterConfig configuration = membership.configuration();
		long intact = membership.storages()
			.entrySet()
			.stream()
			.filter((disk) -> !disk.getKey().equals(node)
					&& disk.getValue().equals(this.cluster.diskOf((int) disk.getKey().value())))
			.count();
		return !configuration.nodes().contains(node) || intact >= configuration.prepareQuorum();
	}

	/**
	 * Starts a node with the members at the time when it was added. The first
	 * configuration does not name any storages. There, a node that is late or has lost
	 * its disk depends on what the others report.
	 */
	private void start(int pid) {
		String disk = this.cluster.diskOf(pid);
		boolean first = this.proposed.get(0).storages().containsValue(disk);
		ClusterConfig began = this.settingsOf.computeIfAbsent(disk, (unknown) -> first ? this.settings
				: new ClusterConfig(1, this.log.latest().nodes(), this.log.latest().flexibleQuorum()));
		DecidedLog.check(this.cluster.start(pid, began), "n%d does not start with %s", pid, began);
		if (!first && this.cluster.runs(pid) && this.cluster.core(pid).status().configurationId() == 1) {
			this.cluster.tell(pid, OmniPaxos::becomeLearner);
		}
	}

	private void settleDown() {
		pids().stream().filter((pid) -> !this.cluster.runs(pid)).forEach(this::start);
		pass();
		boolean changed = this.log.configurations().size() > 1;
		DecidedLog.check(!changed || this.log.size() > this.log.begin(), "%s has not shown that it decides",
				this.log.latest());
		pids().forEach((pid) -> append(pid, "last"));
		pids().forEach(this.cluster::askBarrier);
		pass();
		DecidedLog.check(this.log.count("last") == PIDS, "not all nodes are served in %s: %s", this.log.latest(),
				this.cluster);
		for (int pid : pids()) {
			boolean current = this.cluster.core(pid).status().configuration().isSameAs(this.log.latest());
			boolean whole = this.cluster.core(pid).indexes().decided() == this.log.size();
			DecidedLog.check(current && whole && this.cluster.isServed(pid), "n%d is left behind in %s: %s", pid,
					this.log.latest(), this.cluster);
		}
		long changes = this.log.configurations().size() - 1L;
		DecidedLog.check(changes <= this.proposed.size(), "%d changes, and %d were proposed", changes,
				this.proposed.size());
	}

	private void pass() {
		this.cluster.pass(PATIENCE);
	}

}
