package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.simulation.internal.network.SimulatedNetwork;

/**
 * The kinds of events in a simulation: temporary faults, and the work of operators.
 */
enum Deed {

	KILL(Kind.FAULT, (world, machine, lasting) -> {
		machine.endAmidChange(machine::kill);
		sleep(lasting);
		machine.start();
	}),

	LOSE_POWER(Kind.FAULT, (world, machine, lasting) -> {
		machine.endAmidChange(machine::losePower);
		sleep(lasting);
		machine.start();
	}),

	LOSE_ALL_POWER(Kind.FAULT, (world, machine, lasting) -> {
		machine.endAmidChange(() -> world.machines().forEach(Machine::losePower));
		sleep(lasting);
		world.startAll();
	}),

	STOP(Kind.FAULT, (world, machine, lasting) -> {
		machine.stop();
		sleep(lasting);
		machine.start();
	}),

	PAUSE(Kind.FAULT, (world, machine, lasting) -> {
		SimulatedProcess process = machine.process();
		if (process != null) {
			if (lasting.toMillis() % 2 == 0) {
				process.suspend();
			}
			else {
				process.pause();
			}
			sleep(lasting);
			process.resume();
		}
	}),

	CUT_OFF(Kind.FAULT, (world, machine, lasting) -> cut(world, List.of(machine), world.machines(), true, lasting)),

	/** The node can send, but not receive. */
	CUT_ONE_WAY(Kind.FAULT,
			(world, machine, lasting) -> cut(world, List.of(machine), world.machines(), false, lasting)),

	CUT_ONE_LINK(Kind.FAULT,
			(world, machine, lasting) -> cut(world, List.of(machine), List.of(next(world, machine)), true, lasting)),

	/** Two nodes are only connected to each other. */
	SPLIT(Kind.FAULT, (world, machine, lasting) -> {
		List<Machine<?>> two = List.of(machine, next(world, machine));
		List<? extends Machine<?>> others = world.machines().stream().filter((other) -> !two.contains(other)).toList();
		cut(world, two, others, true, lasting);
	}),

	SLOW_DOWN_NETWORK(Kind.FAULT, (world, machine, lasting) -> {
		world.network().slowDown(lasting.dividedBy(20));
		sleep(lasting);
		world.network().slowDown(Duration.ZERO);
	}),

	FILL_UP_DISK(Kind.FAULT, (world, machine, lasting) -> {
		SimulatedDisk disk = machine.disk();
		// From no space to some segments. Most logs fill one segment in the meantime.
		disk.fillUp(lasting.toMillis() * 7_919 % (96 << 10));
		sleep(lasting.plusSeconds(3));
		disk.makeRoom();
		if (disk.hasBeenFull()) {
			machine.restartIfFailed();
		}
	}),

	STALL_DISK(Kind.FAULT, (world, machine, lasting) -> {
		SimulatedDisk disk = machine.disk();
		disk.setHanging(true);
		sleep(lasting);
		disk.setHanging(false);
	}),

	FAIL_DISK(Kind.FAULT, (world, machine, lasting) -> {
		SimulatedDisk disk = machine.disk();
		disk.setFailing(true);
		sleep(lasting);
		disk.setFailing(false);
		machine.restartIfFailed();
	}),

	USE_UP_DESCRIPTORS(Kind.FAULT, (world, machine, lasting) -> {
		SimulatedDisk disk = machine.disk();
		disk.setOutOfDescriptors(true);
		sleep(lasting);
		disk.setOutOfDescriptors(false);
	}),

	/** Only one clock at a time, because the state follows the majority of the clocks. */
	SET_CLOCK(Kind.FAULT, (world, machine, lasting) -> {
		if (world.machines().stream().allMatch(Machine::isClockRight)) {
			// The difference is some seconds, or years.
			machine.setClock((lasting.toMillis() < 500) ? lasting.multipliedBy(10_000_000) : lasting.minusSeconds(5));
			// A wrong clock only matters on nodes to which commands are submitted.
			sleep(lasting.plusMillis(500));
			machine.setClock(Duration.ZERO);
		}
	}),

	CUT_OFF_DATABASE(Kind.DATABASE, (world, machine, lasting) -> world.database().cutOff(List.of(machine), lasting)),

	/** A synchronous standby takes over. */
	FAIL_OVER(Kind.DATABASE, (world, machine, lasting) -> {
		world.database().failOver(0);
		world.database().cutOff(world.machines(), lasting);
	}),

	LOSE_STATEMENTS(Kind.DATABASE, (world, machine, lasting) -> world.database().beUnsteady(lasting)),

	SLOW_DOWN_DATABASE(Kind.DATABASE, (world, machine, lasting) -> world.database().slowDown(lasting)),

	LEAD(Kind.WORK, (world, machine, lasting) -> world.operator().lead(machine.pid())),

	DRAIN(Kind.WORK, (world, machine, lasting) -> world.operator().drain(machine.pid(), lasting)),

	SNAPSHOT(Kind.WORK, (world, machine, lasting) -> world.operator().snapshot()),

	RENEW(Kind.WORK, (world, machine, lasting) -> world.operator().renew(machine)),

	MOVE_STORAGE(Kind.WORK, (world, machine, lasting) -> world.operator().move(machine)),

	ROLL_OUT_RELEASE(Kind.WORK,
			(world, machine, lasting) -> world.operator()
				.rollOut(Math.min(world.release() + 1, Timepiece.LAST_RELEASE), lasting)),

	TAKE_RELEASE_BACK(Kind.WORK,
			(world, machine, lasting) -> world.operator()
				.rollOut(Math.max(world.release() - 1, world.earliestRelease()), lasting)),

	REPLACE(Kind.CHANGE, (world, machine, lasting) -> world.operator().replace(machine)),

	ADD(Kind.CHANGE, (world, machine, lasting) -> world.operator().add()),

	REMOVE(Kind.CHANGE, (world, machine, lasting) -> world.operator().remove(machine)),

	LOSE_DISK(Kind.CHANGE, (world, machine, lasting) -> world.operator().loseDisk(machine)),

	MISTAKE_DISK(Kind.CHANGE, (world, machine, lasting) -> world.operator().mistakeDisk(machine)),

	TRIM(Kind.CHANGE, (world, machine, lasting) -> world.operator().trim()),

	UPDATE_SETTINGS(Kind.CHANGE, (world, machine, lasting) -> world.updateSettings()),

	MISTAKE_SETTINGS(Kind.CHANGE, (world, machine, lasting) -> world.operator().mistakeSettings(lasting)),

	END_AND_LOSE_DISKS(Kind.CHANGE, (world, machine, lasting) -> world.operator().endAndLoseDisks()),

	TAKE_END_BACK(Kind.CHANGE, (world, machine, lasting) -> world.operator().takeEndBack(machine, lasting)),

	END_CONFIGURATION(Kind.CHANGE,
			(world, machine, lasting) -> world.operator().endConfiguration((int) (lasting.toMillis() / 500)));

	private final Kind kind;

	private final Way way;

	Deed(Kind kind, Way way) {
		this.kind = kind;
		this.way = way;
	}

	/**
	 * Starts the event and ends it. Called by a separate thread.
	 * @param machine affected member
	 * @param lasting duration, if the event has one
	 */
	void run(World<?> world, Machine<?> machine, Duration lasting) {
		this.way.run(world, machine, lasting);
	}

	/** Returns whether this is the work of an operator. */
	boolean isWork() {
		return this.kind == Kind.WORK || this.kind == Kind.CHANGE;
	}

	/** Returns whether this only happens to instances that share a database. */
	boolean needsDatabase() {
		return this.kind == Kind.DATABASE;
	}

	/**
	 * Returns whether this changes the members, so that it has to wait for other changes.
	 */
	boolean isChange() {
		return this.kind == Kind.CHANGE;
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', ' ');
	}

	private static Machine<?> next(World<?> world, Machine<?> machine) {
		return world.member(world.members().indexOf(machine.pid()) + 1);
	}

	/**
	 * Prevents machines from receiving packets of others, and the others from receiving
	 * theirs.
	 */
	private static void cut(World<?> world, Collection<? extends Machine<?>> some,
			Collection<? extends Machine<?>> others, boolean bothWays, Duration lasting) {
		SimulatedNetwork network = world.network();
		forEachLink(some, others, bothWays, network::cut);
		sleep(lasting);
		forEachLink(some, others, bothWays, network::mend);
	}

	private static void forEachLink(Collection<? extends Machine<?>> some, Collection<? extends Machine<?>> others,
			boolean bothWays, BiConsumer<NodeId, NodeId> change) {
		for (Machine<?> machine : some) {
			for (Machine<?> other : others) {
				change.accept(other.pid(), machine.pid());
				if (bothWays) {
					change.accept(machine.pid(), other.pid());
				}
			}
		}
	}

	static void sleep(Duration time) {
		try {
			TimeUnit.MILLISECONDS.sleep(time.toMillis());
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private enum Kind {

		FAULT, DATABASE, WORK, CHANGE

	}

	private interface Way {

		void run(World<?> world, Machine<?> machine, Duration lasting);

	}

}
