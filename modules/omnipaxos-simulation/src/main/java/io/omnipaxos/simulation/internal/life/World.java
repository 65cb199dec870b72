package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;

import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.jvm.Processor;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.simulation.internal.network.SimulatedNetwork;
import org.jspecify.annotations.Nullable;

/** The machines of a cluster, their network, and the clients and operators. */
final class World<S> {

	private static final Duration USUAL_SYNC = Duration.ofNanos(999_999);

	private static final Duration SLOW_SYNC = Duration.ofMillis(20);

	/** Small limits, so that logs and snapshots are transferred in many pieces. */
	private static final Limits SMALL = new Limits(1 << 20, 1 << 16, 4_000, 2_000, 1_000, 500);

	private final Application<S> application;

	private final @Nullable Service service;

	private final SplittableRandom random;

	/** Process of the clients and operators, whose machines never fail. */
	private final SimulatedProcess people;

	private final SimulatedNetwork network;

	private final @Nullable SimulatedDatabase database;

	private final Chronicle chronicle;

	private final Operator operator = new Operator(this);

	private final Archive archive = new Archive();

	private final Map<NodeId, Machine<S>> machines = new TreeMap<>();

	private long lastPid;

	/** Who has led each ballot, and what was decided at each index. */
	private final Map<List<Object>, Object> agreed = new HashMap<>();

	private final Consumer<String> failure;

	private final boolean storm;

	private final boolean clocksDiffer;

	/**
	 * Common settings of the nodes, which may not contain the latest changes of the
	 * members.
	 */
	private ClusterConfig settings;

	private ClusterConfig latest;

	private int release;

	/** Release of new nodes, which is the previous one while another is rolled out. */
	private int usualRelease;

	/** Highest release so far. */
	private int latestRelease;

	private int begunIn = 1;

	private int timepieceBegunIn = 1;

	World(Application<S> application, Processor processor, EventPlan plan, Consumer<String> failure) {
		this.failure = failure;
		this.storm = plan.storm();
		this.application = application;
		this.service = (application.service() != null) ? application.service().get() : null;
		this.random = new SplittableRandom(plan.seed());
		this.clocksDiffer = application.locking() && plan.seed() % 4 == 0;
		this.people = processor.current().fork("people");
		this.network = newNetwork();
		this.database = plan.database() ? new SimulatedDatabase(this.people, newRandom()) : null;
		this.chronicle = new Chronicle(processor);
		this.release = plan.release();
		this.usualRelease = this.release;
		this.latestRelease = this.release;
		this.settings = ClusterConfig.of(1, LongStream.rangeClosed(1, plan.nodes()).toArray());
		this.latest = this.settings;
		this.settings.nodes().forEach((node) -> newMachine());
	}

	Application<S> application() {
		return this.application;
	}

	/** Returns what else the application runs in this life, or {@code null}. */
	@Nullable Service service() {
		return this.service;
	}

	SimulatedNetwork network() {
		return this.network;
	}

	boolean hasDatabase() {
		return this.database != null;
	}

	SimulatedDatabase database() {
		return Objects.requireNonNull(this.database, "This event only happens on a database");
	}

	SimulatedProcess people() {
		return this.people;
	}

	Operator operator() {
		return this.operator;
	}

	Archive archive() {
		return this.archive;
	}

	Chronicle chronicle() {
		return this.chronicle;
	}

	/** Returns whether no node has had another value for a key. */
	boolean isAgreed(Object value, Object... key) {
		Object first = this.agreed.putIfAbsent(List.of(key), value);
		return first == null || first.equals(value);
	}

	/** Records a violated invariant. */
	void fail(String what) {
		this.failure.accept(what);
	}

	void happens(Object event) {
		this.chronicle.add(event);
	}

	SplittableRandom newRandom() {
		return this.random.split();
	}

	/** Returns the permanent difference of a machine's clock to the others. */
	Duration differenceOfClock(NodeId pid) {
		return Duration.ofSeconds(this.clocksDiffer ? pid.value() * 50 % 150 - 50 : 0);
	}

	SimulatedDisk newDisk() {
		return new SimulatedDisk(newRandom(), this.storm ? SLOW_SYNC : USUAL_SYNC);
	}

	/** Returns the settings of a node. */
	ServerConfig server(NodeId pid) {
		return ServerConfig.of(pid)
			.withElectionTickTimeout(10)
			.withResendMessageTickTimeout(20)
			.withFlushBatchTickTimeout(1)
			.withLimits(this.storm ? SMALL : Limits.DEFAULT);
	}

	/** Returns a separate network. */
	SimulatedNetwork newNetwork() {
		return new SimulatedNetwork(this.people, newRandom());
	}

	SimulatedProcess newProcess(String name) {
		return this.people.fork(name);
	}

	ClusterConfig settings() {
		return this.settings;
	}

	/** Returns the latest configuration that operators know. */
	ClusterConfig latest() {
		return this.latest;
	}

	/** Returns the members that operators know. */
	List<NodeId> members() {
		return this.latest.nodes();
	}

	/** Updates the common settings, which apply from the next start of each node on. */
	void updateSettings() {
		this.settings = this.latest;
	}

	/** Records a change of the members that was reported to an operator. */
	void isNowIn(ClusterConfig next) {
		this.latest = next;
	}

	Machine<S> member(int place) {
		return machine(members().get(place % members().size()));
	}

	Machine<S> machine(NodeId pid) {
		return Objects.requireNonNull(this.machines.get(pid));
	}

	Machine<S> newMachine() {
		return machineOf(newPid());
	}

	/** Returns a pid for a new machine. */
	NodeId newPid() {
		return new NodeId(++this.lastPid);
	}

	/** Returns a machine, which is created if necessary. */
	Machine<S> machineOf(NodeId pid) {
		return this.machines.computeIfAbsent(pid, (absent) -> new Machine<>(this, absent, this.network));
	}

	/** Returns a machine in another cluster. */
	Machine<S> machineIn(SimulatedNetwork other, NodeId pid) {
		return new Machine<>(this, pid, other);
	}

	Collection<Machine<S>> machines() {
		return List.copyOf(this.machines.values());
	}

	void startAll() {
		machines().forEach(Machine::start);
	}

	int release() {
		return this.release;
	}

	int usualRelease() {
		return this.usualRelease;
	}

	/** Records that all nodes have the release that was rolled out. */
	void hasRolledOut() {
		this.usualRelease = this.release;
	}

	/**
	 * Returns the earliest release to which this one can be reverted. Nodes without the
	 * timepiece would lose its log when the members change.
	 */
	int earliestRelease() {
		return (this.latestRelease < Timepiece.FIRST_RELEASE) ? 1 : Timepiece.FIRST_RELEASE;
	}

	int latestRelease() {
		return this.latestRelease;
	}

	/**
	 * Returns the configuration in which a log was created, according to the settings.
	 */
	int begunIn(String log) {
		return log.equals(Timepiece.LOG) ? Math.max(this.begunIn, this.timepieceBegunIn) : this.begunIn;
	}

	/**
	 * Makes all logs start in a later configuration, because an earlier one could not
	 * start.
	 */
	void beginAnew(ClusterConfig first) {
		this.begunIn = first.configurationId();
	}

	/** Sets the application's release for new servers. */
	void setRelease(int release) {
		if (this.latestRelease < Timepiece.FIRST_RELEASE) {
			this.timepieceBegunIn = this.settings.configurationId();
		}
		this.release = release;
		this.latestRelease = Math.max(this.latestRelease, release);
	}

	/** Removes all faults. */
	void mend() {
		this.network.mend();
		machines().forEach(Machine::mend);
	}

}
