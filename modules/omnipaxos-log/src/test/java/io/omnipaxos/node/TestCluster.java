package io.omnipaxos.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Complete nodes in one process, with storages that survive their restarts. */
public final class TestCluster implements AutoCloseable {

	public static final EntryType<String> TEXTS = EntryType.of(String.class).named("texts");

	private final LocalNetwork network = new LocalNetwork();

	private final ClusterConfig config;

	private final Map<NodeId, StorageFactory> storages = new LinkedHashMap<>();

	private final Map<NodeId, OmniPaxosNode> nodes = new LinkedHashMap<>();

	private EntryType<String> type = TEXTS;

	private UnaryOperator<ServerConfig> settings = UnaryOperator.identity();

	private Consumer<OmniPaxosNode> preparation = (node) -> {
	};

	private NodeListener listener = new NodeListener() {
	};

	private UnaryOperator<OmniPaxosNode.Builder> builder = UnaryOperator.identity();

	private UnaryOperator<Transport> transports = UnaryOperator.identity();

	private @Nullable SteadyTicks ticks;

	private TestCluster(int size) {
		this.config = ClusterConfig.of(1, LongStream.rangeClosed(1, size).toArray());
		this.config.nodes().forEach((pid) -> this.storages.put(pid, new MemoryStorageFactory("data-" + pid, 0)));
	}

	public static TestCluster of(int size) {
		return new TestCluster(size);
	}

	/** Returns a cluster whose leader only changes if the test gives it a reason. */
	public static TestCluster steady(int size) {
		TestCluster cluster = new TestCluster(size);
		cluster.ticks = new SteadyTicks();
		return cluster;
	}

	public TestCluster with(EntryType<String> other) {
		this.type = other;
		return this;
	}

	public TestCluster with(UnaryOperator<ServerConfig> other) {
		this.settings = other;
		return this;
	}

	public TestCluster with(NodeListener other) {
		this.listener = other;
		return this;
	}

	/** Adds options to the builders of all nodes. */
	public TestCluster building(UnaryOperator<OmniPaxosNode.Builder> more) {
		this.builder = more;
		return this;
	}

	/** Wraps the transports of the nodes that start from now on. */
	public TestCluster decorating(UnaryOperator<Transport> decorator) {
		this.transports = decorator;
		return this;
	}

	public TestCluster with(NodeId pid, StorageFactory storage) {
		this.storages.put(pid, storage);
		return this;
	}

	/** Gets each node before its start. */
	public TestCluster preparing(Consumer<OmniPaxosNode> more) {
		this.preparation = more;
		return this;
	}

	public TestCluster start() {
		this.config.nodes().forEach(this::start);
		return this;
	}

	public OmniPaxosNode start(NodeId pid) {
		OmniPaxosNode node = build(pid);
		this.nodes.put(pid, node);
		this.preparation.accept(node);
		node.start();
		return started(node);
	}

	/** Starts a node as one that finds its cluster, unless its storage names one. */
	public OmniPaxosNode start(NodeId pid, ClusterConfig found) {
		OmniPaxosNode node = build(pid);
		Map<NodeId, String> others = new LinkedHashMap<>();
		this.nodes.keySet().forEach((other) -> others.put(other, ""));
		this.nodes.put(pid, node);
		node.start(node.storedConfiguration().orElse(found), others);
		return started(node);
	}

	private OmniPaxosNode started(OmniPaxosNode node) {
		if (this.ticks != null) {
			this.ticks.add(node);
		}
		return node;
	}

	/** Returns the configuration with which all nodes are started. */
	public ClusterConfig config() {
		return this.config;
	}

	public OmniPaxosNode build(NodeId pid) {
		ServerConfig server = this.settings.apply(Timings.server(pid));
		OmniPaxosNode.Builder node = this.builder.apply(OmniPaxosNode.builder(new OmniPaxosConfig(this.config, server)))
			.storage(this.storages.computeIfAbsent(pid, (unknown) -> new MemoryStorageFactory("data-" + pid, 0)))
			.transport(this.transports.apply(this.network.transport()))
			.tickInterval(Timings.TICK)
			.listener(this.listener)
			.log(this.type);
		return ((this.ticks != null) ? this.ticks.configure(node) : node).build();
	}

	/** Stops a node without a handover. */
	public void kill(NodeId pid) {
		this.network.isolate(pid);
		this.nodes.get(pid).stop(Duration.ZERO);
		this.network.healAll();
	}

	public OmniPaxosNode node(NodeId pid) {
		return this.nodes.get(pid);
	}

	public ReplicatedLog<String> log(NodeId pid) {
		return node(pid).log(this.type);
	}

	public List<ReplicatedLog<String>> logs() {
		List<ReplicatedLog<String>> logs = new ArrayList<>();
		this.nodes.keySet().forEach((pid) -> logs.add(log(pid)));
		return logs;
	}

	public LocalNetwork network() {
		return this.network;
	}

	/**
	 * Waits for a leader that all of the nodes know, and that is one of them. They have
	 * also adopted a log: until then, a new cluster can't do without any node.
	 */
	public NodeId leaderAmong(List<NodeId> some) {
		Awaitility.await()
			.until(() -> some.stream().noneMatch((pid) -> log(pid).status().acceptedRound().equals(Ballot.NONE)));
		return Awaitility.await()
			.until(() -> some.stream().map((pid) -> log(pid).leader().orElse(NodeId.NONE)).distinct().toList(),
					(leaders) -> leaders.size() == 1 && some.contains(leaders.get(0)))
			.get(0);
	}

	/**
	 * Waits until a log has adopted that of a leader. Before that, a change of the
	 * members takes further configurations.
	 */
	static void awaitBegun(ReplicatedLog<?> log) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(5))
			.until(() -> !log.status().acceptedRound().equals(Ballot.NONE));
	}

	public NodeId leader() {
		return leaderAmong(List.copyOf(this.nodes.keySet()));
	}

	public NodeId follower() {
		NodeId leader = leader();
		return this.config.nodes().stream().filter((pid) -> !pid.equals(leader)).findFirst().orElseThrow();
	}

	public List<NodeId> allBut(NodeId pid) {
		return this.config.peersOf(pid);
	}

	/** Returns the result of a future that has to complete. */
	public static <V> V resultOf(Future<V> future) {
		try {
			return future.get(Patience.SECONDS, TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new AssertionError("The future does not complete well", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new AssertionError("Interrupted", ex);
		}
	}

	@Override
	public void close() {
		this.nodes.values().forEach((node) -> node.stop(Duration.ZERO));
		if (this.ticks != null) {
			this.ticks.shutdown();
		}
	}

}
