package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.network.SimulatedNetwork;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an operator who follows the manual, and repeats each step until it succeeds.
 */
final class Operator {

	/** Timeout of an HTTP client of the endpoint. */
	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final int MOST_MEMBERS = 7;

	private final World<?> world;

	/**
	 * Whether a node has lost its disk. If a second one did, a majority might lose
	 * entries.
	 */
	private boolean lacksDisk;

	/** Whether the logs of a node are being moved. */
	private boolean moving;

	/** Whether entries were trimmed that a new node would need. */
	private boolean trimmed;

	private boolean rollingOut;

	/** Number of unfinished changes of the members. */
	private int changing;

	/** Number of configurations that still have to end. */
	private int ending;

	private final ReentrantLock turn = new ReentrantLock(true);

	Operator(World<?> world) {
		this.world = world;
	}

	/** Runs a change of the members after all other ones have finished. */
	void inTurn(Runnable change) {
		this.turn.lock();
		try {
			// The answer to a previous change may have been lost.
			this.world.isNowIn(present());
			change.run();
		}
		finally {
			this.turn.unlock();
		}
	}

	/** Makes requests that may fail, which then change nothing. */
	void lead(NodeId node) {
		askOnce("lead " + node, (asked) -> asked.node().lead(TextLog.TYPE.name(), node));
	}

	void drain(NodeId node, Duration time) {
		askOnce("drain " + node, (asked) -> asked.node().drain(node));
		Deed.sleep(time);
		askOnce("take back " + node, (asked) -> asked.node().takeBack(node));
	}

	void add() {
		if (this.world.members().size() < MOST_MEMBERS && !this.trimmed) {
			change(MemberChange.adding(startNew(1, List.of())));
		}
	}

	/** Removes a node. At least three nodes remain after all pending changes. */
	void remove(Machine<?> machine) {
		if (this.world.members().size() - this.changing > 3 && this.world.members().contains(machine.pid())) {
			change(MemberChange.removing(machine.pid().value()));
		}
	}

	/** Replaces one or two nodes. */
	void replace(Machine<?> machine) {
		List<NodeId> members = this.world.members();
		int first = members.indexOf(machine.pid());
		if (first >= 0 && !this.trimmed) {
			int count = (this.world.newRandom().nextInt(4) == 0) ? 2 : 1;
			List<NodeId> leaving = IntStream.range(first, first + count)
				.mapToObj((place) -> members.get(place % members.size()))
				.toList();
			change(MemberChange.adding(startNew(count, leaving)).andRemoving(valuesOf(leaving)));
		}
	}

	/**
	 * Starts new nodes. Their settings have to contain some of the present ones. If the
	 * log has reached a later configuration, it has priority, and the settings may
	 * already contain the new nodes.
	 */
	private long[] startNew(int count, List<NodeId> leaving) {
		List<NodeId> members = this.world.members();
		if (Collections.disjoint(this.world.settings().nodes(), members)) {
			this.world.updateSettings();
		}
		List<NodeId> added = newPids(count);
		int told = this.world.settings().configurationId();
		boolean mistaken = told < this.world.latest().configurationId() && this.world.newRandom().nextBoolean();
		List<NodeId> later = Stream.concat(members.stream().filter((node) -> !leaving.contains(node)), added.stream())
			.toList();
		added.stream().map(this.world::machineOf).forEach((machine) -> {
			machine.tell(mistaken ? new ClusterConfig(told, later, null) : null);
			machine.start();
		});
		return valuesOf(added);
	}

	private static long[] valuesOf(List<NodeId> nodes) {
		return nodes.stream().mapToLong(NodeId::value).toArray();
	}

	void loseDisk(Machine<?> machine) {
		giveDisk(machine, this.world.newDisk());
	}

	/**
	 * Gives a node a storage that was used in another cluster for a test.
	 */
	void mistakeDisk(Machine<?> machine) {
		if (this.world.settings().nodes().contains(machine.pid())) {
			giveDisk(machine, triedDisk(machine));
		}
	}

	/**
	 * Starts a node that no other one has met yet, with such a storage: while the others
	 * are running, or together with them after a power failure.
	 */
	void startLate(Machine<?> machine) {
		machine.replaceDisk(triedDisk(machine));
		if (this.world.newRandom().nextBoolean()) {
			this.world.machines().forEach(Machine::losePower);
		}
		this.world.startAll();
	}

	private SimulatedDisk triedDisk(Machine<?> machine) {
		SimulatedNetwork apart = this.world.newNetwork();
		Map<NodeId, Machine<?>> tried = new TreeMap<>();
		for (NodeId node : this.world.settings().nodes()) {
			tried.put(node, this.world.machineIn(apart, node));
		}
		// It is started twice, so that it has had later leaders than a new cluster.
		for (int trial = 0; trial < 2; trial++) {
			tried.values().forEach(Machine::kill);
			tried.values().forEach(Machine::start);
			Deed.sleep(Duration.ofSeconds(3));
		}
		tried.values().forEach(Machine::retire);
		return Objects.requireNonNull(tried.get(machine.pid())).disk();
	}

	private void giveDisk(Machine<?> machine, SimulatedDisk disk) {
		if (this.world.members().contains(machine.pid()) && !this.lacksDisk && !this.trimmed) {
			this.lacksDisk = true;
			machine.replaceDisk(disk);
			machine.start();
			change(MemberChange.adding(machine.pid().value()));
			this.lacksDisk = false;
		}
	}

	/**
	 * Rolls out a release, or reverts it. Members may change meanwhile, but
	 * configurations must not end, because a log that is new in the release has to start
	 * first.
	 * @param pause waiting time after each node
	 */
	void rollOut(int release, Duration pause) {
		while (this.rollingOut || this.ending > 0) {
			Deed.sleep(Duration.ofMillis(500));
		}
		this.rollingOut = true;
		// A release that can't be reverted may have been installed since the request.
		this.world.setRelease(Math.max(release, this.world.earliestRelease()));
		while (this.world.machines().stream().anyMatch(Machine::upgrade)) {
			Deed.sleep(pause.plusSeconds(2));
		}
		this.world.hasRolledOut();
		this.rollingOut = false;
	}

	void snapshot() {
		askOnce("snapshot", (asked) -> asked.state().log().snapshot(false));
		askOnce("snapshot of the journal", (asked) -> asked.textLog().log().snapshot(false));
	}

	/** Replaces the state of a node by that of the others. */
	void renew(Machine<?> machine) {
		askOnce("renew " + machine, machine, (asked) -> asked.state().takeFromOthers());
	}

	/**
	 * Moves the logs of a node to another directory, even if this is interrupted
	 * repeatedly, or the disk is replaced meanwhile.
	 */
	void move(Machine<?> machine) {
		if (!this.moving) {
			this.moving = true;
			while (!machine.isRetired() && !machine.moveStorage()) {
				Deed.sleep(Duration.ofSeconds(1));
			}
			machine.start();
			this.moving = false;
		}
	}

	/** Trims the journal after all future nodes have joined. */
	void trim() {
		while (this.changing + this.ending > 0) {
			letOthersGoOn();
		}
		this.trimmed = true;
		insist("trim", this.world.members(), (asked) -> asked.textLog().trim(asked.node()), () -> false);
	}

	/**
	 * Ends the configuration, and continues in the next one with additional nodes or the
	 * same ones.
	 */
	void endConfiguration(int more) {
		whileNothingIsRolledOut(() -> {
			int room = this.trimmed ? 0 : Math.max(0, MOST_MEMBERS - this.world.members().size());
			List<NodeId> others = newPids(Math.min(more, room));
			begin(end((members) -> Stream.concat(members.stream(), others.stream()).toList()));
		});
	}

	/**
	 * Requests the end of the configuration, and cancels it. If it is too late, or the
	 * result is unknown, the next configuration follows nevertheless.
	 */
	void takeEndBack(Machine<?> asked, Duration later) {
		whileNothingIsRolledOut(() -> {
			ClusterConfig next = present().next();
			asked.ask((server) -> server.node().reconfigure(next, PATIENCE));
			Deed.sleep(later);
			AtomicBoolean goesOn = new AtomicBoolean();
			askOnce("take back " + next, asked, (server) -> {
				boolean known = next.equals(server.node().mayGoOnIn());
				return server.node().withdrawReconfiguration().thenAccept((ended) -> goesOn.set(known && !ended));
			});
			if (!goesOn.get()) {
				begin(end(UnaryOperator.identity()));
			}
		});
	}

	/**
	 * Ends the configuration and deletes the disks of the remaining nodes. So no node has
	 * the log in the next configuration, and it starts again in the one after that, when
	 * all nodes are running.
	 */
	void endAndLoseDisks() {
		whileNothingIsRolledOut(() -> {
			if (this.world.members().size() == MOST_MEMBERS || this.trimmed) {
				return;
			}
			List<NodeId> others = newPids(3);
			ClusterConfig lost = end((members) -> Stream.concat(members.stream().limit(2), others.stream()).toList());
			List<NodeId> members = this.world.members();
			List<NodeId> left = members.subList(2, members.size());
			// Their answers after a restart come from their disks.
			left.forEach((node) -> restart(this.world.machine(node), null));
			awaitLogs(left, (log) -> lost.equals(log.next()));
			members.stream().limit(2).map(this.world::machine).forEach(Machine::retire);
			ClusterConfig next = new ClusterConfig(lost.configurationId() + 1,
					Stream.concat(left.stream(), others.stream()).toList(), null);
			this.world.beginAnew(next);
			// Nodes that were to be added have a part of the log, and can't start a new
			// one.
			this.world.machines()
				.stream()
				.filter((machine) -> !machine.isRetired() && !next.nodes().contains(machine.pid()))
				.forEach((machine) -> machine.replaceDisk(this.world.newDisk()));
			begin(next);
			awaitLogs(next.nodes(), (log) -> log.role() == Role.LEADING || log.role() == Role.FOLLOWING);
		});
	}

	private void whileNothingIsRolledOut(Runnable end) {
		while (this.rollingOut) {
			letOthersGoOn();
		}
		this.ending++;
		end.run();
		this.ending--;
	}

	private List<NodeId> newPids(int count) {
		return Stream.generate(this.world::newPid).limit(count).toList();
	}

	/**
	 * Starts some nodes in the next configuration by mistake, before the present one has
	 * ended, and then with the previous settings.
	 */
	void mistakeSettings(Duration lasting) {
		if (this.ending > 0) {
			return;
		}
		ClusterConfig present = present();
		ClusterConfig next = present.next();
		SplittableRandom random = this.world.newRandom();
		List<Machine<?>> some = new ArrayList<>();
		present.nodes()
			.stream()
			.filter((node) -> random.nextBoolean())
			.forEach((node) -> some.add(this.world.machine(node)));
		some.forEach((machine) -> restart(machine, next));
		Deed.sleep(lasting);
		some.forEach((machine) -> restart(machine, null));
	}

	private static void restart(Machine<?> machine, @Nullable ClusterConfig settings) {
		machine.tell(settings);
		machine.stop();
		machine.start();
	}

	/**
	 * Ends the configuration.
	 * @param members returns the members of the next configuration
	 */
	private ClusterConfig end(UnaryOperator<List<NodeId>> members) {
		ClusterConfig ended = endPresent(members);
		while (ended == null) {
			ended = endPresent(members);
		}
		ClusterConfig next = ended;
		awaitLogs(this.world.members(), (log) -> next.equals(log.next()));
		return next;
	}

	/**
	 * Returns {@code null} if the members have changed before, so that another
	 * configuration follows.
	 */
	private @Nullable ClusterConfig endPresent(UnaryOperator<List<NodeId>> members) {
		ClusterConfig present = present();
		this.world.isNowIn(present);
		ClusterConfig next = new ClusterConfig(present.configurationId() + 1, members.apply(present.nodes()), null);
		return insist("end for " + next, present.nodes(),
				(server) -> server.node().reconfigure(next, Duration.ofSeconds(4)).thenApply((done) -> next),
				() -> !present().equals(present));
	}

	/** Starts all nodes in a configuration, normally or after a power failure. */
	private void begin(ClusterConfig next) {
		next.nodes().forEach(this.world::machineOf);
		this.world.machines().forEach((machine) -> machine.tell(null));
		this.world.isNowIn(next);
		this.world.updateSettings();
		boolean inOrder = this.world.newRandom().nextBoolean();
		this.world.machines().forEach(inOrder ? Machine::stop : Machine::losePower);
		this.world.startAll();
	}

	/**
	 * Returns the present configuration. Operators may not know it, because a release
	 * with a new log starts another one with the same members.
	 */
	private ClusterConfig present() {
		return Stream.concat(Stream.of(this.world.latest()), this.world.members().stream().flatMap((member) -> {
			Server<?> server = this.world.machine(member).server();
			return (server != null) ? Stream.of(server.node().configuration()) : Stream.of();
		})).max(Comparator.comparingInt(ClusterConfig::configurationId)).orElseThrow();
	}

	private void awaitLogs(List<NodeId> nodes, Predicate<ReplicaStatus> condition) {
		for (NodeId node : nodes) {
			while (!isSo(this.world.machine(node), condition)) {
				Deed.sleep(Duration.ofMillis(500));
			}
		}
	}

	private static boolean isSo(Machine<?> machine, Predicate<ReplicaStatus> condition) {
		Server<?> server = machine.server();
		return server != null && server.node().logs().stream().map(ReplicatedLog::status).allMatch(condition);
	}

	private void change(MemberChange change) {
		Set<NodeId> asked = new TreeSet<>(this.world.members());
		asked.addAll(change.add().keySet());
		this.changing++;
		ClusterConfig now = insist(change.toString(), asked, (server) -> server.node().changeMembers(change, PATIENCE),
				() -> areRetired(asked) || change.add().keySet().stream().anyMatch((node) -> areRetired(Set.of(node))));
		this.changing--;
		// Otherwise, others have removed the new nodes again, or all that were asked.
		if (now != null) {
			this.world.isNowIn(now);
			change.remove().forEach((node) -> this.world.machine(node).retire());
		}
	}

	private boolean areRetired(Set<NodeId> nodes) {
		return nodes.stream().map(this.world::machine).allMatch(Machine::isRetired);
	}

	/**
	 * Repeats a request at one node after the other until it succeeds.
	 * @param idle returns whether the request has become pointless
	 */
	private <R> @Nullable R insist(String what, Collection<NodeId> nodes,
			Function<Server<?>, CompletableFuture<R>> request, BooleanSupplier idle) {
		SplittableRandom random = this.world.newRandom();
		List<NodeId> order = new ArrayList<>(nodes);
		Collections.rotate(order, random.nextInt(order.size()));
		for (Iterator<NodeId> next = order.iterator(); !idle.getAsBoolean(); letOthersGoOn()) {
			next = next.hasNext() ? next : order.iterator();
			NodeId asked = next.next();
			// The client may time out before the node, which then still completes the
			// request.
			Duration patience = random.nextBoolean() ? PATIENCE.dividedBy(10) : PATIENCE.multipliedBy(2);
			try {
				R answer = this.world.machine(asked).ask(request::apply).get(patience.toSeconds(), TimeUnit.SECONDS);
				this.world.happens("%s: done, %s".formatted(what, answer));
				return answer;
			}
			catch (ExecutionException | TimeoutException ex) {
				this.world.happens("%s, asked %s: %s".formatted(what, asked, ex));
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}
		return null;
	}

	/**
	 * Lets other operators continue, as a refused request may require their work first,
	 * for example an upgrade of all nodes.
	 */
	private void letOthersGoOn() {
		this.turn.unlock();
		Deed.sleep(Duration.ofSeconds(1));
		this.turn.lock();
	}

	private void askOnce(String what, Function<Server<?>, CompletableFuture<Void>> request) {
		askOnce(what, this.world.member(0), request);
	}

	private void askOnce(String what, Machine<?> machine, Function<Server<?>, CompletableFuture<Void>> request) {
		try {
			machine.ask(request::apply).get(10, TimeUnit.SECONDS);
			this.world.happens(what + ": done");
		}
		catch (ExecutionException | TimeoutException ex) {
			this.world.happens("%s: %s".formatted(what, ex));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
