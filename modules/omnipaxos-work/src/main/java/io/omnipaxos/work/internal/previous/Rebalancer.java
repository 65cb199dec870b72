package io.omnipaxos.work.internal.previous;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand;
import io.omnipaxos.work.internal.worker.RunThreads;
import io.omnipaxos.work.internal.worker.Ticket;

/**
 * What a worker does every second at format level 7, where the state hands out works
 * without knowing its room.
 */
public final class Rebalancer {

	private static final int MAX_SHARED = 2000;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final long worker;

	private final RunThreads threads;

	public Rebalancer(Replicated<WorkTable> table, Setup setup, long worker, RunThreads threads) {
		this.table = table;
		this.setup = setup;
		this.worker = worker;
		this.threads = threads;
	}

	/** Permits are still taken for a while after the level has risen. */
	public CompletableFuture<?> tick() {
		return this.table.readLocal((works) -> {
			works.history().activity.permits.reclaim(works, System.nanoTime());
			return works.queues == null;
		}).thenCompose((eager) -> eager ? CompletableFuture.allOf(share(), throttle()) : CompletableFuture.allOf());
	}

	private CompletableFuture<?> throttle() {
		return this.table.readLocal((works) -> works.history().activity.permits.congested(works, this.threads::waiting))
			.thenCompose((methods) -> CompletableFuture.allOf(methods.stream()
				.map((method) -> this.table.submit(new WorkerCommand.Throttle(method)))
				.toArray(CompletableFuture<?>[]::new)));
	}

	/** Gives back works that wait for a thread while other nodes have free ones. */
	private CompletableFuture<?> share() {
		List<Ticket> queued = this.threads.queued(MAX_SHARED);
		if (queued.isEmpty()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.table.readLocal((works) -> surplus(works, queued))
			.thenCompose((surplus) -> CompletableFuture.allOf(surplus.stream()
				.filter(this.threads::withdraw)
				.map(this::giveBack)
				.toArray(CompletableFuture<?>[]::new)));
	}

	private CompletableFuture<?> giveBack(Ticket run) {
		Command<WorkTable, ?> again = new Pause(run.id(), run.turn(), true, true);
		return CompletableFuture.completedFuture(again)
			.thenCompose(this.table::submit)
			.whenComplete((next, failure) -> this.threads.end(run, failure));
	}

	private List<Ticket> surplus(WorkTable works, List<Ticket> queued) {
		Map<Long, Integer> loads = new HashMap<>();
		works.workers().forEach((number, other) -> {
			if (number == this.worker || other.works().size() < this.setup.threads.atOnce()) {
				loads.put(number, other.works().size());
			}
		});
		List<Ticket> surplus = new ArrayList<>();
		for (Ticket run : queued) {
			Work work = works.work(run.id(), run.turn());
			// A pause would reset the count of its crashes.
			if (work != null && (work.starts == null || work.starts.isEmpty())) {
				works.workers()
					.entrySet()
					.stream()
					// The table would return it to this worker instead.
					.filter((other) -> other.getKey() != work.failedAt)
					.filter((other) -> other.getValue().methods().contains(work.method) && loads
						.getOrDefault(other.getKey(), Integer.MAX_VALUE) < loads.getOrDefault(this.worker, 0) - 1)
					.findFirst()
					.ifPresent((other) -> {
						loads.merge(other.getKey(), 1, Integer::sum);
						loads.merge(this.worker, -1, Integer::sum);
						surplus.add(run);
					});
			}
		}
		return surplus;
	}

}
