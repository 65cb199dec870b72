package io.omnipaxos.benchmarks.work;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkRunner;

/** Three nodes in this process, with their logs in files, that run works. */
final class WorkNodes {

	static final int COUNT = 3;

	private final List<OmniPaxosNode> nodes = new ArrayList<>();

	private final List<WorkRunner> runners = new ArrayList<>();

	private final List<Replicated<Counter>> counters = new ArrayList<>();

	WorkNodes(Path directory) {
		LocalNetwork network = new LocalNetwork();
		for (long pid = 1; pid <= COUNT; pid++) {
			NodeId self = new NodeId(pid);
			OmniPaxosNode node = OmniPaxosNode
				.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(self)))
				.storage(new FileStorageFactory(directory.resolve("node-" + pid), "work", self))
				.transport(network.transport())
				.log(Counter.TYPE.log())
				.log(ClusterLocks.log())
				.log(WorkRunner.log())
				.build();
			WorkRunner runner = new WorkRunner(node, ClusterLocks.on(node));
			runner.add(new Jobs(this.nodes.size()));
			this.nodes.add(node);
			this.runners.add(runner);
			this.counters.add(Counter.TYPE.on(node));
			node.start();
			runner.start();
		}
	}

	DurableWork work(int node) {
		return this.runners.get(node).work();
	}

	Replicated<Counter> counter(int node) {
		return this.counters.get(node);
	}

	/** Stops a node as a crash does: the others find that it refuses connections. */
	void crash(int node) {
		this.nodes.get(node).stop(Duration.ZERO);
	}

}
