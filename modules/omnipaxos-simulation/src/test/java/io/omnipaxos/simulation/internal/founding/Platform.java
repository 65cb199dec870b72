package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.simulation.internal.disk.SimulatedDisk;
import io.omnipaxos.simulation.internal.jvm.Installation;
import io.omnipaxos.simulation.internal.jvm.Processor;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.simulation.internal.network.SimulatedNetwork;
import org.jspecify.annotations.Nullable;

/** The simulated world of pods: time, the network, addresses and volumes. */
final class Platform {

	private static final long NUMBERS = 1L << 52;

	private static final Duration LONGEST_LIFE = Duration.ofHours(1);

	private static final Duration LONGEST_SYNC = Duration.ofMillis(2);

	/** Until a lost voter was replaced, and discovery has forgotten it. */
	private static final Duration RECOVERY = Duration.ofMinutes(1);

	private final Processor processor;

	private final SplittableRandom random;

	private final SimulatedProcess people;

	private final SimulatedNetwork network;

	private final boolean secret;

	private final List<String> chronicle = new ArrayList<>();

	private final Map<NodeId, Pod> byNode = new HashMap<>();

	private final Map<String, Pod> byAddress = new HashMap<>();

	/** Addresses of pods that have ended, the latest last. */
	private final List<String> released = new ArrayList<>();

	private int addresses;

	private Supplier<List<String>> picture = List::of;

	private @Nullable String problem;

	private boolean over;

	Platform(long seed) {
		Installation.ensure();
		this.processor = new Processor(seed);
		this.processor.onFailure((thread, failure) -> fail("Thread %s ended: %s".formatted(thread, failure)));
		this.random = new SplittableRandom(seed);
		this.people = this.processor.current().fork("people");
		this.network = new SimulatedNetwork(this.people, this.random.split());
		this.network.route(this::routes);
		this.secret = this.random.nextInt(4) > 0;
	}

	/**
	 * Runs a life.
	 * @param pods describes the pods if something goes wrong
	 * @return what went wrong, or {@code null}
	 */
	@Nullable String run(Runnable life, Supplier<List<String>> pods) {
		this.picture = pods;
		this.people.start("life", () -> {
			life.run();
			this.over = true;
		});
		if (!this.processor.run(() -> this.over, LONGEST_LIFE.toNanos())) {
			this.problem = "Nothing happens any more, or not in an hour";
		}
		this.processor.end();
		return this.problem;
	}

	private boolean routes(NodeId from, NodeId to) {
		Pod sender = this.byNode.get(from);
		Pod receiver = this.byNode.get(to);
		// Without a secret, a transport only accepts the nodes that it would reach
		// itself.
		boolean found = sender != null && receiver != null && sender.transport().locates(receiver)
				&& (this.secret || receiver.transport().locates(sender));
		if (found && sender.isAlive()) {
			receiver.transport().reachedBy(sender);
		}
		return found;
	}

	SplittableRandom random() {
		return this.random;
	}

	SimulatedProcess people() {
		return this.people;
	}

	SimulatedNetwork network() {
		return this.network;
	}

	/** Returns whether the pods authenticate each other. */
	boolean hasSecret() {
		return this.secret;
	}

	NodeId newNodeId() {
		return new NodeId(1 + this.random.nextLong(NUMBERS));
	}

	Template.Disk newDisk() {
		return new Template.Disk(newNodeId(), new SimulatedDisk(this.random.split(), LONGEST_SYNC));
	}

	/** Returns a free address. Every other one was in use before, in any deployment. */
	String newAddress() {
		return (!this.released.isEmpty() && this.random.nextBoolean()) ? lastReleased() : unusedAddress();
	}

	String unusedAddress() {
		return "http://10.0.0.%d:8080".formatted(++this.addresses);
	}

	/** Takes the address of the pod that has ended last. */
	String lastReleased() {
		return this.released.remove(this.released.size() - 1);
	}

	void started(Pod pod) {
		this.byNode.put(pod.pid(), pod);
		this.byAddress.put(pod.address(), pod);
	}

	void ended(Pod pod) {
		this.byAddress.remove(pod.address());
		this.released.add(pod.address());
	}

	/** Returns the pod whose web server runs at an address. */
	@Nullable Pod at(String address) {
		Pod pod = this.byAddress.get(address);
		return (pod != null && pod.listens()) ? pod : null;
	}

	List<String> chronicle() {
		return this.chronicle;
	}

	void happens(String what) {
		this.chronicle.add("%8.3f %s".formatted(this.processor.now() / 1e9, what));
	}

	/** Records a violated invariant, and ends the life. */
	void fail(String what) {
		if (this.problem == null) {
			this.problem = what;
			happens("WRONG: " + what);
			this.chronicle.addAll(this.picture.get());
		}
		this.over = true;
	}

	void await(String what, BooleanSupplier condition) {
		long end = this.processor.now() + RECOVERY.toNanos();
		while (!condition.getAsBoolean()) {
			if (this.processor.now() > end) {
				fail("Not within %s: %s".formatted(RECOVERY, what));
			}
			pass(Duration.ofMillis(100));
		}
	}

	/** Returns a random time below some seconds. */
	Duration upTo(int seconds) {
		return Duration.ofMillis(this.random.nextInt(1_000 * seconds));
	}

	<T> T anyOf(List<T> all) {
		return all.get(this.random.nextInt(all.size()));
	}

	/** Lets simulated time pass for the calling thread. */
	static void pass(Duration time) {
		try {
			TimeUnit.NANOSECONDS.sleep(time.toNanos());
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
