package io.omnipaxos.node.internal.follow;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static io.omnipaxos.orders.Scenarios.await;
import static io.omnipaxos.orders.Scenarios.check;
import static io.omnipaxos.orders.Scenarios.letIdleThreadsEnd;
import static io.omnipaxos.orders.Scenarios.pass;

/**
 * Three watches wait for two entries, read the storage, and deliver a snapshot that fills
 * the budget. Nothing overlaps that must not, and no wake is lost.
 */
public final class WatchOrders {

	private static final int ENTRIES = 2;

	private static final long HUGE_SNAPSHOT = 1L << 40;

	private static final long SLOW_READ_MILLIS = 150;

	private final WatchPool pool = new WatchPool("log");

	private final WatchReads reads = new WatchReads();

	private final SnapshotBudget budget = new SnapshotBudget();

	private final AtomicInteger decided = new AtomicInteger();

	private final AtomicInteger readers = new AtomicInteger();

	private final AtomicInteger snapshots = new AtomicInteger();

	private final List<Watch> watches = List.of(new Watch(SLOW_READ_MILLIS), new Watch(0), new Watch(0));

	public static void main(String[] args) throws Exception {
		new WatchOrders().run();
		letIdleThreadsEnd();
	}

	private void run() throws Exception {
		new Thread(this::decide).start();
		this.watches.forEach((watch) -> watch.carrier.start());
		decide();
		for (Watch watch : this.watches) {
			await(watch.end, "A watch is not woken");
		}
	}

	private void decide() {
		this.decided.incrementAndGet();
		this.watches.forEach((watch) -> watch.carrier.wake());
	}

	private static boolean alone(AtomicInteger users, String otherwise, Runnable task) {
		check(users.incrementAndGet() == 1, otherwise);
		task.run();
		users.decrementAndGet();
		return true;
	}

	private final class Watch {

		private final CompletableFuture<Void> end = new CompletableFuture<>();

		private final CurrentCall call = new CurrentCall();

		private final Carrier carrier = WatchOrders.this.pool.carrier(this::turn, this.call, this.end);

		private final AtomicInteger turns = new AtomicInteger();

		private final long readMillis;

		private boolean hasRead;

		Watch(long readMillis) {
			this.readMillis = readMillis;
		}

		/** It never asks for another turn, so it depends on each wake. */
		private boolean turn() {
			alone(this.turns, "Two turns of a watch overlap", this::step);
			WatchOrders.this.reads.turnEnded(this.carrier);
			return false;
		}

		private void step() {
			if (!this.hasRead && WatchOrders.this.decided.get() == ENTRIES) {
				this.hasRead = this.call
					.awaitNode(() -> WatchOrders.this.reads.tryRun(this.carrier, this::read)) != null;
			}
			if (this.hasRead) {
				WatchOrders.this.budget.tryRun(this.carrier, HUGE_SNAPSHOT, this::deliver);
			}
		}

		private boolean read() {
			return alone(WatchOrders.this.readers, "Two watches read the storage",
					() -> pass(this.readMillis, TimeUnit.MILLISECONDS));
		}

		private boolean deliver() {
			return alone(WatchOrders.this.snapshots, "Two snapshots exceed the budget", () -> this.end.complete(null));
		}

	}

}
