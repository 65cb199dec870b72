package io.omnipaxos.work;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.node.internal.shared.SharedTransport;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** Three nodes in this process, with a time that can be moved. */
public final class WorkCluster implements AutoCloseable {

	/** For tests that wait for its end. A busy machine may pause for a second. */
	static final Duration SHORT_LEASE = Duration.ofSeconds(2);

	/** Steps would be repeated if a lease ended in a pause. */
	private static final Duration LEASE = Duration.ofHours(1);

	private static final int NODES = 3;

	private final Duration lease;

	private final @Nullable Shared shared;

	private final LocalNetwork network = new LocalNetwork();

	private final List<MemoryStorageFactory> storages = new ArrayList<>();

	private final AtomicReferenceArray<OmniPaxosNode> nodes = new AtomicReferenceArray<>(NODES);

	private final AtomicReferenceArray<WorkRunner> runners = new AtomicReferenceArray<>(NODES);

	private final AtomicReferenceArray<ClusterLocks> locks = new AtomicReferenceArray<>(NODES);

	/** Nodes whose works can't be stored. */
	private final Set<Integer> broken = ConcurrentHashMap.newKeySet();

	private final Set<Set<NodeId>> rejected = ConcurrentHashMap.newKeySet();

	private final AtomicInteger rejections = new AtomicInteger();

	/** How far the clock of each node is ahead. */
	private final AtomicReferenceArray<Duration> ahead = new AtomicReferenceArray<>(NODES);

	/** Starts nodes that share their beans. */
	public WorkCluster(Object... beans) {
		this((node) -> List.of(beans));
	}

	/** Starts nodes with beans for each. */
	WorkCluster(IntFunction<List<Object>> beans) {
		this(beans, LEASE);
	}

	WorkCluster(IntFunction<List<Object>> beans, Duration lease) {
		this(beans, lease, null);
	}

	/** Starts nodes whose logs are in a database. The first one is the oldest worker. */
	WorkCluster(DataSource database, Shares shares, Object... beans) {
		this((node) -> List.of(beans), LEASE, new Shared(database, shares, new AtomicLong(1)));
	}

	private WorkCluster(IntFunction<List<Object>> beans, Duration lease, @Nullable Shared shared) {
		this.lease = lease;
		this.shared = shared;
		for (int i = 0; i < NODES; i++) {
			this.storages.add(new MemoryStorageFactory("data-" + i, 0));
			this.ahead.set(i, Duration.ZERO);
			start(i, beans.apply(i));
			if (shared != null) {
				patiently().until(() -> workers() > 0);
			}
		}
		// Until then, works are stuck, or all go to the first node.
		patiently().until(() -> workers() == NODES);
	}

	/** Starts a node with what it had stored. */
	void start(int index, List<?> beans) {
		OmniPaxosNode node = node(index).log(WorkRunner.log()).log(Stock.TYPE.log()).build();
		Stock.TYPE.on(node);
		this.locks.set(index, ClusterLocks.on(node, this.lease));
		WorkRunner runner = new WorkRunner(node, this.locks.get(index),
				() -> Instant.now().plus(this.ahead.get(index)));
		for (Object bean : beans) {
			if (bean instanceof OwnRelease release) {
				release.addTo(runner);
			}
			else {
				runner.add(bean);
			}
		}
		if (this.shared != null) {
			runner.shares(this.shared.shares());
		}
		this.nodes.set(index, node);
		this.runners.set(index, runner);
		node.start();
		runner.start();
	}

	private OmniPaxosNode.Builder node(int index) {
		if (this.shared != null) {
			return this.shared.node().tickInterval(Timings.TICK).log(ClusterLocks.log());
		}
		ServerConfig server = Timings.server(pid(index));
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), server))
			.storage(new BreakableStorages(index))
			.transport(new Firewall(pid(index)))
			.tickInterval(Timings.TICK)
			.log(ClusterLocks.log());
	}

	/** Ends a node without informing the others. */
	void kill(int index) {
		isolate(index);
		this.nodes.get(index).stop(Duration.ZERO);
		this.runners.get(index).stop();
		heal();
	}

	public static NodeId pid(int index) {
		return new NodeId(index + 1);
	}

	/** Starts a node again with a release that has no durable methods. */
	void takeBack(int node) {
		this.nodes.get(node).stop(Duration.ZERO);
		this.nodes.set(node, node(node).build());
		ClusterLocks.on(this.nodes.get(node), this.lease);
		this.nodes.get(node).start();
	}

	/** Returns the works on a node, the first of which is zero. */
	public DurableWork work(int node) {
		return this.runners.get(node).work();
	}

	OmniPaxosNode running(int node) {
		return this.nodes.get(node);
	}

	public WorkRunner runner(int node) {
		return this.runners.get(node);
	}

	/** Lets time pass, once all nodes know what is scheduled. */
	void pass(Duration time) {
		nodes().flatMap((node) -> Replicated.allOn(node).stream())
			.forEach((state) -> answer(state.read((any) -> true)));
		for (int i = 0; i < NODES; i++) {
			setClock(i, this.ahead.get(i).plus(time));
		}
	}

	/** Sets the time of all states by the clocks. */
	void resetTime() {
		Replicated.allOn(this.nodes.get(0)).forEach((state) -> answer(state.resetTime()));
	}

	void setClock(int index, Duration ahead) {
		this.ahead.set(index, ahead);
	}

	private Stream<OmniPaxosNode> nodes() {
		return IntStream.range(0, NODES).mapToObj(this.nodes::get);
	}

	/** Has a node store no works any more, but all else. */
	void breakStorage(int node) {
		this.broken.add(node);
		work((node + 1) % NODES).retry("none");
		Awaitility.await().until(() -> this.nodes.get(node).failure(WorkRunner.log().name()) != null);
	}

	/** Cuts a node off, which keeps running. */
	void isolate(int node) {
		this.network.isolate(pid(node));
	}

	/** Cuts the connection between two nodes. */
	void cut(int one, int other) {
		this.network.cut(pid(one), pid(other));
	}

	/** Cuts a link as a firewall does that refuses connections. */
	void reject(int one, int other) {
		this.rejected.add(Set.of(pid(one), pid(other)));
		cut(one, other);
		cut(other, one);
	}

	/** Returns how often a node has found a connection refused by a firewall. */
	int rejections() {
		return this.rejections.get();
	}

	void heal() {
		this.rejected.clear();
		this.network.healAll();
	}

	/** Stops running works on a node, which stays a member. */
	CompletableFuture<Void> stop(int node) {
		return this.runners.get(node).stop();
	}

	/** Runs works again on a node that has {@linkplain #stop stopped} doing so. */
	void startAgain(int node) {
		this.runners.get(node).start();
	}

	/** Returns whether the cluster knows that a node stops running works. */
	boolean knowsOfAStop() {
		return look((table) -> table.workers().values().stream().anyMatch((worker) -> worker.methods().isEmpty()));
	}

	/** Removes all workers, as a leader does that takes them for ended. */
	void removeWorkers() {
		look((table) -> List.copyOf(table.workers().keySet()))
			.forEach((worker) -> answer(state(0, WorkTable.TYPE).submit(new WorkerCommand.Leave(worker))));
	}

	/** Returns how many nodes run works. */
	int workers() {
		return look((table) -> table.workers().size());
	}

	<R> R look(Function<WorkTable, R> query) {
		return answer(state(0, WorkTable.TYPE).readLocal(query));
	}

	/** Returns a state that the steps of works may use. */
	Replicated<Stock> stock(int node) {
		return state(node, Stock.TYPE);
	}

	@SuppressWarnings("unchecked")
	<S> Replicated<S> state(int node, StateType<S> type) {
		return (Replicated<S>) Replicated.allOn(this.nodes.get(node))
			.stream()
			.filter((state) -> state.log().name().equals(type.log().name()))
			.findFirst()
			.orElseThrow();
	}

	/** Returns how much has happened to the locks, with which nodes take part. */
	long changesOfLocks() {
		return this.nodes.get(0).log(ClusterLocks.log()).status().indexes().decided();
	}

	WorkStatus status(String id) {
		return answer(work(0).status(id)).orElseThrow();
	}

	/** Waits until a work is known, and in a state. */
	WorkStatus await(String id, State state) {
		return awaitStatus(id, (status) -> status.state() == state);
	}

	/** Waits until a work waits at a step. */
	WorkStatus await(String id, String step) {
		return awaitStatus(id, (status) -> status.state() == State.WAITING && step.equals(status.step()));
	}

	WorkStatus awaitStatus(String id, Predicate<WorkStatus> wanted) {
		return patiently().until(() -> answer(work(0).status(id)), (found) -> found.filter(wanted).isPresent())
			.orElseThrow();
	}

	public static ConditionFactory patiently() {
		return Awaitility.await().pollInterval(Duration.ofMillis(20));
	}

	public static <T> T answer(CompletableFuture<T> future) {
		return future.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
	}

	/** Stops a node as an application does that is being upgraded. */
	void close(int index) {
		answer(stop(index));
		this.nodes.get(index).stop(Duration.ofSeconds(1));
	}

	@Override
	public void close() {
		nodes().forEach((node) -> node.stop(Duration.ZERO));
	}

	/**
	 * A database for the logs.
	 *
	 * @param ids the last node ID, as each start has a new one
	 */
	private record Shared(DataSource database, Shares shares, AtomicLong ids) {

		OmniPaxosNode.Builder node() {
			NodeId id = new NodeId(this.ids.incrementAndGet());
			return new SharedTransport(() -> new JdbcSharedStorage(this.database, "shop"),
					new MemoryStorageFactory(id.toString(), 0), "host")
				.configure(OmniPaxosNode.builder(new OmniPaxosConfig(SharedStorage.CONFIGURATION, Timings.server(id))));
		}

	}

	private final class BreakableStorages extends StorageFactoryDecorator {

		private final int node;

		BreakableStorages(int node) {
			super(WorkCluster.this.storages.get(node));
			this.node = node;
		}

		@Override
		public Storage open(String log) {
			return new StorageDecorator(super.open(log)) {

				@Override
				public void write(List<StorageOp> ops) {
					if (WorkCluster.this.broken.contains(BreakableStorages.this.node)
							&& log.equals(WorkRunner.log().name())) {
						throw new StorageException("The disk is full", null);
					}
					super.write(ops);
				}

			};
		}

	}

	private final class Firewall extends TransportDecorator {

		private final NodeId self;

		Firewall(NodeId self) {
			super(WorkCluster.this.network.transport());
			this.self = self;
		}

		@Override
		public boolean hasEnded(NodeId peer) {
			if (WorkCluster.this.rejected.contains(Set.of(this.self, peer))) {
				WorkCluster.this.rejections.incrementAndGet();
				return true;
			}
			return super.hasEnded(peer);
		}

	}

}
