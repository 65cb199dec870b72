package io.omnipaxos.sample.kv;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.playground.network.LinkCondition;

/**
 * Kills, pauses and disconnects nodes of a cluster at random times, one after the other,
 * until it is closed. After that, all of them are running and connected.
 */
final class Troubles implements AutoCloseable {

	/** Some end before a client notices them, and some last for several elections. */
	private static final Duration LONGEST = Duration.ofSeconds(5);

	private static final Duration LONGEST_CALM = Duration.ofSeconds(3);

	private final ChangingCluster cluster;

	private final List<Integer> pids;

	private final Random random;

	private final CompletableFuture<Void> end;

	private volatile int disturbed;

	private volatile boolean closed;

	/** Starts with the present nodes of the cluster, which have to stay. */
	Troubles(ChangingCluster cluster, long seed) {
		this.cluster = cluster;
		this.pids = cluster.pids();
		this.random = new Random(seed);
		this.disturbed = this.pids.get(0);
		this.end = CompletableFuture.runAsync(this::run, (task) -> new Thread(task, "troubles").start());
	}

	/** Directs every second fault at one node, until another one is named. */
	void disturb(int pid) {
		this.disturbed = pid;
	}

	private void run() {
		while (!this.closed) {
			pause(LONGEST_CALM);
			strike(this.random.nextBoolean() ? this.disturbed : this.pids.get(this.random.nextInt(this.pids.size())));
		}
	}

	private void strike(int pid) {
		SampleNode node = this.cluster.node(pid);
		switch (this.random.nextInt(5)) {
			case 0, 1 -> {
				this.cluster.chronicle().note("node %d is killed", pid);
				node.kill();
				pause(LONGEST);
				node.start();
				node.awaitServing();
			}
			case 2 -> {
				this.cluster.chronicle().note("node %d is paused", pid);
				node.pause();
				pause(LONGEST);
				node.resume();
			}
			case 3 -> {
				this.cluster.chronicle().note("node %d is cut off", pid);
				this.cluster.links().around(pid, LinkCondition.CUT);
				pause(LONGEST);
				this.cluster.links().heal();
			}
			default -> {
				boolean heard = this.random.nextBoolean();
				this.cluster.chronicle().note("node %d %s", pid, heard ? "hears no other" : "is not heard");
				this.cluster.links().keepOnly((from, to) -> (heard ? to : from) != pid);
				pause(LONGEST);
				this.cluster.links().heal();
			}
		}
	}

	private void pause(Duration longest) {
		Pause.of(Duration.ofMillis(this.random.nextLong(longest.toMillis())));
	}

	/** Waits for the current fault, and throws its exception. */
	@Override
	public void close() {
		this.closed = true;
		this.end.orTimeout(4, TimeUnit.MINUTES).join();
	}

}
