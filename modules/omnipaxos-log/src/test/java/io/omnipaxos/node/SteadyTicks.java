package io.omnipaxos.node;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.support.internal.threads.DaemonThread;

/**
 * Ticks for nodes whose leader has to stay, however busy the machine is. No node gets a
 * tick before all logs have handled their messages, so a late thread misses no heartbeat.
 * Only a log that waits for its storage is left behind.
 */
final class SteadyTicks extends ScheduledThreadPoolExecutor {

	/** The nodes are told this interval, so that none takes itself for blocked. */
	private static final Duration NOMINAL = Duration.ofSeconds(1);

	private static final Duration REAL = Duration.ofMillis(5);

	private final Queue<Replica> replicas = new ConcurrentLinkedQueue<>();

	SteadyTicks() {
		super(1, (task) -> DaemonThread.of(task, "steady-ticks"));
	}

	OmniPaxosNode.Builder configure(OmniPaxosNode.Builder builder) {
		return builder.tickInterval(NOMINAL).scheduler(this);
	}

	/** Adds the logs of a node that has been started. */
	void add(OmniPaxosNode node) {
		node.logs().forEach((log) -> this.replicas.add(((DefaultReplicatedLog<?>) log).replica()));
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable tick, long delay, TimeUnit unit) {
		return super.schedule(() -> {
			this.replicas.forEach(SteadyTicks::await);
			tick.run();
		}, delay / NOMINAL.dividedBy(REAL), unit);
	}

	private static void await(Replica replica) {
		Thread ticking = Thread.currentThread();
		CompletableFuture<Void> reached = new CompletableFuture<>();
		replica.command((core) -> {
			reached.complete(null);
			LockSupport.unpark(ticking);
		});
		while (!reached.isDone() && !replica.view().isStopped() && replica.view().writing().compareTo(REAL) < 0) {
			LockSupport.parkNanos(REAL.toNanos());
		}
	}

}
