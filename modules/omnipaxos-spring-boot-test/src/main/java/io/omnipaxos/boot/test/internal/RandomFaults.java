package io.omnipaxos.boot.test.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;

/**
 * Runs clients on every node of a cluster while one node after the other is killed, cut
 * off or paused. The seed decides the faults and the clients' choices, but not the order
 * in which threads run.
 */
public final class RandomFaults {

	private static final Logger logger = LoggerFactory.getLogger(RandomFaults.class);

	private static final int CLIENTS_PER_NODE = 4;

	/** Some faults are shorter than the leases and timeouts, and some are longer. */
	private static final int LONGEST_FAULT_MILLIS = 3500;

	private final TestCluster cluster;

	private final List<Long> nodes;

	private final long seed = Long.getLong("omnipaxos.faults.seed", System.nanoTime());

	private final Random random = new Random(this.seed);

	private final Queue<Throwable> violations = new ConcurrentLinkedQueue<>();

	private final LongAdder answered = new LongAdder();

	private final LongAdder failed = new LongAdder();

	private volatile boolean ended;

	private RandomFaults(TestCluster cluster) {
		this.cluster = cluster;
		this.nodes = List.copyOf(cluster.running());
	}

	/**
	 * Runs for 30 seconds times {@code -Deffort}, and leaves all nodes running.
	 * @param client makes one call on a node. An exception counts as a call without an
	 * answer, and an {@link AssertionError} as a broken promise
	 */
	public static void run(TestCluster cluster, BiConsumer<ApplicationContext, Random> client) {
		new RandomFaults(cluster).run(client, Duration.ofSeconds(30 * Long.getLong("effort", 1)));
	}

	private void run(BiConsumer<ApplicationContext, Random> client, Duration length) {
		List<CompletableFuture<Void>> clients = new ArrayList<>();
		for (int i = 0; i < this.nodes.size() * CLIENTS_PER_NODE; i++) {
			long node = this.nodes.get(i % this.nodes.size());
			Random choices = new Random(this.random.nextLong());
			clients
				.add(CompletableFuture.runAsync(() -> call(node, client, choices), (task) -> new Thread(task).start()));
		}
		try {
			long end = System.nanoTime() + length.toNanos();
			for (int fault = 0; System.nanoTime() - end < 0 && this.violations.isEmpty(); fault++) {
				pause(1000);
				inject(fault);
			}
		}
		finally {
			this.ended = true;
			clients.forEach(CompletableFuture::join);
		}
		String summary = "Seed %s: %s calls answered, %s failed".formatted(this.seed, this.answered, this.failed);
		logger.info("{}", summary);
		if (!this.violations.isEmpty() || this.answered.sum() < 10L * clients.size()) {
			throw new AssertionError(summary, this.violations.peek());
		}
	}

	private void call(long node, BiConsumer<ApplicationContext, Random> client, Random choices) {
		while (!this.ended) {
			try {
				client.accept(this.cluster.context(node), choices);
				this.answered.increment();
				pause(choices.nextInt(10));
			}
			catch (AssertionError ex) {
				this.violations.add(ex);
			}
			catch (RuntimeException ex) {
				logger.debug("A call on node {} has failed", node, ex);
				this.failed.increment();
				pause(100);
			}
		}
	}

	private void inject(int fault) {
		long node = this.nodes.get(this.random.nextInt(this.nodes.size()));
		int millis = this.random.nextInt(LONGEST_FAULT_MILLIS);
		switch (fault % 3) {
			case 0 -> {
				this.cluster.isolate(node);
				pause(millis);
			}
			case 1 -> blockStates(node, millis);
			default -> {
				this.cluster.kill(node);
				pause(millis);
			}
		}
		this.cluster.heal();
		if (!this.cluster.running().contains(node)) {
			this.cluster.restart(node);
		}
	}

	/**
	 * The node applies no commands, while its clients keep calling. A busy state begins
	 * its pause late, and the next fault must not stop it before the end.
	 */
	private void blockStates(long node, int millis) {
		List<CompletableFuture<Boolean>> pauses = new ArrayList<>();
		for (Replicated<?> state : Replicated.allOn(this.cluster.bean(node, OmniPaxosNode.class))) {
			pauses.add(state.readLocal((any) -> {
				pause(millis);
				return true;
			}));
		}
		pauses.forEach(CompletableFuture::join);
	}

	private static void pause(long millis) {
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
		while (end - System.nanoTime() > 0) {
			LockSupport.parkNanos(end - System.nanoTime());
		}
	}

}
