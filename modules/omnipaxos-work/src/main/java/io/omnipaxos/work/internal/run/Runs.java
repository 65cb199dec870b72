package io.omnipaxos.work.internal.run;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import io.omnipaxos.work.internal.data.Outcome;
import io.omnipaxos.work.internal.method.Setup;
import org.jspecify.annotations.Nullable;

/** What the runs of a node share for as long as its runner exists. Thread-safe. */
public final class Runs {

	public final Setup setup;

	/** Absent for runs without a node. */
	final @Nullable Backpressure backpressure;

	/** The runs in progress, by the ids of their works. */
	public final Map<String, Journal> inProgress = new ConcurrentHashMap<>();

	public final QueuedRuns queued = new QueuedRuns();

	/** The runs whose branches wait for children, by the ids of the children. */
	public final Map<String, WaitingBranches> parents = new ConcurrentHashMap<>();

	/** The end of the last run of each work that this node has got. */
	public final Map<String, CompletableFuture<?>> last = new ConcurrentHashMap<>();

	/** The ends of attempts that have outlived their timeouts, by their keys. */
	final Map<String, CompletableFuture<?>> lingering = new ConcurrentHashMap<>();

	public final AwaitedTypes types = new AwaitedTypes(this);

	/** Absent without a connection pool that tells its demand. */
	public volatile @Nullable PoolShare pool;

	final OrphanedStatements orphans = new OrphanedStatements(System::nanoTime);

	final RetryWarnings retryWarnings = new RetryWarnings();

	private final Map<Map.Entry<String, Outcome>, LongAdder> outcomes = new ConcurrentHashMap<>();

	public Runs(Setup setup, @Nullable Backpressure backpressure) {
		this.setup = setup;
		this.backpressure = backpressure;
	}

	/** Returns the counter of the runs on this node that had an outcome. */
	public LongAdder outcomes(String method, Outcome outcome) {
		return this.outcomes.computeIfAbsent(Map.entry(method, outcome), (first) -> new LongAdder());
	}

}
