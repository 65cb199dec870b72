package io.omnipaxos.spring.internal.tables;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The named tables of all projections on a node, for health, meters, the endpoint and
 * tests. Without such tables, it has no thread and sends nothing. Thread-safe.
 */
public final class NodeTables {

	private static final Logger logger = LoggerFactory.getLogger(NodeTables.class);

	/** Each attempt reads the whole log. */
	private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(1);

	private final Duration interval;

	private final List<Consumer<ComparedProjection>> observers = new ArrayList<>();

	private final AtomicLong repairs = new AtomicLong();

	/** When a repair may be tried next, as {@link System#nanoTime()} counts. */
	private long repairAt = System.nanoTime();

	private volatile List<ComparedProjection> projections = List.of();

	private volatile @Nullable Coordinator coordinator;

	/** Creates the tables of an application without Spring Boot. */
	public NodeTables() {
		this(Duration.ofMinutes(10));
	}

	/** Creates tables that are compared again after a pause. */
	public NodeTables(Duration interval) {
		this.interval = interval;
	}

	public synchronized void start(OmniPaxosNode node, List<? extends ComparedProjection> all) {
		this.projections = List.copyOf(all);
		Coordinator started = new Coordinator(node, this.projections, this.interval);
		this.coordinator = started;
		started.start();
		this.observers.forEach(this.projections::forEach);
	}

	public void stop() {
		Optional.ofNullable(this.coordinator).ifPresent(Coordinator::stop);
	}

	/** Passes each projection to an observer, now and at each start. */
	public synchronized void observe(Consumer<ComparedProjection> observer) {
		this.observers.add(observer);
		this.projections.forEach(observer);
	}

	public List<ComparedProjection> projections() {
		return this.projections;
	}

	/** Returns the problem of the tables that are derived from a healthy log, if any. */
	public @Nullable HealthReason reason(ReplicatedLog<?> log) {
		List<HealthReason> reasons = of(log).flatMap((one) -> Stream.ofNullable(one.reason()))
			.sorted(Comparator.comparing(HealthReason::code))
			.toList();
		return reasons.isEmpty() ? null : new HealthReason(reasons.get(0).code(),
				reasons.stream().map(HealthReason::text).collect(Collectors.joining(". ")));
	}

	/** Returns the time since the last comparison with all voters, or since the start. */
	public Duration age() {
		return Optional.ofNullable(this.coordinator).map(Coordinator::age).orElse(Duration.ZERO);
	}

	/**
	 * Compares all tables.
	 * @return future of the result in sentences, which fails if no two nodes took part
	 * @throws IllegalArgumentException if there are none
	 */
	public CompletableFuture<String> compare() {
		Coordinator running = this.coordinator;
		if (running == null) {
			throw new IllegalArgumentException("No projection names its tables. Set 'tables' in @Projection");
		}
		return running.compare().thenApply((result) -> {
			if (result.nodes().size() < 2) {
				throw new IllegalStateException(running.describe(result));
			}
			return running.describe(result);
		});
	}

	/**
	 * Builds tables again on this node.
	 * @param projection name of a projection, or {@code null} for all of the log
	 * @throws IllegalArgumentException if there are none
	 */
	public CompletableFuture<Void> rebuild(ReplicatedLog<?> log, @Nullable String projection) {
		CompletableFuture<?>[] rebuilds = of(log).filter((one) -> projection == null || one.name().equals(projection))
			.map((one) -> CompletableFuture.completedFuture(one)
				.thenComposeAsync(ComparedProjection::rebuild, DaemonThread::run))
			.toArray(CompletableFuture<?>[]::new);
		if (rebuilds.length == 0) {
			throw new IllegalArgumentException(
					"'rebuild' needs a projection with 'tables' in @Projection%s. Those of %s are %s".formatted(
							(projection != null) ? ", and none has this name" : "", log.name(),
							of(log).map(ComparedProjection::name).toList()));
		}
		return CompletableFuture.allOf(rebuilds);
	}

	/**
	 * Begins to rebuild the tables that a majority has outvoted. If they still differ
	 * afterwards, they are not outvoted again. Blocks its caller, which is one thread.
	 */
	@SuppressWarnings("FutureReturnValueIgnored") // Health reports the result.
	public void repair() {
		for (ComparedProjection projection : this.projections) {
			if (System.nanoTime() - this.repairAt >= 0 && projection.isRepairable()) {
				try {
					projection.rebuild();
					this.repairs.incrementAndGet();
				}
				catch (IllegalStateException ex) {
					this.repairAt = System.nanoTime() + PAUSE_AFTER_REFUSAL.toNanos();
					logger.warn("The tables of the projection {} are not repaired: {}", projection.name(),
							LogLines.escape(String.valueOf(ex.getMessage())));
				}
			}
		}
	}

	/** Returns how many rebuilds {@link #repair()} has begun. */
	public long repairs() {
		return this.repairs.get();
	}

	private Stream<ComparedProjection> of(ReplicatedLog<?> log) {
		return this.projections.stream().filter((one) -> one.log().name().equals(log.name()));
	}

}
