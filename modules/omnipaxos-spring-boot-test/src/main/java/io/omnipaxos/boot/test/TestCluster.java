package io.omnipaxos.boot.test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateStatus;
import io.omnipaxos.spring.internal.tables.NodeTables;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * The nodes of an application in one JVM. A test can cut their links, kill them, and
 * restart them. For one thread.
 *
 * @since 0.1.0
 */
public final class TestCluster implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final int SEEN_SECONDS = 5;

	private final LocalNetwork network = new LocalNetwork();

	private final Map<Long, TestNode> nodes = new TreeMap<>();

	private final Set<Long> isolated = new HashSet<>();

	private volatile Duration ahead = Duration.ZERO;

	private TestCluster(int size, List<Class<?>> classes, List<String> properties, boolean web) {
		List<Long> pids = LongStream.rangeClosed(1, size).boxed().toList();
		pids.forEach((pid) -> this.nodes.put(pid,
				new TestNode(pid, pids, this.network, this::now, classes, properties, web)));
	}

	/**
	 * Starts a cluster; for tests that don't use {@link OmniPaxosTest @OmniPaxosTest}.
	 * Waits up to 30 seconds until it has begun, which a new cluster only does with all
	 * of its nodes.
	 * @param nodes number of nodes
	 * @param classes configuration classes of the application
	 * @param properties properties of every node
	 * @param web whether each node has a web server
	 * @return cluster, which has to be closed
	 */
	public static TestCluster start(int nodes, List<Class<?>> classes, List<String> properties, boolean web) {
		TestCluster cluster = new TestCluster(nodes, classes, properties, web);
		try {
			cluster.startAll();
			cluster.awaitBeginning();
		}
		catch (RuntimeException | Error ex) {
			cluster.close();
			throw ex;
		}
		return cluster;
	}

	/**
	 * They start together, because an application may wait for its cluster while it
	 * starts.
	 */
	private void startAll() {
		List<CompletableFuture<Void>> started = new ArrayList<>();
		for (TestNode node : this.nodes.values()) {
			if (!node.isRunning()) {
				started.add(node.start());
			}
		}
		CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new)).join();
	}

	/** Does not fail, as a test may be about a cluster that can't begin. */
	private void awaitBeginning() {
		long end = System.nanoTime() + PATIENCE.toNanos();
		Awaitility.await()
			.forever()
			.pollInSameThread()
			.pollInterval(Duration.ofMillis(20))
			.until(() -> hasBegun() || System.nanoTime() - end >= 0);
	}

	/** Logs that only some nodes have don't count. */
	private boolean hasBegun() {
		return running().stream()
			.flatMap((pid) -> bean(pid, OmniPaxosNode.class).logs().stream())
			.collect(Collectors.groupingBy(ReplicatedLog::name))
			.values()
			.stream()
			.filter((copies) -> copies.size() == this.nodes.size())
			.flatMap(List::stream)
			.allMatch((log) -> log.status().acceptedRound().n() > 0);
	}

	/** Returns the pids of the running nodes. */
	public SortedSet<Long> running() {
		return this.nodes.entrySet()
			.stream()
			.filter((node) -> node.getValue().isRunning())
			.map(Map.Entry::getKey)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** Returns a bean of a node. */
	public <T> T bean(long pid, Class<T> type) {
		return context(pid).getBean(type);
	}

	/** Returns a replicated state of a node, by the class of the state. */
	@SuppressWarnings("unchecked")
	public <S> Replicated<S> replicated(long pid, Class<S> state) {
		return (Replicated<S>) bean(pid, Replicated.class, state);
	}

	/** Returns a log of a node, by the type of its entries. */
	@SuppressWarnings("unchecked")
	public <T> ReplicatedLog<T> log(long pid, Class<T> entries) {
		return (ReplicatedLog<T>) bean(pid, ReplicatedLog.class, entries);
	}

	private Object bean(long pid, Class<?> type, Class<?> generic) {
		return context(pid).getBeanProvider(ResolvableType.forClassWithGenerics(type, generic)).getObject();
	}

	/** Returns the application context of a node. */
	public ConfigurableApplicationContext context(long pid) {
		return node(pid).context();
	}

	private Instant now() {
		return Instant.now().plus(this.ahead);
	}

	/**
	 * Moves the time of the replicated states on all nodes: scheduled commands are
	 * applied as if this time had passed. First waits up to five seconds until all nodes
	 * with a majority have received the scheduled commands, because their delays start
	 * then. The delay of a workflow starts when its state is {@code WAITING}.
	 */
	public void pass(Duration time) {
		CompletableFuture<?>[] seen = running().stream()
			.filter((pid) -> !this.isolated.contains(pid))
			.flatMap((pid) -> Replicated.allOn(bean(pid, OmniPaxosNode.class)).stream())
			.map((state) -> state.read((any) -> true))
			.toArray(CompletableFuture<?>[]::new);
		CompletableFuture.allOf(seen)
			.exceptionally((failure) -> null)
			.completeOnTimeout(null, SEEN_SECONDS, TimeUnit.SECONDS)
			.join();
		this.ahead = this.ahead.plus(time);
	}

	/** Cuts all links of a node, which keeps running. */
	public void isolate(long pid) {
		node(pid);
		this.isolated.add(pid);
		this.network.isolate(new NodeId(pid));
	}

	/** Restores all links. */
	public void heal() {
		this.isolated.clear();
		this.network.healAll();
	}

	/**
	 * Stops a node without notifying the others, as if its process had been killed. Its
	 * storage is kept.
	 */
	public void kill(long pid) {
		TestNode node = node(pid);
		this.network.isolate(new NodeId(pid));
		node.kill();
		this.network.healAll();
		this.isolated.forEach((other) -> this.network.isolate(new NodeId(other)));
	}

	/** Restarts a node with its storage. Kills it first if it is running. */
	public void restart(long pid) {
		if (node(pid).isRunning()) {
			kill(pid);
		}
		node(pid).start().join();
	}

	/**
	 * Waits until all nodes that run and are not isolated have applied the same commands,
	 * and checks that their states are equal. Requires that no new commands are submitted
	 * meanwhile.
	 * @throws AssertionError if their states differ, or they have not applied the same
	 * commands within 30 seconds
	 */
	public void awaitSame() {
		awaitSame(PATIENCE);
	}

	void awaitSame(Duration patience) {
		List<Long> reachable = reachable();
		try {
			Awaitility.await()
				.atMost(patience)
				.pollInterval(Duration.ofMillis(20))
				.until(() -> reachable.stream().map(this::progress).distinct().count() == 1);
		}
		catch (ConditionTimeoutException ex) {
			String nodes = reachable.stream().map(this::describe).collect(Collectors.joining(System.lineSeparator()));
			throw new AssertionError("After %s seconds, the nodes have not applied the same commands:%n%s"
				.formatted(patience.toSeconds(), nodes), ex);
		}
		Set<Map<String, Long>> held = reachable.stream().map(this::digests).collect(Collectors.toSet());
		if (held.size() > 1) {
			throw new AssertionError("The nodes have applied the same commands, and hold different states: "
					+ reachable.stream().collect(Collectors.toMap((pid) -> pid, this::digests))
					+ ". A command is not deterministic, or depends on more than the state");
		}
	}

	/**
	 * Checks that the {@code tables} which projections name only depend on the log.
	 * Compares them on all nodes that run and are not isolated, builds them again on the
	 * first of these, and compares that result too. Requires that nothing is written
	 * meanwhile.
	 * @throws AssertionError if a table differs or can't be built again, or if no
	 * projection names a table
	 */
	public void assertTablesRebuild() {
		awaitSame();
		SortedMap<Long, NodeTables> tables = new TreeMap<>();
		reachable().forEach((pid) -> tables.put(pid, bean(pid, NodeTables.class)));
		new TableAssertion(tables, PATIENCE).check();
	}

	private List<Long> reachable() {
		return running().stream().filter((pid) -> !this.isolated.contains(pid)).toList();
	}

	/** Returns the progress of each log and its state. */
	private Map<String, Long> progress(long pid) {
		Map<String, Long> progress = new TreeMap<>();
		for (ReplicatedLog<?> log : bean(pid, OmniPaxosNode.class).logs()) {
			progress.put(log.name(), log.indexes().decided());
		}
		states(pid).forEach((state) -> {
			long decided = Objects.requireNonNull(progress.get(state.log().name()));
			long applied = state.status().applied();
			progress.put(state.log().name() + " (applied)", (applied == decided) ? decided : -pid);
		});
		return progress;
	}

	/** Describes the progress of a node, and the problems of its states. */
	private String describe(long pid) {
		Map<String, String> logs = new TreeMap<>();
		for (ReplicatedLog<?> log : bean(pid, OmniPaxosNode.class).logs()) {
			logs.put(log.name(), "%s decided".formatted(log.indexes().decided()));
		}
		for (Replicated<?> state : states(pid)) {
			StateStatus status = state.status();
			String problem = (status.problem() != null) ? " (%s)".formatted(status.problem()) : "";
			logs.merge(state.log().name(), ", %s applied%s".formatted(status.applied(), problem), String::concat);
		}
		return "node %s: %s".formatted(pid, logs);
	}

	/** Excludes states whose store has no digests. */
	private Map<String, Long> digests(long pid) {
		Map<String, Long> digests = new TreeMap<>();
		for (Replicated<?> state : states(pid)) {
			try {
				digests.put(state.log().name(), state.digest().join());
			}
			catch (CompletionException ex) {
				if (!(ex.getCause() instanceof UnsupportedOperationException)) {
					throw ex;
				}
			}
		}
		return digests;
	}

	@SuppressWarnings("rawtypes")
	private List<Replicated<?>> states(long pid) {
		List<Replicated<?>> states = new ArrayList<>();
		for (Replicated state : context(pid).getBeansOfType(Replicated.class).values()) {
			states.add(state);
		}
		return states;
	}

	private TestNode node(long pid) {
		TestNode node = this.nodes.get(pid);
		if (node == null) {
			throw new IllegalArgumentException("There is no node %s, but %s".formatted(pid, this.nodes.keySet()));
		}
		return node;
	}

	/** Restores the state before a test, except for the nodes' data. */
	void restore() {
		heal();
		startAll();
	}

	/** Ends all nodes. */
	@Override
	public void close() {
		this.nodes.values().forEach(TestNode::close);
	}

}
