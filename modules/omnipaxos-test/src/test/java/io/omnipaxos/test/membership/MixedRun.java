package io.omnipaxos.test.membership;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import org.jspecify.annotations.Nullable;

/**
 * A history of a log whose members change in both ways: without a restart, and through
 * the end of a configuration, after which the nodes are started in the next one.
 */
final class MixedRun {

	private static final int PIDS = 6;

	private static final int PATIENCE = 3000;

	private final Random random;

	private final DecidedLog log;

	private final MovingCluster cluster;

	/** Present settings of the nodes. */
	private ClusterConfig settings = ClusterConfig.of(1, 1, 2, 3);

	private final Set<Integer> wanted = new TreeSet<>(List.of(1, 2, 3));

	private int texts;

	private int changes;

	MixedRun(long seed) {
		this.random = new Random(seed);
		this.log = new DecidedLog(this.settings);
		this.cluster = new MovingCluster(this.random, this.log, true);
	}

	/**
	 * Runs the history, and returns the number of changes.
	 * @throws AssertionError if nodes differ, or one is not served in the end
	 */
	int run() {
		startAll();
		for (int phase = 3 + this.random.nextInt(6); phase > 0; phase--) {
			pass(20 + this.random.nextInt(100));
			if (!restartIfEnded()) {
				change();
			}
		}
		pass(100);
		restartIfEnded();
		this.cluster.calmDown();
		startAll();
		this.cluster.pass(600);
		if (restartIfEnded()) {
			this.cluster.pass(600);
		}
		List<NodeId> nodes = this.log.latest().nodes();
		nodes.forEach((node) -> this.cluster.tell(pid(node), (core) -> core.append(Payload.ofText("last"))));
		this.cluster.pass(600);
		DecidedLog.check(this.log.count("last") == nodes.size(), "not all of %s are served: %s", nodes, this.cluster);
		return this.changes;
	}

	private static int pid(NodeId node) {
		return (int) node.value();
	}

	private void pass(int ticks) {
		for (int i = 0; i < ticks; i++) {
			if (this.random.nextInt(10) == 0) {
				startAll();
			}
			int pid = 1 + this.random.nextInt(PIDS);
			if (this.cluster.runs(pid)) {
				use(pid);
			}
			this.cluster.tick();
		}
	}

	private void use(int pid) {
		switch (this.random.nextInt(60)) {
			case 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14 ->
				this.cluster.tell(pid, (core) -> core.append(Payload.ofText("entry " + this.texts++)));
			case 15, 16, 17, 18, 19 -> this.cluster.tell(pid, (core) -> core.snapshot(null, true));
			case 20, 21, 22, 23, 24 -> this.cluster.askBarrier(pid);
			case 25 -> this.cluster.stop(pid);
			default -> {
			}
		}
	}

	private void startAll() {
		for (int pid : this.wanted) {
			if (!this.cluster.runs(pid)) {
				DecidedLog.check(this.cluster.start(pid, this.settings), "n%d does not start with %s, after %s", pid,
						this.settings, this.log.latest());
			}
		}
	}

	/**
	 * Restarts the nodes like an operator, who waits until all remaining nodes report
	 * that they are stopped.
	 */
	private boolean restartIfEnded() {
		ClusterConfig next = next();
		if (next == null) {
			return false;
		}
		List<ClusterConfig> all = this.log.configurations();
		List<Integer> staying = all.get(Math.max(0, all.size() - 2))
			.nodes()
			.stream()
			.filter(next.nodes()::contains)
			.map(MixedRun::pid)
			.toList();
		for (int i = 0; !staying.stream().allMatch(this::isStopped); i++) {
			DecidedLog.check(i < PATIENCE, "not all stop for %s: %s", next, this.cluster);
			startAll();
			this.cluster.tick();
		}
		this.changes++;
		this.settings = next;
		for (int pid = 1; pid <= PIDS; pid++) {
			this.cluster.stop(pid);
		}
		this.wanted.clear();
		next.nodes().forEach((node) -> this.wanted.add(pid(node)));
		startAll();
		return true;
	}

	private boolean isStopped(int pid) {
		return this.cluster.runs(pid) && this.cluster.core(pid).status().isStopped();
	}

	private @Nullable ClusterConfig next() {
		for (int pid = 1; pid <= PIDS; pid++) {
			if (isStopped(pid)) {
				return this.cluster.core(pid).status().next();
			}
		}
		return null;
	}

	private void change() {
		int pid = this.wanted.stream().skip(this.random.nextInt(this.wanted.size())).findFirst().orElseThrow();
		if (!this.cluster.runs(pid)) {
			return;
		}
		ClusterConfig present = this.cluster.core(pid).status().configuration();
		ClusterConfig next = other(present);
		if (this.random.nextBoolean()) {
			changeMembers(pid, present, next);
		}
		else {
			this.cluster.tell(pid, (core) -> core.reconfigure(next, Payload.EMPTY));
		}
	}

	private ClusterConfig other(ClusterConfig present) {
		Set<Integer> nodes = new TreeSet<>();
		present.nodes().forEach((node) -> nodes.add(pid(node)));
		if (this.random.nextInt(3) > 0) {
			nodes.add(1 + this.random.nextInt(PIDS));
		}
		if (nodes.size() > 2 && this.random.nextInt(3) > 0) {
			nodes.remove(nodes.stream().skip(this.random.nextInt(nodes.size())).findFirst().orElseThrow());
		}
		return new ClusterConfig(present.configurationId() + 1, nodes.stream().map((pid) -> new NodeId(pid)).toList(),
				null);
	}

	/** The new nodes are started before, and follow the log. */
	private void changeMembers(int pid, ClusterConfig present, ClusterConfig next) {
		next.nodes().forEach((node) -> this.wanted.add(pid(node)));
		startAll();
		pass(50);
		if (this.cluster.runs(pid) && this.cluster.core(pid).status().configuration().isSameAs(present)) {
			Map<NodeId, String> disks = new HashMap<>();
			next.nodes().forEach((node) -> disks.put(node, this.cluster.diskOf(pid(node))));
			this.changes++;
			this.cluster.tell(pid, (core) -> this.log
				.mayFollow(core.changeMembers(new Membership(next, disks, Map.of(), true), Payload.EMPTY), present));
		}
	}

}
