package io.omnipaxos.cache;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.cache.EvictionTable.Evict;
import io.omnipaxos.cache.EvictionTable.Evicted;
import io.omnipaxos.cache.EvictionTable.Release;
import io.omnipaxos.cache.EvictionTable.Renew;
import io.omnipaxos.cache.Freshness.Moment;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.ClusterCalls;
import io.omnipaxos.spring.internal.PersistenceContexts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Exchanges evictions with the other instances, and renews the lease of this one.
 * Thread-safe.
 */
final class Evictions implements SmartInitializingSingleton, SmartLifecycle, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Evictions.class);

	private static final long RENEW_MILLIS = EvictionTable.LEASE.toMillis() / 4;

	/** They take 3 kB, so they also fit if the size of entries is limited. */
	private static final int SLOTS_PER_COMMAND = 500;

	private static final String PENDING = "A cache eviction has not reached the other instances, and stays pending";

	private static final String NO_ANSWER = "the cluster has not answered within %s ms. Check whether the database"
			+ " is available, or a majority of the nodes run and reach each other";

	private final Replicated<EvictionTable> table;

	private final Freshness freshness;

	/** Slots whose eviction has failed, and is repeated. */
	private final Set<Integer> pending = ConcurrentHashMap.newKeySet();

	private final ScheduledExecutorService timer;

	private final Subscription subscription;

	private final CountDownLatch firstLease = new CountDownLatch(1);

	private final CompletableFuture<Boolean> nodeStarted = new CompletableFuture<>();

	/** The thread that starts the application, once it has created the beans. */
	private volatile @Nullable Thread starter;

	/** Name of the lease while this runs. A renewal from before a stop does not count. */
	private volatile @Nullable String holder;

	/** There is one renewal at a time, so that none pile up without a majority. */
	private boolean renewing;

	private volatile Duration patience = ClusterCalls.PATIENCE;

	private volatile boolean needsLease = true;

	private final boolean waitsForOthers;

	Evictions(Replicated<EvictionTable> table, Freshness freshness, boolean waitsForOthers) {
		this.waitsForOthers = waitsForOthers;
		this.table = table;
		this.freshness = freshness;
		CustomizableThreadFactory threads = new CustomizableThreadFactory("omnipaxos-caches-");
		threads.setDaemon(true);
		this.timer = Executors.newSingleThreadScheduledExecutor(threads);
		this.subscription = table.followEvents(Evicted.class, 0, new Listener(), FollowOptions.DEFAULT.named("caches"));
		every(Duration.ofMillis(RENEW_MILLIS), this::renew);
	}

	Freshness freshness() {
		return this.freshness;
	}

	/** Sets how long later evictions wait. Tests must not depend on a machine's speed. */
	void setPatience(Duration patience) {
		this.patience = patience;
	}

	/** Spares the cluster the renewals of an instance that has no cache to serve. */
	void takeNoLease() {
		this.needsLease = false;
	}

	/** Runs a task that throws no exceptions, until this is closed. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void every(Duration interval, Runnable task) {
		this.timer.scheduleWithFixedDelay(task, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
	}

	/**
	 * Returns when no instance serves a value of these slots that was loaded before, or
	 * only this one if it does not wait for others.
	 * @return index of the eviction, or -1 if waiting for it would block the start
	 * @throws IllegalStateException if the cluster does not answer
	 */
	long evict(List<Integer> slots) {
		return evict(slots, slots);
	}

	/**
	 * Same as above, for a caller that gets the exception. That makes it skip its further
	 * evictions, so any value may be old.
	 */
	long evictForCaller(List<Integer> slots) {
		return evict(slots, List.of(Slots.ALL));
	}

	/** Same as above, without blocking. Completes on a thread that callbacks may use. */
	CompletableFuture<Long> startForCaller(List<Integer> slots) {
		return start(slots, List.of(Slots.ALL)).whenCompleteAsync((index, failure) -> {
		});
	}

	private long evict(List<Integer> slots, List<Integer> afterFailure) {
		CompletableFuture<Long> eviction = start(slots, afterFailure);
		PersistenceContexts.releaseConnections();
		try {
			long index = eviction.get();
			EarlierReads.advance(this.freshness);
			return index;
		}
		catch (ExecutionException ex) {
			Throwable failure = Objects.requireNonNull(ex.getCause());
			throw new IllegalStateException(failure.getMessage(), failure.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while the other instances confirm a cache eviction", ex);
		}
	}

	private CompletableFuture<Long> start(List<Integer> slots, List<Integer> afterFailure) {
		if (!this.nodeStarted.isDone() && isPartOfTheStart()) {
			this.pending.addAll(slots);
			return CompletableFuture.completedFuture(-1L);
		}
		long millis = this.patience.toMillis();
		return this.nodeStarted.thenCompose((started) -> submit(slots))
			.orTimeout(millis, TimeUnit.MILLISECONDS)
			.thenCompose(this::confirmed)
			.exceptionally((failure) -> {
				this.pending.addAll(afterFailure);
				Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
				throw new IllegalStateException(
						PENDING + ": " + ((cause instanceof TimeoutException) ? NO_ANSWER.formatted(millis) : cause),
						cause);
			});
	}

	/** Returns the index of the last command. */
	private CompletableFuture<Long> submit(List<Integer> slots) {
		CompletableFuture<Long> last = CompletableFuture.completedFuture(-1L);
		for (int from = 0; from < slots.size(); from += SLOTS_PER_COMMAND) {
			Evict some = new Evict(List.copyOf(slots.subList(from, Math.min(slots.size(), from + SLOTS_PER_COMMAND))));
			last = last.thenCombine(this.table.submit(some), Math::max);
		}
		return last;
	}

	/** The web server starts before the node, so other threads may serve requests. */
	private boolean isPartOfTheStart() {
		Thread thread = this.starter;
		return thread == null || thread.equals(Thread.currentThread());
	}

	/**
	 * A lease that was granted after the eviction includes it, and the earlier ones end
	 * within one lease. So an instance that does not confirm is not waited for any
	 * longer.
	 */
	private CompletableFuture<Long> confirmed(long index) {
		CompletableFuture<Long> confirmed = this.waitsForOthers ? knownToAll(index)
				: this.subscription.reached(index + 1).thenApply((position) -> index);
		return confirmed.completeOnTimeout(index, EvictionTable.LEASE.toNanos(), TimeUnit.NANOSECONDS);
	}

	private CompletableFuture<Long> knownToAll(long index) {
		CompletableFuture<Long> confirmed = new CompletableFuture<>();
		checkHolders(index, index, confirmed);
		return confirmed;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void checkHolders(long index, long applied, CompletableFuture<Long> confirmed) {
		this.table.readAfter(applied, (holders) -> holders.isKnownToAll(index)).whenComplete((known, failure) -> {
			if (failure != null) {
				confirmed.completeExceptionally(failure);
			}
			else if (known) {
				confirmed.complete(index);
			}
			else if (!confirmed.isDone()) {
				checkHolders(index, applied + 1, confirmed);
			}
		});
	}

	private synchronized void renew() {
		String name = this.holder;
		if (name == null || this.renewing) {
			return;
		}
		this.renewing = true;
		Moment requested = Moment.now();
		long known = this.freshness.stamp();
		repeatPending().thenCompose((done) -> this.table.submit(new Renew(name, known)))
			.thenCompose(this.subscription::reached)
			.thenRun(() -> renewed(name, requested, known))
			.exceptionally(this::notRenewed);
	}

	private CompletableFuture<?> repeatPending() {
		List<Integer> slots = List.copyOf(this.pending);
		slots.forEach(this.pending::remove);
		return submit(slots).whenComplete((index, failure) -> {
			if (failure != null) {
				this.pending.addAll(slots);
			}
		});
	}

	private synchronized void renewed(String name, Moment requested, long confirmed) {
		this.renewing = false;
		if (name.equals(this.holder)) {
			this.freshness.leased(requested);
			this.firstLease.countDown();
		}
		if (this.freshness.stamp() > confirmed) {
			renew();
		}
	}

	private synchronized @Nullable Void notRenewed(Throwable failure) {
		this.renewing = false;
		logger.debug("The lease of the caches was not renewed", failure);
		return null;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.starter = Thread.currentThread();
	}

	/** Waits briefly for the lease, so that the first calls are cached, too. */
	@Override
	public void start() {
		this.nodeStarted.complete(true);
		if (!this.needsLease) {
			return;
		}
		this.holder = UUID.randomUUID().toString();
		renew();
		try {
			if (!this.firstLease.await(EvictionTable.LEASE.toMillis(), TimeUnit.MILLISECONDS)) {
				logger.info("Caches are bypassed until the cluster answers");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Gives up the lease, so that evictions do not wait for this instance. */
	@Override
	public synchronized void stop() {
		String name = this.holder;
		if (name == null) {
			return;
		}
		this.holder = null;
		this.freshness.released();
		this.table.submit(new Release(name)).exceptionally((failure) -> {
			logger.debug("The lease of the caches was not released, and expires", failure);
			return false;
		});
	}

	@Override
	public boolean isRunning() {
		return this.holder != null;
	}

	@Override
	public int getPhase() {
		return OmniPaxosAutoConfiguration.LIFECYCLE_PHASE + 1;
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
		this.subscription.close();
	}

	private final class Listener implements EventsListener<Evicted> {

		@Override
		public void onEvents(List<Event<Evicted>> events, long next) {
			events.forEach((event) -> Evictions.this.freshness.evicted(event.value().slots(), event.index()));
			// The confirmations follow, and often the next eviction.
			Participants.of(Evictions.this.table.log()).expectWrites();
			renew();
		}

		@Override
		public long onMissed(long first) {
			Evictions.this.freshness.missed(first);
			return first;
		}

	}

}
