package io.omnipaxos.work.internal.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import io.omnipaxos.work.internal.state.WorkerCommand;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the cluster the limits of this node's methods, when the node joins, and again
 * when the workers have gone that joined after it. A node that has only lost its lease is
 * no newer than before, so it leaves the limits of another release alone. For one thread
 * at a time.
 */
public final class OwnLimits {

	private static final Logger logger = LoggerFactory.getLogger(OwnLimits.class);

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Worker self;

	private final boolean rejoined;

	private List<WorkerCommand<?>> missingBefore = List.of();

	/**
	 * Creates those of a worker.
	 * @param rejoined whether the node has been a worker before, since its start
	 */
	public OwnLimits(Replicated<WorkTable> table, Setup setup, String lock, boolean rejoined) {
		this.table = table;
		this.setup = setup;
		this.self = new Worker(lock, Set.of());
		this.rejoined = rejoined;
	}

	/** Sets them before the worker joins. */
	public CompletableFuture<Void> set() {
		return this.table.read((works) -> missing(works, Long.MAX_VALUE)).thenCompose(this::submit);
	}

	/**
	 * Called every second. It waits for a second look, because a new worker sets its
	 * limits just before it joins.
	 */
	CompletableFuture<Void> restore(long worker) {
		return this.table.readLocal(
				(works) -> works.workers().containsKey(worker) ? missing(works, worker) : List.<WorkerCommand<?>>of())
			.thenCompose((missing) -> {
				List<WorkerCommand<?>> lasting = missing.stream().filter(this.missingBefore::contains).toList();
				this.missingBefore = missing;
				if (!lasting.isEmpty()) {
					logger.info("The limits of this instance apply again, because no later one runs their methods: {}",
							lasting);
				}
				return submit(lasting);
			});
	}

	private List<WorkerCommand<?>> missing(WorkTable works, long worker) {
		List<WorkerCommand<?>> missing = new ArrayList<>();
		for (BeanMethod method : this.setup.offered().values()) {
			if (decides(works, worker, method.name())) {
				Limit limit = this.setup.limits.limit(method);
				if (!limit.isSetIn(works)) {
					missing.add(limit);
				}
				LimitKeys keys = this.setup.limits.keyLimit(method);
				if (!works.keyLimits.has(keys)) {
					missing.add(keys);
				}
			}
		}
		return missing;
	}

	private boolean decides(WorkTable works, long worker, String method) {
		return Worker.after(worker, method, works).findAny().isEmpty()
				&& (!this.rejoined || Worker.after(Work.NONE, method, works).allMatch(this.self::hasReleaseOf));
	}

	private CompletableFuture<Void> submit(List<WorkerCommand<?>> limits) {
		return CompletableFuture.allOf(limits.stream().map(this.table::submit).toArray(CompletableFuture<?>[]::new));
	}

}
